{{- define "peerlink.disruptionBudget" -}}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "peerlink.name" . }}{{ .suffix }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "peerlink.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "peerlink.selector" . | nindent 6 }}
{{- end -}}
{{ include "peerlink.perRole" (dict "root" . "template" "peerlink.disruptionBudget") }}

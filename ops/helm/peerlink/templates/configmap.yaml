apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "peerlink.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "peerlink.labels" . | nindent 4 }}
data:
  router.conf: |
    {{- include "peerlink.config" . | nindent 4 }}

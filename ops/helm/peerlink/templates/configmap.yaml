{{- /* Pods from the chart of 0.3.0 mount this ConfigMap. It stays unchanged until an upgrade finds none of them. */ -}}
{{- $name := include "peerlink.name" . }}
{{- $existing := lookup "v1" "ConfigMap" .Release.Namespace $name }}
{{- $mounted := false }}
{{- if $existing }}
  {{- range until 7 }}
    {{- range lookup "v1" "Pod" $.Release.Namespace (printf "%s-%d" $name .) | dig "spec" "volumes" list }}
      {{- if and (eq .name "config") .configMap }}{{ $mounted = true }}{{ end }}
    {{- end }}
  {{- end }}
{{- end }}
{{- if $mounted }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "peerlink.labels" . | nindent 4 }}
data:
  {{- toYaml $existing.data | nindent 2 }}
{{- end }}

{{- if .Values.monitoring.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "peerlink.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "peerlink.labels" . | nindent 4 }}
    {{- with .Values.monitoring.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels:
      {{- include (ternary "peerlink.selector" "peerlink.allRouters" (empty .Values.listeners)) . | nindent 6 }}
  podMetricsEndpoints:
    - port: monitoring
      # The rules and the dashboard expect one job per cluster, with a name that starts with peerlink.
      relabelings:
        - {action: replace, targetLabel: job, replacement: "peerlink/{{ .Release.Namespace }}/{{ .Release.Name }}"}
        - {action: replace, targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_name]}
{{- end }}
{{- if .Values.monitoring.rules }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "peerlink.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "peerlink.labels" . | nindent 4 }}
    {{- with .Values.monitoring.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  {{- .Values.monitoring.rules | nindent 2 }}
{{- end }}
{{- if .Values.monitoring.dashboard }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "peerlink.name" . }}-dashboard
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "peerlink.labels" . | nindent 4 }}
    grafana_dashboard: "1"
data:
  peerlink.json: {{ toJson .Values.monitoring.dashboard }}
{{- end }}

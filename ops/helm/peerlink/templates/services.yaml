# Gives each pod a DNS name. Routers become ready only after they have found each other, so it must list unready pods.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "peerlink.name" . }}-routers
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "peerlink.labels" . | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- if .Values.listeners }}
    # The one label that all pods have in every version of the chart. A pod that it missed would lose its DNS name.
    app.kubernetes.io/instance: {{ .Release.Name | quote }}
    {{- else }}
    {{- include "peerlink.selector" . | nindent 4 }}
    {{- end }}
  ports:
    - {name: client, port: 7401, targetPort: client}
    - {name: raft, port: 7411, targetPort: raft}
---
# For clients. Any ready router serves them, or with preferListeners any ready listener.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "peerlink.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "peerlink.labels" . | nindent 4 }}
  {{- with .Values.service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  {{- if ne .Values.service.type "ClusterIP" }}
  # The connection limits apply to each client address, so the routers must see it.
  externalTrafficPolicy: Local
  {{- end }}
  selector:
    {{- if not .Values.listeners }}
    {{- include "peerlink.selector" . | nindent 4 }}
    {{- else if .Values.preferListeners }}
    {{- include "peerlink.selector" (dict "Release" .Release "suffix" "-listener") | nindent 4 }}
    {{- else }}
    {{- include "peerlink.allRouters" . | nindent 4 }}
    {{- end }}
  ports:
    - {name: client, port: 7401, targetPort: client}
    - {name: web, port: 7421, targetPort: web}

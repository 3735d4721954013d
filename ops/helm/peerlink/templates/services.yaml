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
    {{- include "peerlink.selector" . | nindent 4 }}
  ports:
    - {name: client, port: 7401, targetPort: client}
    - {name: raft, port: 7411, targetPort: raft}
---
# For clients. Any ready router serves them.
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
    {{- include "peerlink.selector" . | nindent 4 }}
  ports:
    - {name: client, port: 7401, targetPort: client}
    - {name: web, port: 7421, targetPort: web}

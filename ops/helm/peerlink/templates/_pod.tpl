{{/*
What the routers' pods share with the pod that checks their configuration.
With --reuse-values, Helm supplies the defaults of the installed chart, so any value that the last release lacks can be missing.
*/}}

{{/* The configuration is part of the pod, so a container that restarts never reads that of a later revision. */}}
{{- define "peerlink.podAnnotations" -}}
peerlink.io/config: |
  {{- include "peerlink.config" . | nindent 2 }}
{{- with .Values.podAnnotations }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{- define "peerlink.pod" -}}
automountServiceAccountToken: false
# The variables of a Service named peerlink-web would look like settings.
enableServiceLinks: false
securityContext:
  {{- with .Values.podSecurityContext }}
  {{- toYaml . | nindent 2 }}
  {{- else }}
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
  {{- end }}
{{- with .Values.nodeSelector }}
nodeSelector:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.tolerations }}
tolerations:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.priorityClassName }}
priorityClassName: {{ quote . }}
{{- end }}
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- toYaml . | nindent 2 }}
{{- end }}
volumes:
  - name: config
    downwardAPI:
      items:
        - {path: router.conf, fieldRef: {fieldPath: "metadata.annotations['peerlink.io/config']"}}
  # The mode is 0440. A router refuses a key that every user can read.
  - name: tls
    projected:
      defaultMode: 288
      sources:
        - secret:
            name: {{ required "set tls.secretName" .Values.tls.secretName | quote }}
        {{- with .Values.tls.raftSecretName }}
            items: [{key: tls.crt, path: router.pem}, {key: tls.key, path: router.key}, {key: ca.crt, path: ca.pem}]
        - secret:
            name: {{ quote . }}
            items: [{key: tls.crt, path: raft.pem}, {key: tls.key, path: raft.key}, {key: ca.crt, path: raft-ca.pem}]
        {{- end }}
  - name: operators
    secret: {secretName: {{ required "set operators.secretName" .Values.operators.secretName | quote }}, defaultMode: 288}
  - name: tmp
    emptyDir: {sizeLimit: 256Mi}
  {{- with .Values.backups.existingClaim }}
  - name: backups
    persistentVolumeClaim: {claimName: {{ quote . }}}
  {{- end }}
  {{- with .Values.extraVolumes }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}

{{- define "peerlink.container" -}}
image: "{{ required "set image.repository" .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
imagePullPolicy: {{ .Values.image.pullPolicy }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
{{- end }}

{{- define "peerlink.mounts" -}}
- {name: config, mountPath: /etc/peerlink/config, readOnly: true}
- {name: tls, mountPath: /etc/peerlink/tls, readOnly: true}
- {name: operators, mountPath: /etc/peerlink/operators, readOnly: true}
- {name: tmp, mountPath: /tmp}
{{- if .Values.backups.existingClaim }}
- {name: backups, mountPath: /var/backups/peerlink}
{{- end }}
{{- with .Values.extraVolumeMounts }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{- define "peerlink.configCheck" -}}
# Tries the new image, configuration and Secrets before the StatefulSets change. From then on, any evicted pod would return with them.
apiVersion: v1
kind: Pod
metadata:
  name: {{ include "peerlink.name" . }}{{ .suffix }}-config-check
  namespace: {{ .Release.Namespace | quote }}
  # No Service or disruption budget may select this pod.
  labels:
    app.kubernetes.io/name: peerlink-config-check
    {{- with .Values.podLabels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  annotations:
    helm.sh/hook: pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    {{- include "peerlink.podAnnotations" . | nindent 4 }}
spec:
  restartPolicy: Never
  {{- include "peerlink.pod" . | nindent 2 }}
    - {name: data, emptyDir: {sizeLimit: 16Mi}}
  containers:
    - name: check
      {{- include "peerlink.container" . | nindent 6 }}
      command: [/opt/peerlink/bin/peerlink-server, config, check, /etc/peerlink/config/router.conf]
      env:
        # After scaling up, the last router is the one that the certificates may not name.
        - {name: PEERLINK_ROUTER_ID, value: "{{ include "peerlink.name" . }}{{ .suffix }}-{{ sub .replicas 1 }}"}
        - {name: PEERLINK_JAVA_OPTS, value: {{ quote .Values.javaOptions }}}
        {{- with .memory }}
        - {name: PEERLINK_MEMORY, value: {{ quote . }}}
        {{- end }}
      resources:
        requests: {cpu: 100m, memory: 256Mi}
        limits: {{ (.resources).limits | default dict | toJson }}
      volumeMounts:
        - {name: data, mountPath: /var/lib/peerlink}
        {{- include "peerlink.mounts" . | nindent 8 }}
{{- end -}}
{{- if and .Release.IsUpgrade (eq (include "peerlink.state" .) "running") }}
{{ include "peerlink.perRole" (dict "root" . "template" "peerlink.configCheck") }}
{{- end }}

{{- define "peerlink.statefulSet" -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "peerlink.name" . }}{{ .suffix }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "peerlink.labels" . | nindent 4 }}
spec:
  serviceName: {{ include "peerlink.name" . }}-routers
  replicas: {{ .replicas }}
  # No router becomes ready without a majority, so they must start together.
  podManagementPolicy: Parallel
  # Lets clients reattach before a rolling update stops the next router.
  minReadySeconds: 15
  selector:
    matchLabels:
      {{- include "peerlink.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "peerlink.labels" . | nindent 8 }}
      annotations:
        checksum/config: {{ include "peerlink.config" . | sha256sum | quote }}
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      automountServiceAccountToken: false
      # The variables of a Service named peerlink-web would look like settings.
      enableServiceLinks: false
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds | default 60 }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          {{- $term := dict "topologyKey" .Values.antiAffinity.topologyKey "labelSelector" (dict "matchLabels" (include "peerlink.selector" . | fromYaml)) }}
          {{- if eq .Values.antiAffinity.mode "required" }}
          requiredDuringSchedulingIgnoredDuringExecution:
            - {{ toJson $term }}
          {{- else }}
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm: {{ toJson $term }}
          {{- end }}
      {{- with .Values.nodeSelector }}
      nodeSelector:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.topologySpreadConstraints }}
      topologySpreadConstraints:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ quote . }}
      {{- end }}
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
        - name: router
          image: "{{ required "set image.repository" .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          command: [/opt/peerlink/bin/peerlink-server, -c, /etc/peerlink/config/router.conf]
          env:
            - name: PEERLINK_ROUTER_ID
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            # A restarted pod has a new address. The JVM and gRPC would each cache the old one for 30 s.
            - name: PEERLINK_JAVA_OPTS
              value: {{ print "-Dsun.net.inetaddr.ttl=2 -Dsun.net.inetaddr.negative.ttl=1 -Dnetworkaddress.cache.ttl=2 " .Values.javaOptions | trim | quote }}
            {{- with .memory }}
            - name: PEERLINK_MEMORY
              value: {{ quote . }}
            {{- end }}
          ports:
            - {name: client, containerPort: 7401}
            - {name: raft, containerPort: 7411}
            - {name: web, containerPort: 7421}
            - {name: monitoring, containerPort: 7481}
          startupProbe:
            httpGet: {path: /healthz, port: monitoring}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 300
          livenessProbe:
            httpGet: {path: /healthz, port: monitoring}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # Three failures outlast an election, so a failover does not remove every router from the Service.
          readinessProbe:
            httpGet: {path: /readyz, port: monitoring}
            periodSeconds: 3
            timeoutSeconds: 3
            failureThreshold: 3
          resources:
            {{- toYaml .resources | nindent 12 }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/peerlink}
            - {name: config, mountPath: /etc/peerlink/config, readOnly: true}
            - {name: tls, mountPath: /etc/peerlink/tls, readOnly: true}
            - {name: operators, mountPath: /etc/peerlink/operators, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            {{- if .Values.backups.existingClaim }}
            - {name: backups, mountPath: /var/backups/peerlink}
            {{- end }}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - name: config
          configMap: {name: {{ include "peerlink.name" . }}}
        # The mode is 0440. A router refuses a key that every user can read.
        - name: tls
          secret: {secretName: {{ required "set tls.secretName" .Values.tls.secretName | quote }}, defaultMode: 288}
        - name: operators
          secret: {secretName: {{ required "set operators.secretName" .Values.operators.secretName | quote }}, defaultMode: 288}
        - name: tmp
          emptyDir: {sizeLimit: 256Mi}
        {{- with .Values.backups.existingClaim }}
        - name: backups
          persistentVolumeClaim: {claimName: {{ quote . }}}
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.persistence.storageClassName }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: {storage: {{ .Values.persistence.size | quote }}}
{{- end -}}
{{ include "peerlink.perRole" (dict "root" . "template" "peerlink.statefulSet") }}

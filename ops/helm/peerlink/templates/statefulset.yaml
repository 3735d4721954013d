{{- define "peerlink.statefulSet" -}}
{{- $state := include "peerlink.state" . -}}
{{- $pause := ternary .Values.preStopSeconds 5 (hasKey .Values "preStopSeconds") -}}
{{- range $label, $_ := include "peerlink.labels" . | fromYaml -}}
{{- if hasKey ($.Values.podLabels | default dict) $label }}{{ fail (printf "podLabels must not set %s" $label) }}{{ end -}}
{{- end -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "peerlink.name" . }}{{ .suffix }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "peerlink.labels" . | nindent 4 }}
  annotations:
    peerlink.io/state: {{ $state }}
spec:
  serviceName: {{ include "peerlink.name" . }}-routers
  replicas: {{ ternary 0 .replicas (eq $state "stopped") }}
  # No router becomes ready without a majority, so they must start together.
  podManagementPolicy: Parallel
  # Lets clients reattach before a rolling update stops the next router.
  minReadySeconds: 15
  {{- if eq (toString .Values.updateStrategy) "OnDelete" }}
  updateStrategy: {type: OnDelete, rollingUpdate: null}
  {{- else }}
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}
  {{- end }}
  selector:
    matchLabels:
      {{- include "peerlink.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "peerlink.labels" . | nindent 8 }}
        {{- with .Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      annotations:
        {{- include "peerlink.podAnnotations" . | nindent 8 }}
    spec:
      {{- include "peerlink.pod" . | nindent 6 }}
      {{- if eq $state "maintenance" }}
      # As a container's first process, sleep ignores SIGTERM.
      terminationGracePeriodSeconds: 1
      {{- else }}
      terminationGracePeriodSeconds: {{ add $pause (.Values.terminationGracePeriodSeconds | default 60) }}
      {{- end }}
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
      {{- with .Values.topologySpreadConstraints }}
      topologySpreadConstraints:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
        - name: router
          {{- include "peerlink.container" . | nindent 10 }}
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
          {{- if eq $state "maintenance" }}
          command: [sleep, infinity]
          {{- else }}
          command: [/opt/peerlink/bin/peerlink-server, -c, /etc/peerlink/config/router.conf]
          # Services keep sending connections to a pod for a moment after its deletion.
          lifecycle:
            preStop: {exec: {command: [sleep, {{ quote $pause }}]}}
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
          {{- end }}
          # Three failures outlast an election, so a failover does not remove every router from the Service.
          readinessProbe:
            httpGet: {path: /readyz, port: monitoring}
            periodSeconds: 3
            timeoutSeconds: 3
            failureThreshold: 3
          resources:
            {{- toYaml .resources | nindent 12 }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/peerlink}
            {{- include "peerlink.mounts" . | nindent 12 }}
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

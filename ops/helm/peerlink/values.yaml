image:
  # Required. Build ops/container/Containerfile, and push it to your registry.
  repository: ""
  # Default: the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# For a parent chart's condition. This chart ignores it.
enabled: true

# "stopped" runs no pods and keeps the volumes. "maintenance" runs pods without routers, in which you can restore a backup.
# After a change between "running" and "maintenance", delete all pods: a rolling update would wait for the first to become ready.
state: running

# With "OnDelete", an upgrade stops no pod. Delete one at a time yourself, while all others are ready.
# To switch an existing release with Helm 4, add --server-side=false: server-side apply cannot remove the defaults of RollingUpdate.
updateStrategy: RollingUpdate

# Lets the upgrade to this Helm revision proceed although it could stop a majority. The refusal gives the number.
# Later upgrades are checked again, even with --reuse-values.
forceRevision: 0

# The number of voters: 1, 3, 5 or 7. Changing it later also needs "peerlink cluster add" or "remove".
replicas: 3

# Further routers that serve clients but never vote, up to nine routers in all. Changing it later also needs
# "peerlink cluster add --listener" or "remove".
listeners: 0

# Sends clients only to the listeners. On a running cluster, set it after the listeners are ready.
preferListeners: false

# Default: the values of memory and resources.
listenerMemory: ""
listenerResources: {}

# Default: the name of the StatefulSet. Never change it once the cluster has data.
clusterId: ""

clusterDomain: cluster.local

tls:
  # Required. A Secret with router.pem, router.key, ca.pem, raft.pem, raft.key and raft-ca.pem, as "peerlink tls init" writes them.
  # Both certificates must name every pod.
  secretName: ""
  # If set, both Secrets have tls.crt, tls.key and ca.crt instead, as cert-manager writes them. This one is for the Raft port.
  # It needs the usages "server auth" and "client auth", and a CA that signs nothing else.
  raftSecretName: ""

operators:
  # Required. A Secret whose key operators.conf has the lines that "peerlink operator init" prints.
  secretName: ""

# More settings in HOCON, inside peerlink { }. See conf/peerlink.conf. A change restarts the routers one at a time.
# The text is visible in an annotation of each pod.
config: ""

persistence:
  # To change it later, see "Volumes" in docs/kubernetes.md.
  size: 20Gi
  # Default: the cluster's default class. Its fsync time determines the send latency.
  storageClassName: ""

backups:
  # A ReadWriteMany claim that uid 10001 can write. If empty, the routers take no backups.
  # No pod can start while this volume is unavailable. To avoid that, run "peerlink cluster backup" from a CronJob instead.
  existingClaim: ""
  interval: 1d
  offset: 0s
  keep: 7

# The Service for clients: gRPC on 7401, and the HTTP API and the console on 7421.
service:
  type: ClusterIP
  annotations: {}

# A router is sized for 1.5 GB, and the limit adds headroom for network buffers. With another limit, the router sizes itself to it, unless
# you set memory, or -Xmx in javaOptions. A CPU limit would lengthen pauses and cause elections.
# Kubernetes refuses a request above the limit, so lower requests.memory together with limits.memory.
resources:
  requests: {cpu: "1", memory: 1536Mi}
  limits: {memory: 2Gi}

# PEERLINK_MEMORY, the memory that a router is sized for: a whole number of Mi or Gi, from 512Mi to 128Gi. Request as much in resources,
# with a limit a third higher. Helm prints a warning if this value exceeds the limit.
memory: ""

# How long a deleted pod keeps serving before SIGTERM, so that Services and load balancers can remove it first.
preStopSeconds: 5

# The time from SIGTERM to SIGKILL: at least shutdown.drain plus 30 s. The pod's grace period is this plus preStopSeconds.
terminationGracePeriodSeconds: 60

# More options for the routers' JVM.
javaOptions: ""

antiAffinity:
  # "required" leaves a router pending rather than put two on one node. Use "preferred" on a test cluster with fewer nodes.
  mode: required
  topologyKey: kubernetes.io/hostname

nodeSelector: {}
tolerations: []
topologySpreadConstraints: []
priorityClassName: ""
podAnnotations: {}
podLabels: {}

# Replaces the pods' security context, which sets the user, group and fsGroup 10001. OpenShift assigns those itself, so there use
# {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}.
podSecurityContext: {}

# For example, to mount the secret-file of a JWT issuer.
extraVolumes: []
extraVolumeMounts: []

monitoring:
  # Creates a PodMonitor. It needs the Prometheus Operator.
  enabled: false
  # The labels by which your Prometheus selects PodMonitors and rules.
  labels: {}
  # Creates a PrometheusRule: --set-file monitoring.rules=ops/prometheus/alerts.yml
  rules: ""
  # Creates a ConfigMap for Grafana's dashboard sidecar: --set-file monitoring.dashboard=ops/grafana/peerlink.json
  dashboard: ""

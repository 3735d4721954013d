image:
  # Required. Build ops/container/Containerfile, and push it to your registry.
  repository: ""
  # Default: the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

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

operators:
  # Required. A Secret whose key operators.conf has the lines that "peerlink operator init" prints.
  secretName: ""

# More settings in HOCON, inside peerlink { }. See conf/peerlink.conf. A change restarts the routers one at a time.
config: ""

persistence:
  size: 20Gi
  # Default: the cluster's default class. Its fsync time determines the send latency.
  storageClassName: ""

backups:
  # A ReadWriteMany claim that uid 10001 can write. If empty, the routers take no backups.
  existingClaim: ""
  interval: 1d
  offset: 0s
  keep: 7

# The Service for clients: gRPC on 7401, and the HTTP API and the console on 7421.
service:
  type: ClusterIP
  annotations: {}

# A router can use 1.5 GB with the default JVM options. A CPU limit would lengthen pauses and cause elections.
resources:
  requests: {cpu: "1", memory: 1536Mi}
  limits: {memory: 1536Mi}

# PEERLINK_MEMORY, such as 3Gi, for routers with thousands of sessions. Set the same amount in resources.
memory: ""

# At least shutdown.drain plus 30 s.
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

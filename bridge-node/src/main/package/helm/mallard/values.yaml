# A release runs one process, whose files come from the Secret with the release's name. See docs/operate/CONTAINERS.md.

# node or watcher.
role: node

# 1, or 0 to stop the process and keep its volume.
replicas: 1

image:
  # Required, without a tag: no public registry has the image.
  repository: ""
  # Default: the chart's appVersion.
  tag: ""
  # sha256:HEX. It takes precedence over the tag.
  digest: ""
  pullPolicy: IfNotPresent
  # Names of Secrets.
  pullSecrets: []

# REST, health and metrics, on the cluster-internal Service RELEASE.
api:
  port: 8001

# A node's Service RELEASE-peer, to which its net.endpoint must lead.
peer:
  port: 7001
  # LoadBalancer, NodePort or ClusterIP.
  type: LoadBalancer
  # 0 lets Kubernetes choose.
  nodePort: 0
  # Local preserves the peers' addresses, by which the node limits connections.
  externalTrafficPolicy: Local
  annotations: {}

persistence:
  # A claim to use in place of RELEASE-data. The data folder is data/ on its volume.
  existingClaim: ""
  # Default: the cluster's default class.
  storageClass: ""
  size: 20Gi
  # ReadWriteOncePod, or ReadWriteOnce for storage without a CSI driver.
  accessMode: ReadWriteOncePod

# Environment variables as strings, such as MALLARD_JAVA_OPTIONS. They override node.toml. Keep secrets in the Secret.
env:
  MALLARD_LOG_FORMAT: json

# The time that a start may take, including a migration of the store.
startupSeconds: 1800

# The limit covers a watcher's heap of 1 GiB, or a node and a command in its container.
resources:
  requests:
    cpu: 250m
    memory: 512Mi
  limits:
    memory: 1536Mi

podAnnotations: {}
podLabels: {}
priorityClassName: ""
nodeSelector: {}
tolerations: []
affinity: {}

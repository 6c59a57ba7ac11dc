# docs/guides/helm.md explains these values.

# 1, 3, 5 or 7. The controller undoes `kubectl scale`.
nodes: 3

image:
  repository: holdfast
  tag: "" # default: the version of the chart
  pullPolicy: IfNotPresent
  pullSecrets: []

storage:
  size: 10Gi
  className: "" # default: the default storage class

# Of each node, and of its restore.
resources:
  requests: { cpu: 500m, memory: 512Mi }
  limits: { memory: 2Gi }

# Each secret needs tls.crt, tls.key and ca.crt.
tls:
  client: # default: clients connect without TLS
    secretName: ""
    issuerRef: {} # or an issuer of cert-manager: { name: my-ca, kind: ClusterIssuer }
  peer:
    secretName: "" # default: the controller creates a CA and a certificate

# Turns authentication on.
rootPassword:
  secretName: ""
  key: password

backup:
  target: "" # s3://BUCKET/PREFIX
  secretName: "" # with AWS_REGION, AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY; also for `restore`

# Applies only when all volumes are empty.
restore:
  from: "" # the target of a backup
  at: "" # default: its newest state
  cluster: "" # the id of the history, if the target has several

# Needs the Prometheus operator. The labels are those that your Prometheus selects.
monitoring:
  enabled: false
  labels: {}

networkPolicy:
  enabled: true
  clients: [{ podSelector: {} }] # who may use the client port: all pods of this namespace

# The zone of each node, in order. Default: the pod's label topology.kubernetes.io/zone.
zones: []

# For the pods of the nodes.
affinity: {}
topologySpreadConstraints: [] # default: over zones and machines
podAnnotations: {}
extraEnv: []
serviceAccountName: ""

# For all pods. The defaults meet the Pod Security level `restricted`.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 1000
  runAsGroup: 1000
  fsGroup: 1000
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: { type: RuntimeDefault }
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }
podLabels: {}
priorityClassName: ""
nodeSelector: {}
tolerations: []

controller:
  resources:
    requests: { cpu: 20m, memory: 128Mi }
    limits: { memory: 256Mi }
  affinity: {}
  podAnnotations: {}
  extraEnv: []

# The pod of `helm test`.
tests:
  resources:
    requests: { cpu: 20m, memory: 128Mi }
    limits: { memory: 256Mi }

# For all objects.
commonLabels: {}
clusterDomain: cluster.local

# Further fields of the cluster file, such as { limits: { quotaBytes: 4294967296 } }.
config: {}

# Three nodes in the namespace "default", in different zones if there are several: kubectl apply --filename holdfast.yaml
# Clients in the cluster connect to holdfast-client:2379. Build the image with ../container/Containerfile.
apiVersion: v1
kind: ConfigMap
metadata: { name: holdfast }
data:
  cluster.yaml: |
    cluster: holdfast
    http:
      allowedHosts:
        - holdfast-client
        - holdfast-client.default
        - holdfast-client.default.svc
        - holdfast-client.default.svc.cluster.local
    nodes:
      - id: holdfast-0
        client: "holdfast-0.holdfast.default.svc:2379"
        peer: "holdfast-0.holdfast.default.svc:2380"
        listen: { client: "0.0.0.0:2379", peer: "0.0.0.0:2380" }
        data: /data/holdfast-0
      - id: holdfast-1
        client: "holdfast-1.holdfast.default.svc:2379"
        peer: "holdfast-1.holdfast.default.svc:2380"
        listen: { client: "0.0.0.0:2379", peer: "0.0.0.0:2380" }
        data: /data/holdfast-1
      - id: holdfast-2
        client: "holdfast-2.holdfast.default.svc:2379"
        peer: "holdfast-2.holdfast.default.svc:2380"
        listen: { client: "0.0.0.0:2379", peer: "0.0.0.0:2380" }
        data: /data/holdfast-2
---
# The names of the pods.
apiVersion: v1
kind: Service
metadata: { name: holdfast, labels: { app: holdfast } }
spec:
  clusterIP: None
  # The nodes must find each other before they are ready.
  publishNotReadyAddresses: true
  selector: { app: holdfast }
  ports: [{ name: client, port: 2379 }, { name: peer, port: 2380 }]
---
# The nodes that serve clients.
apiVersion: v1
kind: Service
metadata: { name: holdfast-client, labels: { app: holdfast } }
spec:
  selector: { app: holdfast }
  ports: [{ name: client, port: 2379 }]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: holdfast }
spec:
  maxUnavailable: 1
  selector: { matchLabels: { app: holdfast } }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: holdfast, labels: { app: holdfast } }
spec:
  serviceName: holdfast
  replicas: 3
  # A new cluster needs all nodes at the same time.
  podManagementPolicy: Parallel
  selector: { matchLabels: { app: holdfast } }
  template:
    metadata: { labels: { app: holdfast } }
    spec:
      terminationGracePeriodSeconds: 30
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { app: holdfast } }
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          labelSelector: { matchLabels: { app: holdfast } }
      containers:
        - name: holdfast
          image: holdfast:0.1.0
          args: [serve, --config, /etc/holdfast/cluster.yaml, --node, $(POD_NAME)]
          env:
            - name: POD_NAME
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
          ports: [{ name: client, containerPort: 2379 }, { name: peer, containerPort: 2380 }]
          # It also fails while a node receives all data again, which must not be interrupted. A node that hangs ends itself.
          livenessProbe:
            httpGet: { path: /livez, port: client }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 60
          readinessProbe:
            httpGet: { path: /readyz, port: client }
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            requests: { cpu: 500m, memory: 512Mi }
            limits: { memory: 2Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: config, mountPath: /etc/holdfast, readOnly: true }
      volumes:
        - name: config
          configMap: { name: holdfast }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 10Gi } }

{{- $name := include "holdfast.name" . }}
# For clients: the nodes that are ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{- include "holdfast.labels" . | nindent 4 }}
spec:
  selector: {{- include "holdfast.nodeSelector" . | nindent 4 }}
  ports: [{ name: client, port: 2379 }]
---
# The pods' DNS names. Nodes must discover each other before they are ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-nodes
  labels: {{ merge (include "holdfast.nodeSelector" . | fromYaml) (include "holdfast.labels" . | fromYaml) | toJson }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "holdfast.nodeSelector" . | nindent 4 }}
  ports: [{ name: client, port: 2379 }, { name: peer, port: 2380 }, { name: metrics, port: 2381 }]
{{- range include "holdfast.nodeNames" . | fromJsonArray }}
---
# A fixed address for one node. DNS caches keep its pod's old address for 30 s.
apiVersion: v1
kind: Service
metadata:
  name: {{ . }}
  labels: {{- include "holdfast.labels" $ | nindent 4 }}
spec:
  publishNotReadyAddresses: true
  selector: { statefulset.kubernetes.io/pod-name: {{ . }} }
  ports: [{ name: client, port: 2379 }, { name: peer, port: 2380 }]
{{- end }}
{{- if .Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}
  labels: {{- include "holdfast.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "holdfast.nodeSelector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{ port: 2379 }, { port: 2380 }]
      from:
        - podSelector:
            matchLabels: {{- include "holdfast.selector" . | nindent 14 }}
    - ports: [{ port: 2379 }]
      from: {{ toJson .Values.networkPolicy.clients }}
    - ports: [{ port: 2381 }]
{{- end }}

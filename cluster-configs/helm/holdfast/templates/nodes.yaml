{{- define "holdfast.nodeContainer" -}}
{{ include "holdfast.container" . }}
resources: {{ toJson .Values.resources }}
env:
  {{- /*
  Drills and restores copy the data. An emptyDir is the machine's disk, and the kubelet evicts pods
  that fill it (Kubernetes, "Node-pressure Eviction").
  */}}
  - { name: TMPDIR, value: /data }
  - name: POD_NAME
    valueFrom: { fieldRef: { fieldPath: metadata.name } }
  - name: HOLDFAST_CLUSTER_SIZE
    valueFrom: { configMapKeyRef: { name: {{ include "holdfast.name" . }}-state, key: size } }
  - { name: HOLDFAST_ENDPOINTS, value: "$(POD_NAME).{{ include "holdfast.domain" . }}:2379" }
  {{- include "holdfast.access" . | nindent 2 }}
  {{- with include "holdfast.passwordSecret" . }}
  - name: HOLDFAST_ROOT_PASSWORD
    valueFrom: { secretKeyRef: { name: {{ quote . }}, key: {{ quote $.Values.rootPassword.key }} } }
  {{- include "holdfast.login" $ | nindent 2 }}
  {{- end }}
  {{- if not .Values.zones }}
  - name: HOLDFAST_ZONE
    valueFrom: { fieldRef: { fieldPath: "metadata.labels['topology.kubernetes.io/zone']" } }
  {{- end }}
  {{- range .Values.extraEnv }}
  - {{ toJson . }}
  {{- end }}
{{- with .Values.backup.secretName }}
envFrom: [{ secretRef: { name: {{ quote . }} } }]
{{- end }}
volumeMounts:
  - { name: data, mountPath: /data }
  - { name: settings, mountPath: /config, readOnly: true }
  - { name: peer, mountPath: /tls/peer, readOnly: true }
  {{- if include "holdfast.clientSecret" . }}
  - { name: client, mountPath: /tls/client, readOnly: true }
  {{- end }}
{{- end }}

{{- define "holdfast.statefulSet" }}
  serviceName: {{ include "holdfast.name" . }}-nodes
  # No node is ready until a majority is running.
  podManagementPolicy: Parallel
  persistentVolumeClaimRetentionPolicy: { whenDeleted: Retain, whenScaled: Retain }
  selector:
    matchLabels: {{- include "holdfast.nodeSelector" . | nindent 6 }}
  template:
    metadata:
      labels: {{ include "holdfast.podLabels" (list . "node") }}
      annotations: {{- merge (dict "holdfast/cluster-file" (include "holdfast.clusterFile" .)) .Values.podAnnotations | toYaml | nindent 8 }}
    spec:
      {{- include "holdfast.pod" . | nindent 6 }}
      automountServiceAccountToken: false
      {{- range $field, $value := pick .Values "serviceAccountName" "affinity" }}
      {{- if $value }}
      {{ $field }}: {{ toJson $value }}
      {{- end }}
      {{- end }}
      topologySpreadConstraints: {{ include "holdfast.spread" . }}
      {{- with .Values.restore }}
      {{- if .from }}
      initContainers:
        - name: restore
          {{- include "holdfast.nodeContainer" $ | nindent 10 }}
          args:
            - backup
            - restore-cluster
            - {{ quote .from }}
            - --config=/config/cluster.yaml
            - --first-start=$(POD_NAME)
            {{- range $flag, $value := pick . "at" "cluster" }}
            {{- if $value }}
            - {{ printf "--%s=%s" $flag $value | quote }}
            {{- end }}
            {{- end }}
            {{- with .insteadOf }}
            - {{ printf "--instead-of=%s" . | quote }}
            {{- end }}
      {{- end }}
      {{- end }}
      containers:
        - name: holdfast
          {{- include "holdfast.nodeContainer" . | nindent 10 }}
          args: [serve, --config=/config/cluster.yaml, --node=$(POD_NAME), --rejoin]
          ports:
            - { name: client, containerPort: 2379 }
            - { name: peer, containerPort: 2380 }
            - { name: metrics, containerPort: 2381 }
          # A hung node exits by itself, so this probe is only a last resort.
          livenessProbe:
            httpGet: { path: /livez, port: metrics }
            timeoutSeconds: 5
            failureThreshold: 30
          # No include=degraded: a pod on a slower machine would block every rollout.
          readinessProbe:
            httpGet: { path: /readyz, port: metrics }
            periodSeconds: 2
            timeoutSeconds: 5
          # The service needs time to stop sending new connections.
          lifecycle: { preStop: { sleep: { seconds: 3 } } }
      volumes:
        - name: settings
          downwardAPI:
            items: [{ path: cluster.yaml, fieldRef: { fieldPath: "metadata.annotations['holdfast/cluster-file']" } }]
        - name: peer
          secret:
            secretName: {{ include "holdfast.peerSecret" . | quote }}
            defaultMode: 0440
            # With this list, the pod waits until the controller has filled the secret.
            items: [{ key: ca.crt, path: ca.crt }, { key: tls.crt, path: tls.crt }, { key: tls.key, path: tls.key }]
        {{- with include "holdfast.clientSecret" . }}
        - name: client
          secret: { secretName: {{ quote . }}, defaultMode: 0440 }
        {{- end }}
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: {{ .Values.storage.size }} } }
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
{{- end }}

{{- $name := include "holdfast.name" . }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{- include "holdfast.labels" . | nindent 4 }}
  annotations:
    holdfast/nodes: "{{ .Values.nodes }}"
    holdfast/declaration: {{ include "holdfast.declaration" . }}
spec:
  # The controller scales and replaces the pods.
  updateStrategy: { type: OnDelete }
  {{- include "holdfast.statefulSet" . }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  labels: {{- include "holdfast.labels" . | nindent 4 }}
spec:
  # Even with five nodes, because a keyspace may have only three replicas.
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "holdfast.nodeSelector" . | nindent 6 }}

{{- define "holdfast.nodeContainer" -}}
{{ include "holdfast.container" . }}
resources: {{ toJson .Values.resources }}
env:
  - { name: TMPDIR, value: /tmp }
  - name: POD_NAME
    valueFrom: { fieldRef: { fieldPath: metadata.name } }
  {{- include "holdfast.access" (dict "top" . "pods" (list "$(POD_NAME)")) | nindent 2 }}
  {{- if not .Values.zones }}
  - name: HOLDFAST_ZONE
    valueFrom: { fieldRef: { fieldPath: "metadata.labels['topology.kubernetes.io/zone']" } }
  {{- end }}
{{- with .Values.backup.secretName }}
envFrom: [{ secretRef: { name: {{ quote . }} } }]
{{- end }}
volumeMounts:
  - { name: data, mountPath: /data }
  - { name: tmp, mountPath: /tmp }
  - { name: config, mountPath: /config, readOnly: true }
  - { name: peer, mountPath: /tls/peer, readOnly: true }
  {{- if include "holdfast.clientSecret" . }}
  - { name: client, mountPath: /tls/client, readOnly: true }
  {{- end }}
{{- end }}
{{- $name := include "holdfast.name" . }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  labels: {{- include "holdfast.labels" . | nindent 4 }}
data:
  cluster.yaml: |
    {{- include "holdfast.clusterFile" . | nindent 4 }}
    tls:
      peer:
        certFile: /tls/peer/tls.crt
        keyFile: /tls/peer/tls.key
        trustedCaFile: /tls/peer/ca.crt
        # The CA of an own secret may sign other certificates too.
        allowedNames: ["host:{{ $name }}-0.{{ include "holdfast.domain" . }}"]
      {{- if include "holdfast.clientSecret" . }}
      client: { certFile: /tls/client/tls.crt, keyFile: /tls/client/tls.key }
      {{- end }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{- include "holdfast.labels" . | nindent 4 }}
  annotations: { checksum/values: {{ include "holdfast.restartChecksum" . | quote }} }
spec:
  serviceName: {{ $name }}-nodes
  replicas: {{ .Values.nodes }}
  # No node is ready before a majority runs. An upgrade still restarts one pod at a time.
  podManagementPolicy: Parallel
  # DNS servers commonly keep the old address of a pod for 30 s.
  minReadySeconds: 35
  persistentVolumeClaimRetentionPolicy: { whenDeleted: Retain, whenScaled: Retain }
  selector:
    matchLabels: {{- include "holdfast.nodeLabels" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "holdfast.nodeLabels" . | nindent 8 }}
      # New settings restart the pods. A new number of nodes does not.
      {{- $checksum := print (include "holdfast.settings" .) .Values.zones | sha256sum }}
      annotations: {{ merge (dict "checksum/settings" $checksum) .Values.podAnnotations | toJson }}
    spec:
      {{- include "holdfast.pod" . | nindent 6 }}
      {{- with .Values.serviceAccountName }}
      serviceAccountName: {{ quote . }}
      {{- end }}
      topologySpreadConstraints:
        {{- range $key, $otherwise := dict "topology.kubernetes.io/zone" "ScheduleAnyway" "kubernetes.io/hostname" "DoNotSchedule" }}
        - topologyKey: {{ $key }}
          maxSkew: 1
          whenUnsatisfiable: {{ $otherwise }}
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels: {{- include "holdfast.nodeLabels" $ | nindent 14 }}
        {{- end }}
      {{- with .Values.restore }}
      {{- if .from }}
      initContainers:
        - name: restore
          {{- include "holdfast.nodeContainer" $ | nindent 10 }}
          args:
            - snapshot
            - restore
            - {{ quote .from }}
            - --config=/config/cluster.yaml
            - --first-start=$(POD_NAME)
            {{- range $flag, $value := pick . "at" "cluster" }}
            {{- if $value }}
            - {{ printf "--%s=%s" $flag $value | quote }}
            {{- end }}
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
          # A node that hangs ends itself, so this probe is only a last resort.
          livenessProbe:
            httpGet: { path: /livez, port: metrics }
            timeoutSeconds: 5
            failureThreshold: 30
          readinessProbe:
            httpGet: { path: "/readyz{{ if .Values.rootPassword.secretName }}?include=authentication{{ end }}", port: metrics }
            periodSeconds: 2
            timeoutSeconds: 5
          # The service needs time to stop sending new connections.
          lifecycle: { preStop: { sleep: { seconds: 3 } } }
      volumes:
        - { name: tmp, emptyDir: {} }
        - { name: config, configMap: { name: {{ $name }} } }
        - name: peer
          secret: { secretName: {{ .Values.tls.peer.secretName | default (print $name "-peer") | quote }}, defaultMode: 0440 }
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
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  labels: {{- include "holdfast.labels" . | nindent 4 }}
spec:
  # Also with five nodes, because a keyspace may have only three replicas.
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "holdfast.nodeLabels" . | nindent 6 }}

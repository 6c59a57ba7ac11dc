{{- $name := include "holdfast.name" . }}
{{- $metadata := dict "name" (print $name "-controller") "labels" (include "holdfast.labels" . | fromYaml) | toJson }}
# The controller records here how many nodes may have data.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-state
  labels: {{- include "holdfast.labels" . | nindent 4 }}
  annotations: {{ include "holdfast.kept" . }}
---
apiVersion: v1
kind: ServiceAccount
metadata: {{ $metadata }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {{ $metadata }}
rules:
  - apiGroups: [apps]
    resources: [statefulsets]
    resourceNames: [{{ $name }}]
    verbs: [get]
  - { apiGroups: [apps], resources: [statefulsets/scale, statefulsets/status], resourceNames: [{{ $name }}], verbs: [patch] }
  - { apiGroups: [""], resources: [pods], verbs: [list] }
  - { apiGroups: [""], resources: [pods], resourceNames: {{ include "holdfast.nodeNames" . }}, verbs: [delete] }
  - { apiGroups: [""], resources: [pods/eviction], resourceNames: {{ include "holdfast.nodeNames" . }}, verbs: [create] }
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    resourceNames: [data-{{ include "holdfast.nodeNames" . | fromJsonArray | join ", data-" }}]
    verbs: [get]
  - { apiGroups: [""], resources: [configmaps], resourceNames: [{{ $name }}-state], verbs: [get, patch] }
  - { apiGroups: [""], resources: [secrets], resourceNames: [{{ $name }}-peers, {{ $name }}-password], verbs: [get, patch] }
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: {{ list (include "holdfast.peerSecret" .) (include "holdfast.passwordSecret" .) | compact | toJson }}
    verbs: [get]
  - { apiGroups: [""], resources: [events], verbs: [create] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {{ $metadata }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}-controller }
subjects: [{ kind: ServiceAccount, name: {{ $name }}-controller, namespace: {{ quote .Release.Namespace }} }]
---
apiVersion: apps/v1
kind: Deployment
metadata: {{ $metadata }}
spec:
  replicas: 1
  # The old controller keeps running until the new one is ready, in case Kubernetes rejects the StatefulSet.
  strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }
  # A restore may take hours.
  progressDeadlineSeconds: 86400
  revisionHistoryLimit: 1
  selector:
    matchLabels:
      {{- include "holdfast.selector" . | nindent 6 }}
      app.kubernetes.io/component: controller
  template:
    metadata:
      labels: {{ include "holdfast.podLabels" (list . "controller") }}
      annotations:
        holdfast/declaration: {{ include "holdfast.declaration" . }}
        {{- range $key, $value := .Values.controller.podAnnotations }}
        {{ quote $key }}: {{ quote $value }}
        {{- end }}
    spec:
      {{- include "holdfast.pod" . | nindent 6 }}
      serviceAccountName: {{ $name }}-controller
      {{- with .Values.controller.affinity }}
      affinity: {{ toJson . }}
      {{- end }}
      containers:
        - name: controller
          {{- include "holdfast.container" . | nindent 10 }}
          command: [holdfast-controller, {{ $name }}, {{ include "holdfast.declaration" . }}]
          resources: {{ toJson .Values.controller.resources }}
          env:
            - { name: GRPC_VERBOSITY, value: NONE }
            {{- include "holdfast.access" . | nindent 12 }}
            {{- range .Values.controller.extraEnv }}
            - {{ toJson . }}
            {{- end }}
          # The controller is ready while the cluster matches the declared state, so `helm --wait` waits for that.
          readinessProbe: { httpGet: { port: 2382 }, periodSeconds: 1, failureThreshold: 1 }
      {{- with include "holdfast.clientSecret" . }}
          volumeMounts: [{ name: client, mountPath: /tls/client, readOnly: true }]
      volumes:
        - name: client
          secret: { secretName: {{ quote . }}, items: [{ key: ca.crt, path: ca.crt }] }
      {{- end }}

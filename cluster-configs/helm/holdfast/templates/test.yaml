{{- define "holdfast.testPod" -}}
{{ include "holdfast.pod" . }}
automountServiceAccountToken: false
restartPolicy: Never
containers:
  - name: test
    {{- include "holdfast.container" . | nindent 4 }}
    command: [sh, -c, "holdfast status --timeout 30000{{ if gt (int .Values.nodes) 1 }} && holdfast cluster hash --timeout 30000{{ end }}"]
    resources: {{ toJson .Values.tests.resources }}
    env:
      - { name: HOLDFAST_ENDPOINTS, value: "{{ include "holdfast.serviceNames" . | fromJsonArray | last }}:2379" }
      {{- include "holdfast.access" . | nindent 6 }}
      {{- include "holdfast.login" . | nindent 6 }}
{{- with include "holdfast.clientSecret" . }}
    volumeMounts: [{ name: client, mountPath: /tls/client, readOnly: true }]
volumes:
  - name: client
    secret: { secretName: {{ quote . }}, items: [{ key: ca.crt, path: ca.crt }] }
{{- end }}
{{- end }}

apiVersion: v1
kind: Pod
metadata:
  # `kubectl apply` creates this pod too, unless rendered with --skip-tests, and cannot update it.
  name: {{ include "holdfast.name" . }}-test-{{ include "holdfast.testPod" . | sha256sum | trunc 8 }}
  labels: {{ include "holdfast.podLabels" (list . "test") }}
  annotations: { helm.sh/hook: test }
spec: {{- include "holdfast.testPod" . | nindent 2 }}

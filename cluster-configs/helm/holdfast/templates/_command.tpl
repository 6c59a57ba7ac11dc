{{/*
The spec of a pod that runs commands one after the other. A hook has its cluster file in an annotation, because the
config map is still the old one. Other pods use the config map, so that the job of a failed upgrade applies no old size.
Arguments: "top" is the chart's context, and "commands" a list of lists of arguments. "offline" leaves out all secrets.
*/}}
{{- define "holdfast.commandPod" -}}
{{- $name := include "holdfast.name" .top }}
{{- $pods := list }}
{{- range until (int .top.Values.nodes) }}{{ $pods = append $pods (print $name "-" .) }}{{ end -}}
metadata:
  labels: {{- include "holdfast.labels" .top | nindent 4 }}
  {{- if .events }}
  annotations:
    cluster-file: | {{- include "holdfast.clusterFile" .top | nindent 6 }}
  {{- end }}
spec:
  {{- include "holdfast.pod" .top | nindent 2 }}
  restartPolicy: {{ .restartPolicy | default "Never" }}
  {{- $secret := and (not .offline) (include "holdfast.clientSecret" .top) }}
  {{- range $field, $commands := dict "initContainers" (initial .commands) "containers" (list (last .commands)) }}
  {{- if $commands }}
  {{ $field }}:
    {{- range $commands }}
    - name: {{ first . }}
      {{- include "holdfast.container" $.top | nindent 6 }}
      args: {{ toJson . }}
      resources:
        requests: { cpu: 50m, memory: 128Mi }
        limits: { memory: 256Mi }
      env:
        {{- include "holdfast.access" (dict "top" $.top "pods" $pods) | nindent 8 }}
        {{- with and (not $.offline) $.top.Values.rootPassword.secretName }}
        - { name: HOLDFAST_USER, value: root }
        - name: HOLDFAST_PASSWORD
          valueFrom: { secretKeyRef: { name: {{ quote . }}, key: {{ quote $.top.Values.rootPassword.key }} } }
        {{- end }}
      volumeMounts:
        - { name: config, mountPath: /config, readOnly: true }
        {{- if $secret }}
        - { name: client, mountPath: /tls/client, readOnly: true }
        {{- end }}
    {{- end }}
  {{- end }}
  {{- end }}
  volumes:
    - name: config
      {{- if .events }}
      downwardAPI:
        items: [{ path: cluster.yaml, fieldRef: { fieldPath: "metadata.annotations['cluster-file']" } }]
      {{- else }}
      configMap: { name: {{ $name }} }
      {{- end }}
    {{- with $secret }}
    - name: client
      secret: { secretName: {{ quote . }}, items: [{ key: ca.crt, path: ca.crt }] }
    {{- end }}
{{- end }}

{{/* A job that Helm waits for. It takes the arguments above, its "name", and the "events" of the hook. */}}
{{- define "holdfast.hook" -}}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "holdfast.name" .top }}-{{ .name }}
  labels: {{- include "holdfast.labels" .top | nindent 4 }}
  annotations:
    helm.sh/hook: {{ .events }}
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
spec:
  backoffLimit: 0
  template: {{- include "holdfast.commandPod" . | nindent 4 }}
{{- end }}

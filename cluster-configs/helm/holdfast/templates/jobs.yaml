{{- $name := include "holdfast.name" . }}
{{- $apply := list "member" "apply" "/config/cluster.yaml" "--yes" "--timeout" "60000" }}
{{- $commands := list $apply }}
{{- if .Values.rootPassword.secretName }}
{{- $commands = prepend $commands (list "auth" "enable" "--add-root" "--timeout" "60000") }}
{{- end }}
{{- $pod := include "holdfast.commandPod" (dict "top" . "commands" $commands "restartPolicy" "OnFailure") }}
# Adds the new nodes. It is no hook: `helm --wait` runs a hook when the pods are ready, and only members get ready.
apiVersion: batch/v1
kind: Job
metadata:
  # The template of a job cannot change.
  name: {{ $name }}-members-{{ print .Release.Revision $pod | sha256sum | trunc 8 }}
  labels: {{- include "holdfast.labels" . | nindent 4 }}
spec:
  # A restore may keep the cluster from responding for hours.
  backoffLimit: 100
  template: {{- $pod | nindent 4 }}
---
# Removes nodes while their pods still run. Other upgrades leave it out, so that they can repair a cluster that is down.
{{- $running := lookup "apps/v1" "StatefulSet" .Release.Namespace $name | dig "spec" "replicas" 0 }}
{{- $events := ternary "pre-upgrade,pre-rollback" "pre-rollback" (gt (int $running) (int .Values.nodes)) }}
{{ include "holdfast.hook" (dict "top" . "name" "remove" "events" $events "commands" (list (append $apply "--only-remove"))) }}
---
{{ include "holdfast.hook" (dict "top" . "name" "test" "events" "test" "commands" (list (list "status" "--timeout" "60000") (list "hash" "--timeout" "60000"))) }}
{{- if or .Values.config .Values.backup.target }}
---
# Only the command knows all rules of a cluster file.
{{- $check := list "serve" "--check" "--config" "/config/cluster.yaml" "--node" (print $name "-0") }}
{{ include "holdfast.hook" (dict "top" . "name" "check" "events" "pre-install,pre-upgrade" "offline" true "commands" (list $check)) }}
{{- end }}

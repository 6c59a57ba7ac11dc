{{- /* The rules that values.schema.json cannot explain. */ -}}
{{- if not (regexMatch "^[a-z][a-z0-9-]{0,45}$" (include "holdfast.name" .)) }}
{{- fail "pod names must be DNS labels: use a release name of at most 37 characters that starts with a letter and contains no dots" }}
{{- end }}
{{- $name := include "holdfast.name" . }}
{{- $set := lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
{{- if and $set (or (ne $set.spec.updateStrategy.type "OnDelete") (hasKey $set.metadata.annotations "holdfast/has-replicas")) }}
{{- fail "this release began with chart 0.2.0, so Helm would scale it to one pod: first follow \"A release that began with chart 0.2.0\" in docs/guides/helm.md" }}
{{- end }}
{{- if and (not (or .Values.rootPassword.secretName .Values.allowAnonymous)) $set (not (lookup "v1" "Secret" .Release.Namespace (print $name "-password"))) }}
{{- fail "a new password would lock out the clients of this release: set rootPassword.secretName, or allowAnonymous=true" }}
{{- end }}
{{- if and (gt (int .Values.nodes) 1) (not (kindIs "bool" .Values.allowSharedMachines)) (not (include "holdfast.ownMachineRule" .)) }}
{{- include "holdfast.checkMachines" . }}
{{- end }}
{{- if and (eq (toString .Values.allowSharedMachines) "false") (include "holdfast.ownMachineRule" .) }}
{{- fail "conflicting rules for machines: set only one of allowSharedMachines=false and a topologySpreadConstraints rule for kubernetes.io/hostname" }}
{{- end }}
{{- with .Values }}
{{- if and .tls.client.secretName .tls.client.issuerRef }}
{{- fail "conflicting client certificates: set only one of tls.client.secretName and tls.client.issuerRef" }}
{{- end }}
{{- if and .tls.client.issuerRef (not .tls.client.issuerRef.name) }}
{{- fail "tls.client.issuerRef.name is required" }}
{{- end }}
{{- if and .zones (lt (len .zones) (int .nodes)) }}
{{- fail (printf "zones has %d entries for %d nodes: specify a zone for every node, or omit zones" (len .zones) (int .nodes)) }}
{{- end }}
{{- if and (or .restore.at .restore.cluster .restore.insteadOf) (not .restore.from) }}
{{- fail "restore.at, restore.cluster and restore.insteadOf require restore.from; without it the cluster would start empty" }}
{{- end }}
{{- if and .backup.secretName (not (or .backup.target .restore.from)) }}
{{- fail "backup.secretName requires backup.target or restore.from; without a target there is no backup" }}
{{- end }}
{{- end }}

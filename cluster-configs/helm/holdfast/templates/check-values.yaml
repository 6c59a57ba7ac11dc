{{- /* The rules that values.schema.json cannot explain. */ -}}
{{- if not (regexMatch "^[a-z][a-z0-9-]{0,45}$" (include "holdfast.name" .)) }}
{{- fail "the names of the pods must be DNS labels: give the release a name that begins with a letter, has no dot, and has at most 37 characters" }}
{{- end }}
{{- with .Values }}
{{- if and .tls.client.secretName .tls.client.issuerRef }}
{{- fail "the client port has one certificate: set only one of tls.client.secretName and tls.client.issuerRef" }}
{{- end }}
{{- if and .tls.client.issuerRef (not .tls.client.issuerRef.name) }}
{{- fail "tls.client.issuerRef needs the name of an issuer" }}
{{- end }}
{{- if and .zones (lt (len .zones) (int .nodes)) }}
{{- fail (printf "zones has %d entries for %d nodes: name the zone of each node, or of none" (len .zones) (int .nodes)) }}
{{- end }}
{{- if and (or .restore.at .restore.cluster) (not .restore.from) }}
{{- fail "restore.at and restore.cluster need restore.from; without it the cluster would start empty" }}
{{- end }}
{{- if and .backup.secretName (not (or .backup.target .restore.from)) }}
{{- fail "backup.secretName needs backup.target or restore.from; without a target there is no backup" }}
{{- end }}
{{- end }}

{{- /* Supports releases that were installed with chart 0.2.0. */ -}}

{{- /*
Keeps `replicas` in a manifest that has had it. If `replicas` leaves the manifest, Helm resets it to 1, unless
Helm uses server-side apply and the controller owns the field too.
*/ -}}
{{- define "holdfast.formerFields" }}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace (include "holdfast.name" .) }}
{{- $isServerSide := false }}
{{- range .metadata.managedFields }}
{{- if and (eq .operation "Apply") (not .subresource) }}{{ $isServerSide = true }}{{ end }}
{{- end }}
{{- if ne .spec.updateStrategy.type "OnDelete" -}}
{{- fail "this release does not use the controller yet: upgrade it to chart 0.4.0 first" }}
{{- else if and (hasKey .metadata.annotations "holdfast/has-replicas") (not $isServerSide) -}}
replicas: {{ .spec.replicas }}
updateStrategy: { type: OnDelete }
{{- end }}
{{- end }}
{{- end }}

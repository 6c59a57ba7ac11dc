{{- /* Supports upgrades from chart 0.2.0. No other template looks up the running release. */ -}}

{{- /* With --reuse-values, Helm uses the previous chart's defaults, which include this value. */ -}}
{{- define "holdfast.addNewDefaults" }}
{{- if hasKey .Values "restartWhileDegraded" }}
{{- $_ := pick (.Files.Get "files/defaults.yaml" | fromYaml) "podSecurityContext" "securityContext" "controller" "tests" | merge .Values }}
{{- end }}
{{- end }}

{{- /*
Holds the pods until the controller has adopted them. If `replicas` leaves the manifest, Helm resets it to 1, unless
Helm uses server-side apply and the controller owns the field too.
*/ -}}
{{- define "holdfast.formerFields" }}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace (include "holdfast.name" .) }}
{{- $isServerSide := false }}
{{- range .metadata.managedFields }}
{{- if and (eq .operation "Apply") (not .subresource) }}{{ $isServerSide = true }}{{ end }}
{{- end }}
{{- if ne .spec.updateStrategy.type "OnDelete" -}}
replicas: {{ .spec.replicas }}
updateStrategy: { type: RollingUpdate, rollingUpdate: { partition: 7 } }
{{- else if and (hasKey .metadata.annotations "holdfast/has-replicas") (not $isServerSide) -}}
replicas: {{ .spec.replicas }}
updateStrategy: { type: OnDelete }
{{- end }}
{{- end }}
{{- end }}

{{- if include "holdfast.formerFields" . | contains "RollingUpdate" }}
{{- $name := include "holdfast.name" . }}
{{- range $kind, $object := dict "Secret" (print $name "-peer") "ConfigMap" $name }}
{{- with lookup "v1" $kind $.Release.Namespace $object }}
{{- if eq (dig "metadata" "annotations" "meta.helm.sh/release-name" "" .) $.Release.Name }}
---
# The old pods mount this object.
{{ pick . "apiVersion" "kind" "type" "data" | toYaml }}
metadata:
  name: {{ $object }}
  labels: {{- include "holdfast.labels" $ | nindent 4 }}
  annotations: {{ include "holdfast.kept" $ }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{/* The name of the release's objects, and the prefix of its nodes. */}}
{{- define "holdfast.name" -}}
{{ .Release.Name }}{{ if not (contains "holdfast" .Release.Name) }}-holdfast{{ end }}
{{- end }}

{{/* The DNS domain of the nodes. */}}
{{- define "holdfast.domain" -}}
{{ include "holdfast.name" . }}-nodes.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{/* The names of the clients' service, as a JSON list. */}}
{{- define "holdfast.serviceNames" -}}
{{- $name := include "holdfast.name" . }}
{{- $long := print $name "." .Release.Namespace }}
{{- list $name $long (print $long ".svc") (print $long ".svc." .Values.clusterDomain) | toJson }}
{{- end }}

{{- define "holdfast.labels" -}}
app.kubernetes.io/name: holdfast
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "holdfast.nodeLabels" -}}
{{ include "holdfast.labels" . }}
app.kubernetes.io/component: node
{{- end }}

{{/* The secret of the client port; empty without TLS. */}}
{{- define "holdfast.clientSecret" -}}
{{ if .Values.tls.client.issuerRef }}{{ include "holdfast.name" . }}-client{{ else }}{{ .Values.tls.client.secretName }}{{ end }}
{{- end }}

{{/* The cluster file without its nodes and certificates. */}}
{{- define "holdfast.settings" -}}
{{- $settings := deepCopy .Values.config }}
{{- $hosts := concat (include "holdfast.serviceNames" . | fromJsonArray) (dig "http" "allowedHosts" list $settings) }}
{{- $own := dict "cluster" (print (include "holdfast.name" .) "." .Release.Namespace) "http" (dict "allowedHosts" $hosts) }}
{{- with .Values.backup.target }}{{ $_ := set $own "backup" (dict "target" .) }}{{ end }}
{{- mergeOverwrite $settings $own | toYaml }}
{{- end }}

{{/* The cluster file without its certificates. */}}
{{- define "holdfast.clusterFile" -}}
{{ include "holdfast.settings" . }}
nodes:
{{- range $at := until (int .Values.nodes) }}
{{- $id := printf "%s-%d" (include "holdfast.name" $) $at }}
  - id: {{ $id }}
    client: {{ $id }}.{{ include "holdfast.domain" $ }}:2379
    peer: {{ $id }}.{{ include "holdfast.domain" $ }}:2380
    listen: { client: "0.0.0.0:2379", peer: "0.0.0.0:2380", metrics: "0.0.0.0:2381" }
    data: /data/{{ $id }}
    {{- if lt $at (len $.Values.zones) }}
    zone: {{ index $.Values.zones $at | quote }}
    {{- end }}
{{- end }}
{{- end }}

{{/* What all pods have in common. With "holdfast.container", they meet the Pod Security level "restricted". */}}
{{- define "holdfast.pod" -}}
automountServiceAccountToken: false
enableServiceLinks: false
securityContext:
  runAsNonRoot: true
  runAsUser: 1000
  runAsGroup: 1000
  fsGroup: 1000
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: { type: RuntimeDefault }
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
nodeSelector: {{ toJson .Values.nodeSelector }}
tolerations: {{ toJson .Values.tolerations }}
{{- end }}

{{- define "holdfast.container" -}}
image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
terminationMessagePolicy: FallbackToLogsOnError
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }
{{- end }}

{{/* The variables with which the command reaches the cluster. The service has no pods while none is ready. */}}
{{- define "holdfast.access" -}}
{{- $endpoints := list }}
{{- range .pods }}{{ $endpoints = append $endpoints (printf "%s.%s:2379" . (include "holdfast.domain" $.top)) }}{{ end -}}
- { name: HOLDFAST_ENDPOINTS, value: {{ join "," $endpoints | quote }} }
{{- if include "holdfast.clientSecret" .top }}
- { name: HOLDFAST_CACERT, value: /tls/client/ca.crt }
{{- end }}
{{- end }}

{{/* Changes with the values that restart the pods. */}}
{{- define "holdfast.restartChecksum" -}}
{{ omit .Values "nodes" "monitoring" "networkPolicy" "storage" "restartWhileDegraded" | toJson | print .Chart.Version | sha256sum }}
{{- end }}

{{- $name := include "holdfast.name" . }}
{{- $nodes := print "*." (include "holdfast.domain" .) }}
{{- if not .Values.tls.peer.secretName }}
# The key of the CA is not stored, so nobody can create another certificate of a peer.
apiVersion: v1
kind: Secret
type: kubernetes.io/tls
metadata:
  name: {{ $name }}-peer
  labels: {{- include "holdfast.labels" . | nindent 4 }}
data:
  {{- with lookup "v1" "Secret" .Release.Namespace (print $name "-peer") }}
  {{- toYaml .data | nindent 2 }}
  {{- else }}
  {{- $ca := genCA (print $name " peers") 3650 }}
  {{- $issued := genSignedCert $name nil (list $nodes) 3650 $ca }}
  ca.crt: {{ b64enc $ca.Cert }}
  tls.crt: {{ b64enc $issued.Cert }}
  tls.key: {{ b64enc $issued.Key }}
  {{- end }}
{{- end }}
{{- with .Values.tls.client.issuerRef }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $name }}-client
  labels: {{- include "holdfast.labels" $ | nindent 4 }}
spec:
  secretName: {{ include "holdfast.clientSecret" $ }}
  issuerRef: {{ toJson . }}
  # localhost is for `kubectl port-forward`.
  dnsNames: {{ concat (include "holdfast.serviceNames" $ | fromJsonArray) (list $nodes "localhost") | toJson }}
  privateKey: { algorithm: ECDSA }
  usages: [digital signature, server auth]
  # Nodes warn 30 days before the end.
  renewBefore: 960h
{{- end }}

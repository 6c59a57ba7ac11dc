{{- $name := include "holdfast.name" . }}
{{- $nodes := print "*." (include "holdfast.domain" .) }}
# The controller fills this secret. It is retained, because pods mount it until the controller has replaced them.
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}-peers
  labels: {{- include "holdfast.labels" . | nindent 4 }}
  annotations: {{ include "holdfast.kept" . }}
{{- if not (or .Values.rootPassword.secretName .Values.allowAnonymous) }}
---
# The controller fills this secret too. It is retained, because the volumes and the backup need this password.
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}-password
  labels: {{- include "holdfast.labels" . | nindent 4 }}
  annotations: {{ include "holdfast.kept" . }}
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
  # Nodes warn 30 days before expiry.
  renewBefore: 960h
{{- end }}

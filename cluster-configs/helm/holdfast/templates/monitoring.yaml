{{- if .Values.monitoring.enabled }}
{{- $name := include "holdfast.name" . }}
{{- $labels := merge (include "holdfast.labels" . | fromYaml) .Values.monitoring.labels }}
{{- /* The alerts count nodes per job, so each release needs its own. */}}
{{- $job := print .Release.Namespace "/" $name }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata: { name: {{ $name }}, labels: {{ toJson $labels }} }
spec:
  selector:
    matchLabels: {{- include "holdfast.nodeSelector" . | nindent 6 }}
  endpoints:
    - port: metrics
      relabelings:
        - { targetLabel: job, replacement: {{ $job }} }
        # A pod's IP address changes with each restart.
        - { targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_name] }
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata: { name: {{ $name }}, labels: {{ toJson $labels }} }
{{- $own := printf "job=%q" $job }}
{{- $rules := .Files.Get "files/alerts.yaml" | replace `job="holdfast"` $own | fromYaml }}
{{- range (first $rules.groups).rules }}
{{- $_ := set . "expr" (regexReplaceAll `holdfast:\w+` .expr (print "${0}{" $own "}")) }}
{{- end }}
spec:
  groups:
    {{- toYaml $rules.groups | nindent 4 }}
    - name: holdfast-pods
      rules:
        # A pod without an address is not a scrape target, so the other alerts do not see it.
        - alert: HoldfastPodMissing
          expr: (count(up{ {{- $own -}} }) or vector(0)) < {{ .Values.nodes }}
          for: 5m
          labels: { severity: critical, job: {{ $job }} }
          annotations:
            summary: Fewer pods run than the cluster has nodes.
            next: "`kubectl --namespace {{ .Release.Namespace }} describe pods` has the reason."
---
# Grafana's sidecar finds the dashboard by this label.
apiVersion: v1
kind: ConfigMap
metadata: { name: {{ $name }}-dashboard, labels: {{ merge (dict "grafana_dashboard" "1") $labels | toJson }} }
data:
  holdfast.json: {{ .Files.Get "files/dashboard.json" | quote }}
{{- end }}

{{- include "caramelo.values" . }}
{{- $full := include "caramelo.fullname" . }}
{{- $labels := include "caramelo.labels" (dict "root" .) }}
{{- $families := "family: [queue_coarse_metrics, queue_metrics]" }}
{{- with .Values.monitoring }}
{{- if .enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ $full }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- mergeOverwrite ($labels | fromYaml) .labels | toYaml | nindent 4 }}
spec:
  selector:
    matchLabels: {{- include "caramelo.selector" (dict "root" $) | nindent 6 }}
    matchExpressions:
      - key: app.kubernetes.io/component
        operator: In
        values: {{ keys (include "caramelo.services" $ | fromYaml) | sortAlpha | toJson }}
  podMetricsEndpoints:
    - port: ops
      path: /metrics
      interval: {{ .interval }}
      relabelings:
        # Rules and dashboards know the services by this label.
        - sourceLabels: [__meta_kubernetes_pod_label_app_kubernetes_io_component]
          targetLabel: service
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $full }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- mergeOverwrite ($labels | fromYaml) .labels | toYaml | nindent 4 }}
spec:
  {{- $.Files.Get "files/alerts.yaml" | replace "runbook_url: helm/README.md" (printf "runbook_url: %s" .runbookURL) | nindent 2 }}
{{- if $.Values.rabbitmq.bundled }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ $full }}-rabbitmq
  namespace: {{ $.Release.Namespace }}
  labels: {{- mergeOverwrite ($labels | fromYaml) .labels | toYaml | nindent 4 }}
spec:
  selector:
    matchLabels: {{- include "caramelo.selector" (dict "root" $ "component" "rabbitmq") | nindent 6 }}
  endpoints:
    - port: metrics
      path: /metrics
      interval: {{ .interval }}
    - port: metrics
      path: /metrics/detailed
      params:
        {{ $families }}
        vhost: [/]
      interval: {{ .interval }}
{{- end }}
{{- if .brokerTargets }}
{{- range $name, $path := dict "rabbitmq" "/metrics" "rabbitmq-queues" "/metrics/detailed" }}
---
apiVersion: monitoring.coreos.com/v1alpha1
kind: ScrapeConfig
metadata:
  name: {{ $full }}-{{ $name }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- mergeOverwrite ($labels | fromYaml) $.Values.monitoring.labels | toYaml | nindent 4 }}
spec:
  staticConfigs:
    - targets: {{ toJson $.Values.monitoring.brokerTargets }}
      # The rules match a broker to an installation by this label.
      labels: {namespace: {{ $.Release.Namespace | quote }}}
  metricsPath: {{ $path }}
  {{- if eq $name "rabbitmq-queues" }}
  params:
    {{ $families }}
  {{- end }}
  scrapeInterval: {{ $.Values.monitoring.interval }}
{{- end }}
{{- end }}
{{- end }}
{{- if .dashboards.enabled }}
{{- range $path, $dashboard := $.Files.Glob "files/dashboards/*.json" }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $full }}-{{ base $path | trimSuffix ".json" }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- mergeOverwrite ($labels | fromYaml) $.Values.monitoring.dashboards.labels | toYaml | nindent 4 }}
data:
  caramelo-{{ base $path }}: |
    {{- $dashboard | toString | trim | nindent 4 }}
{{- end }}
{{- end }}
{{- end }}

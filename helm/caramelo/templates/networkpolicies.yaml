{{- include "caramelo.values" . }}
{{- if .Values.networkPolicy.enabled }}
{{- $policy := .Values.networkPolicy }}
{{- $keda := $policy.kedaFrom | default (list (dict "namespaceSelector" (dict "matchLabels" (dict "kubernetes.io/metadata.name" "keda")))) }}
{{- $facts := include "caramelo.services" . | fromYaml }}
{{- range $name, $service := $facts }}
{{- $label := dict "root" $ "component" $name }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "caramelo.fullname" $ }}-{{ $name }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "caramelo.labels" $label | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "caramelo.selector" $label | nindent 6 }}
  policyTypes: [Ingress, Egress]
  ingress:
    - {{ include "caramelo.from" $policy.metricsFrom }}
      ports: [{port: ops}]
    {{- if and $policy.metricsFrom (include "caramelo.scalesByInbox" (dict "root" $ "name" $name)) }}
    - {{ include "caramelo.from" $keda }}
      ports: [{port: ops}]
    {{- end }}
    {{- with get (include "caramelo.pages" $ | fromYaml) $name }}
    {{- if and .ingress.enabled (or $policy.metricsFrom .ingress.from) }}
    - {{ include "caramelo.from" .ingress.from }}
      ports: [{port: ops}]
    {{- end }}
    {{- end }}
  egress:
    {{- include "caramelo.egress" (dict "root" $ "servers" (concat (list "rabbitmq") $service.servers)) | nindent 4 }}
    {{- if $.Values.tracing.endpoint }}
    {{- include "caramelo.outside" $policy.egress.collector | nindent 4 }}
    {{- end }}
    {{- $model := $.Values.assistant.model.url }}
    {{- if and $model (eq $name "assistant") }}
    {{- $port := regexFind "[0-9]+$" (regexFind ":[0-9]+$" (urlParse $model).host) | default (ternary "443" "80" (hasPrefix "https:" $model)) }}
    {{- include "caramelo.outside" (dict "to" $policy.egress.model.to "ports" (concat (list $port) $policy.egress.model.ports)) | nindent 4 }}
    {{- end }}
{{- end }}
{{- range $server, $ports := dict "rabbitmq" (list "amqp") "postgresql" (list "postgresql") "redis" (list "redis") }}
{{- if (get $.Values $server).bundled }}
{{- $label := dict "root" $ "component" $server }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "caramelo.fullname" $ }}-{{ $server }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "caramelo.labels" $label | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "caramelo.selector" $label | nindent 6 }}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        {{- range $name, $service := $facts }}
        {{- if or (eq $server "rabbitmq") (has $server $service.servers) }}
        - podSelector:
            matchLabels: {{- include "caramelo.selector" (dict "root" $ "component" $name) | nindent 14 }}
        {{- end }}
        {{- end }}
        {{- if eq $server "rabbitmq" }}
        - podSelector:
            matchLabels: {{- include "caramelo.selector" (dict "root" $ "component" "test") | nindent 14 }}
        - podSelector: {matchLabels: {caramelo/upstream: "true"}}
        {{- with $policy.upstreamFrom }}{{ toYaml . | nindent 8 }}{{ end }}
        {{- end }}
      ports: [{port: {{ first $ports }}}]
    {{- if eq $server "rabbitmq" }}
    - {{ include "caramelo.from" $policy.metricsFrom }}
      ports: [{port: metrics}]
    {{- if contains "keda" (include "caramelo.autoscalers" $) }}
    - {{ include "caramelo.from" $keda }}
      ports: [{port: management}]
    {{- end }}
    {{- if $.Values.doctor.enabled }}
    - from:
        - podSelector:
            matchLabels: {{- include "caramelo.selector" (dict "root" $ "component" "doctor") | nindent 14 }}
      ports: [{port: management}]
    {{- end }}
    {{- end }}
  egress: []
{{- end }}
{{- end }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "caramelo.fullname" . }}-test
  namespace: {{ .Release.Namespace }}
  labels: {{- include "caramelo.labels" (dict "root" . "component" "test") | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "caramelo.selector" (dict "root" . "component" "test") | nindent 6 }}
  policyTypes: [Ingress, Egress]
  ingress: []
  egress:
    {{- include "caramelo.egress" (dict "root" . "servers" (list "rabbitmq")) | nindent 4 }}
{{- end }}

{{/* The policy of a pod that uses only the broker's management API; the argument is that of caramelo.selector. */}}
{{- define "caramelo.managementPolicy" -}}
podSelector:
  matchLabels: {{- include "caramelo.selector" . | nindent 4 }}
policyTypes: [Ingress, Egress]
ingress: []
egress:
  {{- include "caramelo.egress" (dict "root" .root "servers" list) | nindent 2 }}
  {{- if .root.Values.rabbitmq.bundled }}
  - to:
      - podSelector:
          matchLabels: {{- include "caramelo.selector" (dict "root" .root "component" "rabbitmq") | nindent 12 }}
    ports: [{port: management}]
  {{- else }}
  {{- include "caramelo.outside" .root.Values.networkPolicy.egress.management | nindent 2 }}
  {{- end }}
{{- end }}

{{/* Peers that may come in; none are all in the cluster. */}}
{{- define "caramelo.from" -}}
from: {{ if . }}{{ toJson . }}{{ else }}[{namespaceSelector: {}}]{{ end }}
{{- end }}

{{/* The types of autoscaling in use. */}}
{{- define "caramelo.autoscalers" -}}
{{- range $name, $facts := include "caramelo.services" . | fromYaml }}
{{- (include "caramelo.service" (dict "root" $ "name" $name) | fromYaml).autoscaling.type }}{{ " " }}
{{- end }}
{{- end }}

{{/* Names, and these servers: (dict "root" $ "servers" (list "rabbitmq")). */}}
{{- define "caramelo.egress" -}}
- ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]
{{- range $server := .servers }}
{{- $values := get $.root.Values $server }}
{{- if $values.bundled }}
- to:
    - podSelector:
        matchLabels: {{- include "caramelo.selector" (dict "root" $.root "component" $server) | nindent 10 }}
  ports: [{port: {{ ternary "amqp" $server (eq $server "rabbitmq") }}}]
{{- else if or (ne $server "smtp") $values.urlSecret }}
{{ include "caramelo.outside" (get $.root.Values.networkPolicy.egress $server) }}
{{- end }}
{{- end }}
{{- end }}

{{/* What is not the chart's: (dict "to" (list) "ports" (list 5432)). */}}
{{- define "caramelo.outside" -}}
- ports:
    {{- range .ports }}
    - port: {{ . }}
    {{- end }}
  {{- with .to }}
  to: {{- toYaml . | nindent 4 }}
  {{- end }}
{{- end }}

{{- include "caramelo.values" . }}
{{- /*
After an upgrade from 1.x, runs the broker setup when the last old pod has ended. The Job is no hook, so that a slow
rollout neither blocks nor fails the upgrade, and a rollback deletes the Job.
*/}}
{{- $full := include "caramelo.fullname" . }}
{{- $present := lookup "apps/v1" "Deployment" .Release.Namespace (print $full "-booking-intake") }}
{{- $isFromOldRelease := dig "metadata" "labels" "app.kubernetes.io/version" "" $present | regexMatch `^[01]\.` }}
{{- if and $isFromOldRelease (or .Values.rabbitmq.bundled .Values.brokerSetup.adminSecret) }}
{{- $name := print $full "-move-bindings" }}
{{- $label := dict "root" . "component" "move-bindings" }}
{{- $login := include "caramelo.bundledAdminEnv" . }}
{{- if not .Values.rabbitmq.bundled }}{{ $login = include "caramelo.setupEnv" . }}{{ end }}
{{- $script := include "caramelo.untilReachable" (list "bookings broker setup --wait" 69) }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-{{ .Release.Revision }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "caramelo.labels" $label | nindent 4 }}
spec:
  activeDeadlineSeconds: 86400
  template:
    metadata: {{- include "caramelo.jobPodMetadata" $label | nindent 6 }}
    spec:
      {{- include "caramelo.clientPod" (dict "root" . "name" "move-bindings" "script" $script "secretEnv" $login "env" dict "memory" "256Mi") | nindent 6 }}
{{- if .Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "caramelo.labels" $label | nindent 4 }}
spec: {{- include "caramelo.managementPolicy" $label | nindent 2 }}
{{- if .Values.rabbitmq.bundled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}-in
  namespace: {{ .Release.Namespace }}
  labels: {{- include "caramelo.labels" $label | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "caramelo.selector" (dict "root" . "component" "rabbitmq") | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {{- include "caramelo.selector" $label | nindent 14 }}
      ports: [{port: management}]
{{- end }}
{{- end }}
{{- end }}

{{/* The management API of the bundled broker, with its administrator's login. */}}
{{- define "caramelo.bundledAdminEnv" -}}
{{- include "caramelo.secretEnv" (list "RABBITMQ_PASSWORD" (include "caramelo.bundledSecret" .) "rabbitmq-password") }}
- name: BROKER_ADMIN_URL
  value: http://caramelo:$(RABBITMQ_PASSWORD)@{{ include "caramelo.fullname" . }}-rabbitmq:15672
{{- end }}

{{- include "caramelo.values" . }}
{{- /* Runs before Helm changes anything else, so the Job may use only the operator's Secrets and other hooks. */}}
{{- if .Values.brokerSetup.adminSecret }}
{{- if .Values.rabbitmq.bundled }}{{ fail "brokerSetup.adminSecret is for your own broker: set rabbitmq.bundled to false" }}{{ end }}
{{- $name := printf "%s-broker-setup" (include "caramelo.fullname" .) }}
{{- $label := dict "root" . "component" "broker-setup" }}
{{- $command := "bookings broker setup" }}
{{- if hasKey .Values.brokerSetup "policyPriority" }}
{{- $command = printf "%s --policy-priority %d" $command (int .Values.brokerSetup.policyPriority) }}
{{- end }}
{{- $script := include "caramelo.untilReachable" (list $command 69) }}
{{- if .Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "caramelo.labels" $label | nindent 4 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-weight: "-1"
    # Helm deletes the policy only after the Job has ended.
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec: {{- include "caramelo.managementPolicy" $label | nindent 2 }}
{{- end }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "caramelo.labels" $label | nindent 4 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    # The Job stays, so that its log can be read. Helm's hook-output-log-policy would crash Flux's Helm controller.
    helm.sh/hook-delete-policy: before-hook-creation
spec:
  backoffLimit: 0
  # `helm uninstall` does not delete a hook.
  activeDeadlineSeconds: 900
  ttlSecondsAfterFinished: 86400
  template:
    metadata: {{- include "caramelo.jobPodMetadata" $label | nindent 6 }}
    spec:
      {{- include "caramelo.clientPod" (dict "root" . "name" "broker-setup" "script" $script "secretEnv" (include "caramelo.setupEnv" .) "env" dict "memory" "256Mi") | nindent 6 }}
{{- end }}

{{/* The administrator's login and every user's URL. Only the URLs of the installed services are required. */}}
{{- define "caramelo.setupEnv" -}}
{{- $installed := include "caramelo.services" . | fromYaml }}
{{- include "caramelo.secretEnv" (list "BROKER_ADMIN_URL" .Values.brokerSetup.adminSecret "url") }}
{{- range (.Files.Get "files/permissions.json" | fromJson).permissions }}
- name: AMQP_URL_{{ .user | upper | replace "-" "_" }}
  valueFrom:
    secretKeyRef:
      name: {{ $.Values.rabbitmq.urlSecret }}
      key: {{ eq .user "monitor" | ternary "management" .user }}
      optional: {{ not (hasKey $installed .user) }}
{{- end }}
{{- end }}

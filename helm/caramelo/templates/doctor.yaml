{{- include "caramelo.values" . }}
{{- if .Values.doctor.enabled }}
{{- $name := printf "%s-doctor" (include "caramelo.fullname" .) }}
{{- $label := dict "root" . "component" "doctor" }}
{{- $service := include "caramelo.service" (dict "root" . "name" "dead-letter") | fromYaml }}
{{- $env := merge (dict "AMQP_TOPOLOGY" .Values.rabbitmq.topology) (pick ($service.env | default dict) "FAST_RETRY") }}
{{- $intake := include "caramelo.service" (dict "root" . "name" "booking-intake") | fromYaml }}
{{- $env = merge $env (pick ($intake.env | default dict) "BROKER_FAILOVER_SECONDS") }}
{{- $script := include "caramelo.untilReachable" (list "dead-letter doctor" 4) }}
{{- $management := "" }}
{{- with .Values.rabbitmq.urlSecret }}
{{- /* KEDA's URL provides the login. Its path ends in the virtual host, which the doctor takes from AMQP_URL instead. */}}
{{- $management = include "caramelo.secretEnv" (list "ADMIN_URL" . "management") }}
{{- $script = print "case $ADMIN_URL in *://*/*) ADMIN_URL=${ADMIN_URL%/*};; esac\n" $script }}
{{- end }}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "caramelo.labels" $label | nindent 4 }}
spec:
  schedule: {{ required "doctor.schedule: a schedule is needed with doctor.enabled" .Values.doctor.schedule | quote }}
  concurrencyPolicy: Forbid
  successfulJobsHistoryLimit: 1
  failedJobsHistoryLimit: 1
  jobTemplate:
    metadata:
      labels: {{- include "caramelo.labels" $label | nindent 8 }}
    spec:
      backoffLimit: 0
      # A pod that can't start must not prevent later runs.
      activeDeadlineSeconds: 240
      ttlSecondsAfterFinished: 86400
      template:
        metadata: {{- include "caramelo.jobPodMetadata" $label | nindent 10 }}
        spec:
          {{- include "caramelo.clientPod" (dict "root" . "name" "doctor" "user" "dead-letter" "script" $script "secretEnv" $management "env" $env "memory" "256Mi") | nindent 10 }}
{{- if .Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "caramelo.labels" $label | nindent 4 }}
spec: {{- include "caramelo.managementPolicy" $label | nindent 2 }}
{{- end }}
{{- if .Values.monitoring.enabled }}
{{- $cronJob := printf "{namespace=%q, cronjob=%q}" .Release.Namespace $name }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- mergeOverwrite (include "caramelo.labels" $label | fromYaml) .Values.monitoring.labels | toYaml | nindent 4 }}
spec:
  groups:
    - name: caramelo.doctor
      rules:
        - alert: CarameloDoctorFails
          # No run has succeeded since the last scheduled time. A CronJob that has never succeeded has no time of success.
          expr: >-
            max by (namespace, cronjob) (kube_cronjob_status_last_schedule_time{{ $cronJob }})
            unless on (namespace, cronjob)
            kube_cronjob_status_last_successful_time{{ $cronJob }} >= kube_cronjob_status_last_schedule_time{{ $cronJob }}
          # With the default schedule, two consecutive runs have failed.
          for: 9m
          labels: {severity: critical}
          annotations:
            summary: The scheduled check of the broker fails
            description: Messages may be lost or stuck. The log of the failed Job names the problem and the repair.
            runbook_url: {{ print .Values.monitoring.runbookURL "#caramelodoctorfails" | quote }}
        - alert: CarameloDoctorUnmonitored
          expr: absent(kube_cronjob_info{{ $cronJob }})
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: Prometheus has no metrics about the scheduled check of the broker
            description: Without kube-state-metrics, a failed check raises no alert.
            runbook_url: {{ print .Values.monitoring.runbookURL "#caramelodoctorunmonitored" | quote }}
{{- end }}
{{- end }}

{{- include "caramelo.values" . }}
{{- /* Never runs by itself: `kubectl create job --from` starts it. */}}
{{- $labels := include "caramelo.labels" (dict "root" . "component" "test") }}
{{- /* The report becomes the log of a second container, where it outlives the run. The pipe also closes if the verifier is killed. */}}
{{- $report := "until [ -p /dev/shm/report ]; do sleep 1; done; exec cat /dev/shm/report" }}
{{- $script := `mkfifo /dev/shm/report
exec 3>/dev/shm/report
exec caramelo-chaos --amqp-url - --yes --json --html /dev/shm/report --seconds "$CHAOS_SECONDS" --rate "$CHAOS_RATE" <<END
$AMQP_URL
END` }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ include "caramelo.fullname" . }}-chaos
  namespace: {{ .Release.Namespace }}
  labels: {{- $labels | nindent 4 }}
spec:
  suspend: true
  schedule: "@yearly"
  jobTemplate:
    spec:
      backoffLimit: 0
      template:
        metadata: {{- include "caramelo.jobPodMetadata" (dict "root" . "component" "test" "annotations" (dict "kubectl.kubernetes.io/default-container" "chaos")) | nindent 10 }}
        spec:
          # It cancels its bookings before it ends.
          terminationGracePeriodSeconds: 120
          {{- include "caramelo.clientPod" (dict "root" . "name" "chaos" "user" "chaos" "script" $script "env" (dict "CHAOS_SECONDS" .Values.chaos.seconds "CHAOS_RATE" .Values.chaos.rate) "memory" "1Gi" "helpers" (dict "report" $report)) | nindent 10 }}

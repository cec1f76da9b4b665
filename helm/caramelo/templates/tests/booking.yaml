{{- include "caramelo.values" . }}
{{- /* A quote passes through booking-intake and pricing, and leaves no sale, refund or mail. */}}
{{- /* Servers and services may still be starting. The login may not register a destination, and early images lack jq. */}}
{{- $script := `retry() {
    tries=0
    until "$@"; do
        [ $((tries += 1)) -lt 20 ]
        sleep 3
    done
}
list() { destinations=$(bookings destination list --json --timeout 10); }
retry list
case $destinations in
    *'"Bogotá"'*) destination=Bogotá ;;
    *) destination=$(printf %s "$destinations" | jq -rs 'first(.[].destinations[].destination)') ;;
esac
if [ -z "$destination" ]; then
    retry bookings report --json --timeout 10
    echo "booking-intake and stats answer. To test pricing too, register a destination and repeat the test."
    exit
fi
retry bookings quote --destination="$destination" --timeout 10` }}
{{- $login := dict "user" "upstream" }}
{{- with .Values.rabbitmq.urlSecret }}
{{- $login = dict "secretEnv" (include "caramelo.testLogins" .) }}
{{- $script = print `export AMQP_URL="${UPSTREAM_URL:-${OPERATOR_URL:?the Secret needs the key upstream or operator}}"` "\n" $script }}
{{- end }}
apiVersion: v1
kind: Pod
metadata:
  name: {{ include "caramelo.fullname" . }}-test
  namespace: {{ .Release.Namespace }}
  labels: {{- include "caramelo.labels" (dict "root" . "component" "test") | list .Values.jobs.podLabels | include "caramelo.withPodLabels" | nindent 4 }}
  annotations:
    {{- with .Values.jobs.podAnnotations }}{{ toYaml . | nindent 4 }}{{ end }}
    helm.sh/hook: test
    # Earlier versions of Helm would delete the pod before `--logs` has read it.
    helm.sh/hook-delete-policy: before-hook-creation{{ if semverCompare ">=4.2.0-0" .Capabilities.HelmVersion.Version }},hook-succeeded{{ end }}
    checkov.io/skip1: CKV_K8S_8=it runs once and ends
    checkov.io/skip2: CKV_K8S_9=likewise
spec:
  {{- include "caramelo.clientPod" (dict "root" . "name" "booking" "user" $login.user "secretEnv" $login.secretEnv "script" $script "env" (dict) "memory" "128Mi") | nindent 2 }}

{{/* The logins of which the test needs one. The argument is the Secret's name. */}}
{{- define "caramelo.testLogins" -}}
- {name: UPSTREAM_URL, valueFrom: {secretKeyRef: {name: {{ . }}, key: upstream, optional: true}}}
- {name: OPERATOR_URL, valueFrom: {secretKeyRef: {name: {{ . }}, key: operator, optional: true}}}
{{- end }}

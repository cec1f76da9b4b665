{{- include "caramelo.values" . }}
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
` }}
{{- /* A booking that needs a flight would take a real seat. A quote also passes through booking-intake and pricing. */}}
{{- $quote := `retry bookings quote --destination="$destination" --timeout 10` }}
{{- $booking := `id=helm-test-$(cat /proc/sys/kernel/random/uuid)
retry bookings request --id "$id" --name "Helm test" --age 30 --email "$EMAIL" --destination="$destination" --timeout 10
bookings cancel "$id" --timeout 60` }}
{{- $byFlights := printf `list_flights() { flights=$(bookings flight list --destination="$destination" --json --timeout 10); }
retry list_flights
case $flights in *'"flight_id"'*)
    %s
    exit
esac
%s` $quote $booking }}
{{- $intake := include "caramelo.service" (dict "root" . "name" "booking-intake") | fromYaml }}
{{- $script = print $script (dig (toString ($intake.env).REQUIRE_FLIGHT) $byFlights (dict "1" $quote "0" $booking)) }}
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
  {{- include "caramelo.clientPod" (dict "root" . "name" "booking" "user" $login.user "secretEnv" $login.secretEnv "script" $script "env" (dict "EMAIL" .Values.testEmail) "memory" "128Mi") | nindent 2 }}

{{/* The logins of which the test needs one. The argument is the Secret's name. */}}
{{- define "caramelo.testLogins" -}}
- {name: UPSTREAM_URL, valueFrom: {secretKeyRef: {name: {{ . }}, key: upstream, optional: true}}}
- {name: OPERATOR_URL, valueFrom: {secretKeyRef: {name: {{ . }}, key: operator, optional: true}}}
{{- end }}

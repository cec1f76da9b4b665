{{/* The number of a service's pods at rest, at the maximum, and at the maximum during a rollout: (dict "root" $ "name" …). */}}
{{- define "caramelo.podCounts" -}}
{{- $service := include "caramelo.service" . | fromYaml }}
{{- /* Without a number, a Deployment has 1 replica, and KEDA scales up to 100. */}}
{{- $rest := dig "replicas" 1 $service | int }}
{{- $maximum := $rest }}
{{- if ne $service.autoscaling.type "none" }}
  {{- $rest = $service.autoscaling.min | default 1 | int }}
  {{- $maximum = include "caramelo.maxReplicas" $service | default 100 | int }}
{{- end }}
{{- /*
maxSurge does not count a terminating pod, which holds its connections while its successor starts. A rollout never
creates more pods than it replaces.
*/}}
{{- $extra := min $maximum (mul 2 (include "caramelo.maxSurge" .root)) }}
{{- dict "rest" $rest "maximum" $maximum "rollout" (add $maximum $extra) | toYaml }}
{{- end }}

{{/* The part of NOTES.txt about the connections that the services need. The manual cuts it out at its first empty line. */}}
{{- define "caramelo.connectionNotes" -}}
{{- $totals := dict "rabbitmq" dict "postgresql" dict }}
{{- range $name, $facts := include "caramelo.services" . | fromYaml }}
  {{- range $state, $pods := include "caramelo.podCounts" (dict "root" $ "name" $name) | fromYaml }}
    {{- range $server, $total := $totals }}
      {{- $_ := set $total $state (add (get $total $state) (mul $pods (get $facts.connections $server))) }}
    {{- end }}
  {{- end }}
{{- end -}}
Connections that the services need (docs/operating/sizing.md):
{{ printf "  %-32s %9s %11s" "" "RabbitMQ" "PostgreSQL" }}
{{ printf "  %-32s %9d %11d" "at rest" $totals.rabbitmq.rest $totals.postgresql.rest }}
{{ printf "  %-32s %9d %11d" "at the maximum" $totals.rabbitmq.maximum $totals.postgresql.maximum }}
{{ printf "  %-32s %9d %11d" "at the maximum, during a rollout" $totals.rabbitmq.rollout $totals.postgresql.rollout }}
Allow the last row, and a reserve of 6 short-lived connections to RabbitMQ. Add the connections of your publishers, of
operators' commands, and of the chart's Jobs and `helm test`.
{{- /* The image's default. A limit that followed the values would restart the server whenever booking-intake is scaled. */}}
{{- $bundledLimit := 100 }}
{{- if and .Values.postgresql.bundled (not .Values.postgresql.urlSecret) (gt $totals.postgresql.rollout $bundledLimit) }}
WARNING: the bundled PostgreSQL allows only {{ $bundledLimit }} connections. Run fewer replicas of booking-intake, or use your own server.
{{- end }}
{{- end }}

{{/* The variables that must be equal in all programs, as a map. Unset values leave the programs' defaults in place. */}}
{{- define "caramelo.airlineEnv" -}}
{{- with .Values.currency }}
CURRENCY: {{ quote . }}
{{- end }}
{{- with .Values.timeZone }}
REPORT_TIME_ZONE: {{ quote . }}
{{- end }}
{{- end }}

{{/* A service's `env` with the variables of the airline's values, as a map: (dict "root" $ "name" "pricing"). */}}
{{- define "caramelo.serviceEnv" -}}
{{- $values := .root.Values }}
{{- $env := (include "caramelo.service" . | fromYaml).env | default dict }}
{{- $airline := include "caramelo.airlineEnv" .root | fromYaml }}
{{- if eq .name "booking-intake" }}
  {{- if not $values.sampleDestinations }}{{ $_ := set $airline "SAMPLE_DESTINATIONS" "0" }}{{ end }}
  {{- with $values.loyaltyPointAmount }}{{ $_ := set $airline "LOYALTY_POINT_AMOUNT" (int64 . | toString) }}{{ end }}
{{- end }}
{{- range $variable, $value := $airline }}
  {{- if and (hasKey $env $variable) (ne (get $env $variable) $value) }}
    {{- fail (printf "env of %s: %s is %v, but the chart's values make it %s. Set the variable to null" $.name $variable (get $env $variable) $value) }}
  {{- end }}
{{- end }}
{{- merge $airline $env (include "caramelo.trialEnv" . | fromYaml) | toYaml }}
{{- end }}

{{/* Not empty in a trial, whose services use the bundled broker and the bundled database. */}}
{{- define "caramelo.isTrial" -}}
{{- if not (or .Values.rabbitmq.urlSecret .Values.postgresql.urlSecret) }}true{{ end }}
{{- end }}

{{/* The defaults that let a trial sell without further set-up, as a map. The argument is that of caramelo.serviceEnv. */}}
{{- define "caramelo.trialEnv" -}}
{{- if include "caramelo.isTrial" .root }}
{{- if eq .name "booking-intake" }}
SAMPLE_DESTINATIONS: "1"
{{- else if and (eq .name "notifier") (not .root.Values.smtp.urlSecret) }}
MAIL_WITHOUT_SERVER: log
{{- end }}
{{- end }}
{{- end }}

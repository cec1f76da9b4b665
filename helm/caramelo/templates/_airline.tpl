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
{{- merge $airline $env | toYaml }}
{{- end }}

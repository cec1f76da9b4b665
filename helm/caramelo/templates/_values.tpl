{{/*
Brings .Values up to today's defaults. Every template includes this first.

`helm upgrade --reuse-values` replaces this chart's values.yaml by that of the chart that was installed first. Its defaultsRevision
says which one that was, and files/defaults.yaml has its defaults. So a value that is new can be told from one that the user
removed with null. .Values.renewed gets the paths of the values whose default has changed, for NOTES.txt.
*/}}
{{- define "caramelo.values" -}}
{{- if not (hasKey .Values "renewed") }}
  {{- $_ := set .Values "renewed" dict }}
  {{- $history := .Files.Get "files/defaults.yaml" | fromYaml }}
  {{- $today := get $history (toString $history.current) }}
  {{- $revision := .Values.defaultsRevision | default "0.3" | toString }}
  {{- if not .Values.defaultsRevision }}
    {{- /* Up to 0.3 there was no revision. Only values of 0.3 have all that it added; their `tolerations: []` is the user's. */}}
    {{- $is03 := and (.Values.chaos).seconds (.Values.chaos).rate ((.Values.networkPolicy).egress).model }}
    {{- include "caramelo.renew" (list .Values (get $history "0.1") (get $history "0.3") $is03 "" .Values.renewed) }}
  {{- end }}
  {{- include "caramelo.renew" (list .Values (get $history $revision | default $today) $today false "" .Values.renewed) }}
  {{- include "caramelo.dropNulls" .Values }}
  {{- /* Templates rely on every section. */}}
  {{- range $name, $default := $today }}
    {{- if not (hasKey $.Values $name) }}{{ $_ := set $.Values $name (deepCopy $default) }}{{ end }}
  {{- end }}
  {{- range values .Values.services | concat (list .Values.defaults) }}{{ include "caramelo.envAsText" (.env | default dict) }}{{ end }}
{{- end }}
{{- end }}

{{/*
Moves a map of values from old defaults to new ones: (list VALUES OLD NEW KEEP PATH RENEWED). It adds what is new. It replaces what
still has its old default, unless KEEP is set. The servers' values are always kept, since their volumes depend on them.
So are the autoscaler's bounds, since a user's choice can't be told from an equal default.
*/}}
{{- define "caramelo.renew" -}}
{{- $values := index . 0 }}{{ $old := index . 1 }}{{ $keep := index . 3 }}{{ $path := index . 4 }}{{ $renewed := index . 5 }}
{{- range $name, $new := index . 2 }}
  {{- $value := get $values $name }}
  {{- $here := print $path $name }}
  {{- if not (hasKey $values $name) }}
    {{- if not (hasKey $old $name) }}{{ $_ := set $values $name (deepCopy $new) }}{{ end }}
  {{- else if and (kindIs "map" $value) (kindIs "map" $new) }}
    {{- $kept := or $keep (has $here (list "rabbitmq" "postgresql" "redis" "defaults.autoscaling")) }}
    {{- include "caramelo.renew" (list $value (get $old $name | default dict) $new $kept (print $here ".") $renewed) }}
  {{- else if and (not $keep) (hasKey $old $name) (eq (toJson $value) (toJson (get $old $name))) (ne (toJson $value) (toJson $new)) }}
    {{- $_ := set $values $name (deepCopy $new) }}
    {{- $_ := set $renewed $here true }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Helm removes a null only together with a default, and --reuse-values has removed that default before. */}}
{{- define "caramelo.dropNulls" -}}
{{- range $name, $value := . }}
  {{- if kindIs "invalid" $value }}{{ $_ := unset $ $name }}
  {{- else if kindIs "map" $value }}{{ include "caramelo.dropNulls" $value }}{{ end }}
{{- end }}
{{- end }}

{{/*
Replaces each value of an `env` with the text that the services expect. Helm reads the numbers of a values file as
floating-point numbers, and would print 1500000 as 1.5e+06. The services' switches are 1 or 0, but OpenTelemetry's switch is
true or false. values.schema.json refuses the values whose meaning is uncertain.
*/}}
{{- define "caramelo.envAsText" -}}
{{- $switches := list "FAST_RETRY" "MAIL_TEST_BOOKINGS" "REQUIRE_FLIGHT" "SAMPLE_DESTINATIONS" }}
{{- range $variable, $value := . }}
  {{- $text := kindIs "string" $value | ternary (toString $value) (toJson $value) }}
  {{- if has $variable $switches }}{{ $text = dig $text $text (dict "true" "1" "false" "0") }}
  {{- else if eq $variable "OTEL_SDK_DISABLED" }}{{ $text = dig $text $text (dict "1" "true" "0" "false") }}{{ end }}
  {{- $_ := set $ $variable $text }}
{{- end }}
{{- end }}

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

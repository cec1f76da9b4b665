{{/*
The number of replicas in a service's manifest, or nothing if it is left to the autoscaler: (dict "root" $ "name" …).

A number is stored in the revision. A rollback to that revision conflicts with an autoscaler that has changed it since.
But if Helm takes the number away while nobody else owns it, Kubernetes resets it to 1. So the present number is written
in two cases only: the upgrade switches autoscaling on, or the autoscaler's minimum would not bring that number back.
*/}}
{{- define "caramelo.replicas" -}}
{{- $service := include "caramelo.service" . | fromYaml }}
{{- $full := printf "%s-%s" (include "caramelo.fullname" .root) .name }}
{{- if eq $service.autoscaling.type "none" }}
  {{- if hasKey $service "replicas" }}{{ $service.replicas }}{{ end }}
{{- else }}
  {{- $present := lookup "apps/v1" "Deployment" .root.Release.Namespace $full }}
  {{- if and $present (not (include "caramelo.keepsReplicas" $present)) }}
    {{- $isScaled := false }}
    {{- /* KEDA scales by a HorizontalPodAutoscaler, too. */}}
    {{- range (lookup "autoscaling/v2" "HorizontalPodAutoscaler" .root.Release.Namespace "").items }}
      {{- if eq .spec.scaleTargetRef.name $full }}{{ $isScaled = true }}{{ end }}
    {{- end }}
    {{- if or (not $isScaled) (gt (int $present.spec.replicas) (int $service.autoscaling.min)) }}
      {{- $present.spec.replicas }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}

{{/*
Not empty if a live Deployment keeps its replicas under a manifest without a number. It does if its last manifest had
none either. With server-side apply, which Helm 3 lacks, it also does once it has been scaled.
*/}}
{{- define "caramelo.keepsReplicas" -}}
{{- $isApplied := false }}
{{- $hasOwner := false }}
{{- range .metadata.managedFields }}
  {{- if eq (get . "subresource") "scale" }}{{ $hasOwner = true }}
  {{- else if and (eq .operation "Apply") (not .subresource) }}{{ $isApplied = true }}{{ end }}
{{- end }}
{{- if or (dig "metadata" "annotations" "caramelo/replicas" "" .) (and $isApplied $hasOwner) }}true{{ end }}
{{- end }}

{{/* The highest number of replicas that a service's settings allow; nothing if they leave it open. */}}
{{- define "caramelo.maxReplicas" -}}
{{- if eq .autoscaling.type "none" }}{{ .replicas }}
{{- else if .autoscaling.max }}{{ max .autoscaling.min .autoscaling.max }}{{ end }}
{{- end }}

{{/* How many new pods of a service a rollout starts at a time. */}}
{{- define "caramelo.maxSurge" -}}1{{- end }}

{{/* Not empty if the values ask KEDA to scale a service by the inbox: (dict "root" $ "name" …). */}}
{{- define "caramelo.wantsInboxScaling" -}}
{{- $autoscaling := (include "caramelo.service" . | fromYaml).autoscaling }}
{{- if and (eq .name "booking-intake") (eq $autoscaling.type "keda") $autoscaling.inbox }}true{{ end }}
{{- end }}

{{/*
Not empty if KEDA scales a service by the inbox. That also requires a network policy that is known to admit KEDA,
because KEDA never scales a service down while one of its triggers is unreadable.
*/}}
{{- define "caramelo.scalesByInbox" -}}
{{- $policy := .root.Values.networkPolicy }}
{{- if or (not $policy.enabled) (not $policy.metricsFrom) $policy.kedaFrom }}{{ include "caramelo.wantsInboxScaling" . }}{{ end }}
{{- end }}

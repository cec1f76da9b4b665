{{- include "caramelo.values" . }}
{{- if and (or .Values.rabbitmq.bundled .Values.postgresql.bundled .Values.redis.bundled) (not .Values.bundledSecret) }}
{{- $name := include "caramelo.bundledSecret" . }}
{{- $kept := (lookup "v1" "Secret" .Release.Namespace $name).data | default dict }}
{{- $rabbitmq := get $kept "rabbitmq-password" | b64dec | default (randAlphaNum 24) }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "caramelo.labels" (dict "root" .) | nindent 4 }}
  # As the volumes, whose servers know these passwords, it outlives the release.
  annotations: {helm.sh/resource-policy: keep}
data:
  rabbitmq-password: {{ $rabbitmq | b64enc }}
  rabbitmq-management: {{ printf "http://caramelo:%s@%s-rabbitmq.%s.svc:15672/%%2F" $rabbitmq (include "caramelo.fullname" .) .Release.Namespace | b64enc }}
  {{- range compact (list "postgresql-password" "redis-password" (and (include "caramelo.hasTrialToken" .) "page-token")) }}
  {{ . }}: {{ get $kept . | b64dec | default (randAlphaNum 24) | b64enc }}
  {{- end }}
{{- end }}

{{- include "caramelo.values" . }}
{{- $management := false }}
{{- range $name, $facts := include "caramelo.services" . | fromYaml }}
{{- $service := include "caramelo.service" (dict "root" $ "name" $name) | fromYaml }}
{{- $full := printf "%s-%s" (include "caramelo.fullname" $) $name }}
{{- $label := dict "root" $ "component" $name }}
{{- if eq $service.autoscaling.type "keda" }}
{{- $management = true }}
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: {{ $full }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "caramelo.labels" $label | nindent 4 }}
spec:
  scaleTargetRef: {name: {{ $full }}}
  minReplicaCount: {{ $service.autoscaling.min }}
  maxReplicaCount: {{ include "caramelo.maxReplicas" $service }}
  advanced:
    horizontalPodAutoscalerConfig:
      {{- /* KEDA refuses an object if its default name for the autoscaler, keda-hpa-NAME, exceeds 63 characters. */}}
      {{- if gt (len $full) 54 }}
      name: {{ $full }}
      {{- end }}
      behavior: {{- include "caramelo.scaling" $ | nindent 8 }}
  triggers:
    {{- range $facts.queues }}
    - type: rabbitmq
      authenticationRef: {name: {{ include "caramelo.fullname" $ }}-management}
      metadata:
        # http, not amqp: amqp counts only ready messages, and would remove pods that hold unacknowledged ones.
        protocol: http
        excludeUnacknowledged: "false"
        queueName: {{ . }}
        mode: QueueLength
        value: {{ $service.autoscaling.messagesPerReplica | int64 | quote }}
    {{- end }}
    {{- if include "caramelo.scalesByInbox" (dict "root" $ "name" $name) }}
    # Every replica reports the whole inbox. KEDA's postgresql scaler is not used: while it can't connect, KEDA
    # evaluates none of the other triggers, and it can't be given caSecret.
    - type: metrics-api
      metadata:
        url: http://{{ $full }}.{{ $.Release.Namespace }}.svc:8080/metrics
        format: prometheus
        valueLocation: caramelo_inbox_ready_subjects
        targetValue: {{ $service.autoscaling.messagesPerReplica | int64 | quote }}
    # Searches wait inside the replicas. These share them equally, so any replica's number is the number per replica.
    - type: metrics-api
      metricType: Value
      metadata:
        url: http://{{ $full }}.{{ $.Release.Namespace }}.svc:8080/metrics
        format: prometheus
        valueLocation: caramelo_read_ahead_queries
        targetValue: {{ $service.autoscaling.messagesPerReplica | int64 | quote }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $full }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "caramelo.labels" $label | nindent 4 }}
spec:
  selector: {{- include "caramelo.selector" $label | nindent 4 }}
  ports: [{name: ops, port: 8080, targetPort: ops}]
    {{- end }}
{{- else if eq $service.autoscaling.type "hpa" }}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: {{ $full }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "caramelo.labels" $label | nindent 4 }}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: {{ $full }}}
  minReplicas: {{ $service.autoscaling.min }}
  maxReplicas: {{ include "caramelo.maxReplicas" $service }}
  behavior: {{- include "caramelo.scaling" $ | nindent 4 }}
  metrics:
    - type: Resource
      resource: {name: cpu, target: {type: Utilization, averageUtilization: {{ $service.autoscaling.cpu }}}}
{{- end }}
{{- end }}
{{- if $management }}
{{- $tls := and .Values.rabbitmq.urlSecret (or .Values.caSecret .Values.clientSecret) }}
---
apiVersion: keda.sh/v1alpha1
kind: TriggerAuthentication
metadata:
  name: {{ include "caramelo.fullname" . }}-management
  namespace: {{ .Release.Namespace }}
  labels: {{- include "caramelo.labels" (dict "root" .) | nindent 4 }}
spec:
  secretTargetRef:
    - parameter: host
      {{- if .Values.rabbitmq.urlSecret }}
      name: {{ .Values.rabbitmq.urlSecret }}
      key: management
      {{- else }}
      name: {{ include "caramelo.bundledSecret" . }}
      key: rabbitmq-management
      {{- end }}
    {{- if $tls }}
    {{- with .Values.caSecret }}
    - {parameter: ca, name: {{ . }}, key: ca.crt}
    {{- end }}
    {{- with .Values.clientSecret }}
    - {parameter: cert, name: {{ . }}, key: tls.crt}
    - {parameter: key, name: {{ . }}, key: tls.key}
    {{- end }}
  # KEDA uses the authority and the certificate only with `tls: enable`, and takes that from here, not from a trigger.
  configMapTargetRef:
    - {parameter: tls, name: {{ include "caramelo.fullname" . }}-management, key: tls}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "caramelo.fullname" . }}-management
  namespace: {{ .Release.Namespace }}
  labels: {{- include "caramelo.labels" (dict "root" .) | nindent 4 }}
data:
  tls: enable
  {{- end }}
{{- end }}

{{- define "caramelo.scaling" -}}
# Up at once, down one by one: a new pod costs little, and each that goes gives back what it had taken ahead.
scaleUp:
  stabilizationWindowSeconds: 0
  policies: [{type: Percent, value: 100, periodSeconds: 15}]
scaleDown:
  stabilizationWindowSeconds: 300
  policies: [{type: Pods, value: 1, periodSeconds: 60}]
{{- end }}

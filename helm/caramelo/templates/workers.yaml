{{- include "caramelo.values" . }}
{{- /* Every service: its Deployment, its identity, and how far it may be disturbed. */}}
{{- range $name, $facts := include "caramelo.services" . | fromYaml }}
{{- $service := include "caramelo.service" (dict "root" $ "name" $name) | fromYaml }}
{{- $full := printf "%s-%s" (include "caramelo.fullname" $) $name }}
{{- $label := dict "root" $ "component" $name }}
{{- $tunnel := and $.Values.redis.tls.host (has "redis" $facts.servers) }}
{{- $replicas := include "caramelo.replicas" (dict "root" $ "name" $name) }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $full }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "caramelo.labels" $label | nindent 4 }}
  {{- if and (not $replicas) (ne $service.autoscaling.type "none") }}
  # Tells the next upgrade that this manifest has no number of replicas.
  annotations: {caramelo/replicas: autoscaler}
  {{- end }}
spec:
  {{- with $replicas }}
  replicas: {{ . }}
  {{- end }}
  revisionHistoryLimit: 3
  minReadySeconds: 5
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxUnavailable: 0, maxSurge: {{ include "caramelo.maxSurge" $ }}}
  selector:
    matchLabels: {{- include "caramelo.selector" $label | nindent 6 }}
  template:
    metadata:
      labels: {{- include "caramelo.servicePodLabels" $label | list $service.podLabels | include "caramelo.withPodLabels" | nindent 8 }}
      {{- if or $service.podAnnotations $tunnel }}
      annotations:
        {{- if $tunnel }}
        kubectl.kubernetes.io/default-container: {{ $name }}
        caramelo/stunnel: {{ include "caramelo.stunnel" $ | sha256sum | trunc 16 | quote }}
        {{- end }}
        {{- with $service.podAnnotations }}{{ toYaml . | nindent 8 }}{{ end }}
      {{- end }}
    spec:
      serviceAccountName: {{ $full }}
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: {{ toJson $service.terminationGracePeriodSeconds }}
      securityContext: {{- include "caramelo.podSecurity" 10001 | nindent 8 }}
      {{- with $.Values.imagePullSecrets }}
      imagePullSecrets:
        {{- range . }}
        - name: {{ . }}
        {{- end }}
      {{- end }}
      {{- if or $tunnel $service.initContainers }}
      initContainers:
      {{- end }}
      {{- if $tunnel }}
        # A sidecar: it starts before stats and ends after it, so that the drain still reaches Redis.
        - name: stunnel
          image: {{ required "redis.tls.image: an image with stunnel is needed with redis.tls.host" $.Values.redis.tls.image }}
          restartPolicy: Always
          command: [stunnel, /etc/stunnel/caramelo/stunnel.conf]
          startupProbe:
            exec: {command: [sh, -c, 'while read -r _ local _; do [ "$local" = 0100007F:18EB ] && exit 0; done < /proc/net/tcp; exit 1']}
            periodSeconds: 1
            failureThreshold: 30
          resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {memory: 64Mi}}
          securityContext: {{- include "caramelo.containerSecurity" $ | nindent 12 }}
          volumeMounts:
            - {name: stunnel, mountPath: /etc/stunnel/caramelo, readOnly: true}
            {{- if $.Values.caSecret }}
            - {name: ca, mountPath: /etc/caramelo, readOnly: true}
            {{- end }}
      {{- end }}
      {{- range $service.initContainers }}
        - {{- toYaml . | nindent 10 }}
          {{- if not (hasKey . "image") }}
          image: {{ include "caramelo.image" $ }}
          {{- end }}
          {{- if not (hasKey . "securityContext") }}
          securityContext: {{- include "caramelo.containerSecurity" $ | nindent 12 }}
          {{- end }}
      {{- end }}
      containers:
        - name: {{ $name }}
          image: {{ include "caramelo.image" $ }}
          imagePullPolicy: {{ $.Values.image.pullPolicy }}
          {{- if ($service.env).HTTP_HOST }}
          args: [{{ $name }}]
          {{- else }}
          # Only a pod with an IPv6 address listens at `::`.
          args: [sh, -c, 'case $POD_IPS in *:*) export HTTP_HOST=::;; esac; exec {{ $name }}']
          {{- end }}
          env:
            - {name: POD_IPS, valueFrom: {fieldRef: {fieldPath: status.podIPs}}}
            {{- $env := include "caramelo.serviceEnv" (dict "root" $ "name" $name) | fromYaml }}
            {{- $env = merge $env (dict "HTTP_HOST" "0.0.0.0" "HTTP_PORT" "8080") }}
            {{- $env = merge $env (include "caramelo.tlsEnv" $ | fromYaml) }}
            {{- if eq $.Values.rabbitmq.topology "check" }}{{ $env = merge $env (dict "AMQP_TOPOLOGY" "check") }}{{ end }}
            {{- if $.Values.tracing.endpoint }}
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            {{- $env = merge $env (include "caramelo.tracingEnv" $ | fromYaml) }}
            {{- end }}
            {{- range $variable, $value := $env }}
            - {name: {{ quote $variable }}, value: {{ $value | quote }}}
            {{- end }}
            {{- include "caramelo.amqpEnv" (dict "root" $ "user" $name) | nindent 12 }}
            {{- $pages := include "caramelo.pages" $ | fromYaml }}
            {{- with get $pages $name }}
            {{- with .tokenSecret }}
            {{- include "caramelo.secretEnv" (list "HTTP_ADMIN_TOKEN" . "token") | nindent 12 }}
            {{- end }}
            {{- if and (eq $name "stats") (include "caramelo.hasTrialToken" $) }}
            {{- include "caramelo.secretEnv" (list "HTTP_ADMIN_TOKEN" (include "caramelo.bundledSecret" $) "page-token") | nindent 12 }}
            {{- end }}
            {{- with .trustedProxies }}
            - {name: HTTP_TRUSTED_PROXIES, value: {{ join "," . | quote }}}
            {{- end }}
            {{- range $other, $page := omit $pages $name }}
            {{- if $page.ingress.enabled }}
            - name: {{ $page.link }}
              value: http{{ if $page.ingress.tlsSecret }}s{{ end }}://{{ $page.ingress.host }}/
            {{- end }}
            {{- end }}
            {{- end }}
            {{- if eq $name "assistant" }}
            {{- with $.Values.assistant.model }}
            {{- if .url }}
            - {name: LLM_URL, value: {{ .url | quote }}}
            - {name: LLM_MODEL, value: {{ required "assistant.model.name: is needed with url" .name | quote }}}
            {{- with .keySecret }}
            {{- include "caramelo.secretEnv" (list "LLM_API_KEY" . "key") | nindent 12 }}
            {{- end }}
            {{- end }}
            {{- end }}
            {{- end }}
            {{- range $facts.servers }}
            {{- with include "caramelo.serverEnv" (dict "root" $ "server" .) }}{{ . | nindent 12 }}{{ end }}
            {{- end }}
          ports:
            - {name: ops, containerPort: 8080}
          startupProbe:
            httpGet: {path: /livez, port: ops}
            periodSeconds: 1
            failureThreshold: 60
          # A service that gets nothing although messages wait, or whose handler hangs, ends by itself.
          livenessProbe:
            httpGet: {path: /livez, port: ops}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # Not ready means: waits for a server. Nothing is routed by it, but a rolling update stops there.
          readinessProbe:
            httpGet: {path: /readyz, port: ops}
            periodSeconds: 5
            timeoutSeconds: 5
          resources: {{- toYaml $service.resources | nindent 12 }}
          securityContext: {{- include "caramelo.containerSecurity" $ | nindent 12 }}
          {{- $token := and (has "smtp" $facts.servers) $.Values.smtp.tokenSecret }}
          {{- if or $.Values.caSecret $.Values.clientSecret $token $service.extraVolumeMounts }}
          volumeMounts: {{- include "caramelo.tlsMounts" $ | nindent 12 }}
            {{- if $token }}
            - {name: smtp-token, mountPath: /etc/caramelo-smtp, readOnly: true}
            {{- end }}
            {{- with $service.extraVolumeMounts }}{{ toYaml . | nindent 12 }}{{ end }}
          {{- end }}
      {{- if or $.Values.caSecret $.Values.clientSecret $tunnel $token $service.extraVolumes }}
      volumes:
        {{- with $token }}
        - {name: smtp-token, secret: {secretName: {{ . }}, items: [{key: token, path: token}]}}
        {{- end }}
        {{- with include "caramelo.tlsVolumes" $ }}{{ . | nindent 8 }}{{ end }}
        {{- if $tunnel }}
        - {name: stunnel, configMap: {name: {{ include "caramelo.fullname" $ }}-stunnel}}
        {{- end }}
        {{- with $service.extraVolumes }}{{ toYaml . | nindent 8 }}{{ end }}
      {{- end }}
      {{- with $service.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- else }}
      topologySpreadConstraints:
        {{- range list "topology.kubernetes.io/zone" "kubernetes.io/hostname" }}
        - topologyKey: {{ . }}
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          matchLabelKeys: [pod-template-hash]
          labelSelector:
            matchLabels: {{- include "caramelo.selector" $label | nindent 14 }}
        {{- end }}
      {{- end }}
      {{- with $service.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with $service.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with $service.priorityClassName }}
      priorityClassName: {{ . }}
      {{- end }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $full }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "caramelo.labels" $label | nindent 4 }}
automountServiceAccountToken: false
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $full }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "caramelo.labels" $label | nindent 4 }}
spec:
  maxUnavailable: 1
  # While a server is unavailable no pod is ready, and unready pods would block draining a node.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {{- include "caramelo.selector" $label | nindent 6 }}
{{- end }}

{{- include "caramelo.values" . }}
{{- /* One node each of RabbitMQ, PostgreSQL and Redis, for trying out: no replicas, no backups. */}}
{{- $full := include "caramelo.fullname" . }}
{{- $secret := include "caramelo.bundledSecret" . }}
{{- $mount := dict "rabbitmq" "/var/lib/rabbitmq" "postgresql" "/data" "redis" "/data" }}
{{- /* A folder of its own for PostgreSQL: the volume's has a lost+found. */}}
{{- $folder := merge (dict "postgresql" "/data/postgresql") $mount }}
{{- range $server, $ports := dict "rabbitmq" (dict "amqp" 5672 "management" 15672 "metrics" 15692) "postgresql" (dict "postgresql" 5432) "redis" (dict "redis" 6379) }}
{{- $values := get $.Values $server }}
{{- $label := dict "root" $ "component" $server }}
{{- if $values.bundled }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $full }}-{{ $server }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "caramelo.labels" $label | nindent 4 }}
spec:
  selector: {{- include "caramelo.selector" $label | nindent 4 }}
  ports:
    {{- range $port, $number := $ports }}
    - {name: {{ $port }}, port: {{ $number }}, targetPort: {{ $port }}}
    {{- end }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $full }}-{{ $server }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "caramelo.labels" $label | nindent 4 }}
automountServiceAccountToken: false
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $full }}-{{ $server }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "caramelo.labels" $label | nindent 4 }}
  annotations:
    checkov.io/skip1: CKV_K8S_40=the official image's user, to whom its files belong
spec:
  serviceName: {{ $full }}-{{ $server }}
  replicas: 1
  {{- /* This can't be changed later. So it is left out for older StatefulSets, and where Helm can't look (`helm template`). */}}
  {{- $present := lookup "apps/v1" "StatefulSet" $.Release.Namespace (printf "%s-%s" $full $server) }}
  {{- if and (lookup "apps/v1" "StatefulSet" $.Release.Namespace "") (eq (dig "spec" "podManagementPolicy" "Parallel" $present) "Parallel") }}
  # Otherwise a pod that doesn't start is never replaced, not even by a rollback.
  podManagementPolicy: Parallel
  {{- end }}
  selector:
    matchLabels: {{- include "caramelo.selector" $label | nindent 6 }}
  template:
    metadata:
      labels: {{- include "caramelo.serverPodLabels" $label | nindent 8 }}
      annotations:
        kubectl.kubernetes.io/default-container: {{ $server }}
        {{- if eq $server "rabbitmq" }}
        caramelo/policies: {{ $.Files.Get "files/policies.json" | sha256sum | trunc 16 | quote }}
        {{- end }}
    spec:
      serviceAccountName: {{ $full }}-{{ $server }}
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      # 999 is the user of all three official images.
      securityContext: {{- include "caramelo.podSecurity" 999 | nindent 8 }}
      {{- with $.Values.imagePullSecrets }}
      imagePullSecrets:
        {{- range . }}
        - name: {{ . }}
        {{- end }}
      {{- end }}
      {{- if eq $server "rabbitmq" }}
      # Erlang looks up the node's own name by IPv4, and doesn't start in a pod that has an IPv6 address only.
      hostAliases: [{ip: 127.0.0.1, hostnames: [{{ $full }}-rabbitmq-0]}]
      {{- end }}
      initContainers:
        # Another version's volume is left alone. `kubectl describe pod` shows why the pod doesn't start, and what to do.
        - name: check-volume
          image: {{ $values.image }}
          imagePullPolicy: IfNotPresent
          command: [sh, /caramelo/check-volume.sh, {{ $server }}, {{ get $folder $server }}, {{ $server }}.image]
          terminationMessagePolicy: FallbackToLogsOnError
          resources: {{- toYaml $values.resources | nindent 12 }}
          securityContext: {{- include "caramelo.containerSecurity" $ | nindent 12 }}
          volumeMounts:
            - {name: data, mountPath: {{ get $mount $server }}, readOnly: true}
            - {name: check, mountPath: /caramelo, readOnly: true}
      containers:
        - name: {{ $server }}
          image: {{ $values.image }}
          imagePullPolicy: IfNotPresent
          {{- if eq $server "rabbitmq" }}
          args:
            - sh
            - -c
            # AMQP listens on IPv4 and IPv6 by itself; the management API and the metrics listen on IPv4 only.
            - |
              case $POD_IPS in *:*)
                RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS="$RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS
                  -rabbitmq_management tcp_config [{ip,\"::\"},{port,{{ $ports.management }}}]
                  -rabbitmq_prometheus tcp_config [{ip,\"::\"},{port,{{ $ports.metrics }}}]"
              esac
              exec rabbitmq-server
          {{- else if eq $server "redis" }}
          args:
            - sh
            - -c
            # Where no room is left, it refuses writes. Without a limit it would be killed, again and again.
            - >-
              exec redis-server --appendonly yes --appendfsync always --maxmemory-policy noeviction
              --maxmemory "$$((MEMORY / 10 * 7))" --dir /data --requirepass "$REDISCLI_AUTH"
          {{- end }}
          env:
            {{- if eq $server "rabbitmq" }}
            - {name: POD_IPS, valueFrom: {fieldRef: {fieldPath: status.podIPs}}}
            # By default the threads of rabbitmqctl spin while they wait, which makes it slow on a busy node.
            - {name: RABBITMQ_CTL_ERL_ARGS, value: "+S 1:1 +sbwt none +sbwtdcpu none +sbwtdio none"}
            - {name: RABBITMQ_DEFAULT_USER, value: caramelo}
            {{- include "caramelo.secretEnv" (list "RABBITMQ_DEFAULT_PASS" $secret "rabbitmq-password") | nindent 12 }}
            # By itself the broker would count on the memory of the whole node, and be killed before it raises an alarm.
            - {name: MEMORY, valueFrom: {resourceFieldRef: {resource: limits.memory}}}
            # RabbitMQ 4 drops a message after 20 deliveries by default.
            - name: RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS
              value: >-
                -rabbit total_memory_available_override_value $(MEMORY)
                -rabbit disk_free_limit {{ include "caramelo.diskFreeLimit" $values.storage }}
                -rabbit default_policies [{operator,[{<<"delivery">>,[{<<"delivery_limit">>,1000000}]}]}]
            {{- else if eq $server "postgresql" }}
            - {name: POSTGRES_USER, value: bookings}
            - {name: POSTGRES_DB, value: bookings}
            - {name: PGDATA, value: {{ $folder.postgresql }}}
            {{- include "caramelo.secretEnv" (list "POSTGRES_PASSWORD" $secret "postgresql-password") | nindent 12 }}
            {{- else }}
            - {name: MEMORY, valueFrom: {resourceFieldRef: {resource: limits.memory}}}
            {{- include "caramelo.secretEnv" (list "REDISCLI_AUTH" $secret "redis-password") | nindent 12 }}
            {{- end }}
          ports:
            {{- range $port, $number := $ports }}
            - {name: {{ $port }}, containerPort: {{ $number }}}
            {{- end }}
          {{- $check := dict "rabbitmq" "tcpSocket: {port: amqp}" "postgresql" "exec: {command: [pg_isready, -q, -U, bookings, -h, 127.0.0.1]}" "redis" "exec: {command: [redis-cli, -e, ping]}" }}
          startupProbe:
            {{- if eq $server "rabbitmq" }}
            # Imports the policies once the broker listens. A broker that imports definitions at boot creates no default user.
            exec:
              command: [bash, -c, ': </dev/tcp/127.0.0.1/{{ $ports.amqp }} && rabbitmqctl -q import_definitions /caramelo/policies.json']
            timeoutSeconds: 120
            {{- else }}
            {{ get $check $server }}
            timeoutSeconds: 5
            {{- end }}
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            {{ get $check $server }}
            periodSeconds: 20
            timeoutSeconds: 10
            failureThreshold: 6
          readinessProbe:
            {{ get $check $server }}
            periodSeconds: 5
            timeoutSeconds: 5
          resources: {{- toYaml $values.resources | nindent 12 }}
          securityContext: {{- include "caramelo.containerSecurity" $ | nindent 12 }}
          volumeMounts:
            - {name: data, mountPath: {{ get $mount $server }}}
            {{- if eq $server "rabbitmq" }}
            - {name: scratch, mountPath: /var/log/rabbitmq, subPath: log}
            - {name: check, mountPath: /caramelo, readOnly: true}
            {{- else if eq $server "postgresql" }}
            - {name: scratch, mountPath: /var/run/postgresql, subPath: run}
            {{- end }}
            - {name: scratch, mountPath: /tmp, subPath: tmp}
      volumes:
        - {name: scratch, emptyDir: {sizeLimit: 256Mi}}
        - {name: check, configMap: {name: {{ $full }}-check-volume}}
  volumeClaimTemplates:
    - metadata:
        name: data
        labels: {{- include "caramelo.selector" $label | nindent 10 }}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $values.storageClassName }}
        storageClassName: {{ . }}
        {{- end }}
        resources: {requests: {storage: {{ toJson $values.storage }}}}
{{- end }}
{{- end }}
{{- if or .Values.rabbitmq.bundled .Values.postgresql.bundled .Values.redis.bundled }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $full }}-check-volume
  namespace: {{ .Release.Namespace }}
  labels: {{- include "caramelo.labels" (dict "root" .) | nindent 4 }}
data:
  check-volume.sh: |
    {{- .Files.Get "files/check-volume.sh" | trim | nindent 4 }}
  policies.json: |
    {{- .Files.Get "files/policies.json" | trim | nindent 4 }}
{{- end }}

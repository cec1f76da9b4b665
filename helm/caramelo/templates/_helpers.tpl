{{/* The names' beginning: the release's, with the chart's unless that is in it. */}}
{{- define "caramelo.fullname" -}}
{{- if contains .Chart.Name .Release.Name }}{{ .Release.Name | trunc 40 | trimSuffix "-" }}
{{- else }}{{ printf "%s-%s" .Release.Name .Chart.Name | trunc 40 | trimSuffix "-" }}{{ end }}
{{- end }}

{{/* Labels that select: (dict "root" $ "component" "pricing"), without a component all of the release. */}}
{{- define "caramelo.selector" -}}
app.kubernetes.io/name: {{ .root.Chart.Name }}
app.kubernetes.io/instance: {{ .root.Release.Name }}
{{- with .component }}
app.kubernetes.io/component: {{ . }}
{{- end }}
{{- end }}

{{/* A version as a valid label value. Flux appends +DIGEST to the chart's version. */}}
{{- define "caramelo.versionLabel" -}}
{{ regexReplaceAll "[^A-Za-z0-9.-]" . "_" | trunc 63 | trimAll "._-" | quote }}
{{- end }}

{{/* Labels of an object; the argument is that of caramelo.selector. */}}
{{- define "caramelo.labels" -}}
helm.sh/chart: {{ include "caramelo.versionLabel" (print .root.Chart.Name "-" .root.Chart.Version) }}
{{ include "caramelo.servicePodLabels" . }}
{{- end }}

{{/* A changed label restarts a pod. So services lack the chart's version, and bundled servers also Caramelo's. */}}
{{- define "caramelo.servicePodLabels" -}}
app.kubernetes.io/version: {{ include "caramelo.versionLabel" .root.Chart.AppVersion }}
{{ include "caramelo.serverPodLabels" . }}
{{- end }}
{{- define "caramelo.serverPodLabels" -}}
app.kubernetes.io/managed-by: {{ .root.Release.Service }}
app.kubernetes.io/part-of: caramelo
{{ include "caramelo.selector" . }}
{{- end }}

{{/* The chart's labels of a pod, followed by the user's: (list POD_LABELS TEXT). Selectors depend on the chart's labels. */}}
{{- define "caramelo.withPodLabels" -}}
{{- $own := last . }}
{{- $own }}
{{- range $name, $value := first . }}
{{- if hasKey (fromYaml $own) $name }}{{ fail (printf "podLabels: the chart sets the label %s" $name) }}{{ end }}
{{ $name | quote }}: {{ $value | quote }}
{{- end }}
{{- end }}

{{- define "caramelo.image" -}}
{{- if .Values.image.digest }}{{ .Values.image.repository }}@{{ .Values.image.digest }}
{{- else }}{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}{{ end }}
{{- end }}

{{/* The settings of a service: those of all, then its own. */}}
{{- define "caramelo.service" -}}
{{- mergeOverwrite (deepCopy .root.Values.defaults) (deepCopy (get .root.Values.services .name)) | toYaml }}
{{- end }}

{{/* What Pod Security calls restricted, for every pod and every container. */}}
{{- define "caramelo.podSecurity" -}}
runAsNonRoot: true
runAsUser: {{ . }}
runAsGroup: {{ . }}
fsGroup: {{ . }}
# A volume that has the group already is left alone: Erlang refuses a cookie whose mode has changed.
fsGroupChangePolicy: OnRootMismatch
seccompProfile: {type: RuntimeDefault}
{{- end }}
{{- define "caramelo.containerSecurity" -}}
allowPrivilegeEscalation: false
readOnlyRootFilesystem: true
capabilities: {drop: [ALL]}
{{- end }}

{{/* The Secret with the bundled servers' passwords. */}}
{{- define "caramelo.bundledSecret" -}}
{{ .Values.bundledSecret | default (printf "%s-bundled" (include "caramelo.fullname" .)) }}
{{- end }}

{{/* Not empty if that Secret has a token for the pages of stats. An upgrade only keeps a token, and never opens a closed page. */}}
{{- define "caramelo.hasTrialToken" -}}
{{- $env := (include "caramelo.service" (dict "root" . "name" "stats") | fromYaml).env | default dict }}
{{- $hasOwnLogin := or .Values.figuresPage.tokenSecret (hasKey $env "HTTP_ADMIN_TOKEN") (hasKey $env "HTTP_USER_HEADER") }}
{{- if and .Values.rabbitmq.bundled .Values.postgresql.bundled (not .Values.bundledSecret) (not $hasOwnLogin) }}
{{- $kept := (lookup "v1" "Secret" .Release.Namespace (include "caramelo.bundledSecret" .)).data | default dict }}
{{- if or .Release.IsInstall (hasKey $kept "page-token") }}true{{ end }}
{{- end }}
{{- end }}

{{/* The free bytes at which the broker blocks publishers, for a volume such as 4Gi: 1 GB, or half of a small volume. */}}
{{- define "caramelo.diskFreeLimit" -}}
{{- $unit := regexFind "[kKMGTP]i?$" (toString .) }}
{{- $factor := get (dict "" 1 "K" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "P" 1e15) (trimSuffix "i" $unit | upper) }}
{{- mulf (toString . | trimSuffix $unit) $factor 0.5 | minf 1e9 | int64 }}
{{- end }}

{{/* Where a container finds the files of TLS: for its volumeMounts. */}}
{{- define "caramelo.tlsMounts" -}}
{{- if .Values.caSecret }}
- {name: ca, mountPath: /etc/caramelo, readOnly: true}
{{- end }}
{{- if .Values.clientSecret }}
- {name: certificate, mountPath: /etc/caramelo-certificate, readOnly: true}
{{- end }}
{{- end }}

{{/* The volumes of these. PostgreSQL's library wants a key that others can't read. */}}
{{- define "caramelo.tlsVolumes" -}}
{{- with .Values.caSecret }}
- {name: ca, secret: {secretName: {{ . }}, items: [{key: ca.crt, path: ca.crt}]}}
{{- end }}
{{- with .Values.clientSecret }}
- {name: certificate, secret: {secretName: {{ . }}, defaultMode: 0440}}
{{- end }}
{{- end }}

{{/* The variables that name these files, as a map. */}}
{{- define "caramelo.tlsEnv" -}}
{{- if .Values.caSecret }}
TLS_CA_FILE: /etc/caramelo/ca.crt
{{- end }}
{{- if .Values.clientSecret }}
TLS_CERT_FILE: /etc/caramelo-certificate/tls.crt
TLS_KEY_FILE: /etc/caramelo-certificate/tls.key
{{- end }}
{{- end }}

{{/* What traces need, where there is a collector; Kubernetes fills in POD_NAME. */}}
{{- define "caramelo.tracingEnv" -}}
OTEL_EXPORTER_OTLP_ENDPOINT: {{ .Values.tracing.endpoint | quote }}
OTEL_TRACES_SAMPLER: parentbased_traceidratio
OTEL_TRACES_SAMPLER_ARG: {{ .Values.tracing.ratio | quote }}
OTEL_RESOURCE_ATTRIBUTES: k8s.pod.name=$(POD_NAME),k8s.namespace.name={{ .Release.Namespace }}
{{- end }}

{{/* A variable from a Secret: (list "NAME" "secret" "key"). */}}
{{- define "caramelo.secretEnv" -}}
- name: {{ index . 0 }}
  valueFrom: {secretKeyRef: {name: {{ index . 1 }}, key: {{ index . 2 }}}}
{{- end }}

{{/* The facts of the services that are installed (files/services.yaml). */}}
{{- define "caramelo.services" -}}
{{- $all := .Files.Get "files/services.yaml" | fromYaml }}
{{- range $name, $facts := $all }}
{{- if $facts.optional }}
{{- if not (index $.Values $name).enabled }}{{ $all = omit $all $name }}{{ end }}
{{- end }}
{{- end }}
{{- toYaml $all }}
{{- end }}

{{/* The services with a page for people: their values, and the variable by which the other page links to it. */}}
{{- define "caramelo.pages" -}}
{{- range $component, $facts := dict "dead-letter" (list "deadLetter" "LETTERS_PAGE_URL") "stats" (list "figures" "FIGURES_PAGE_URL") }}
{{- $key := first $facts }}
{{- $page := get $.Values (printf "%sPage" $key) }}
{{ $component }}:
  key: {{ $key }}
  link: {{ last $facts }}
  tokenSecret: {{ $page.tokenSecret | quote }}
  trustedProxies: {{ $page.trustedProxies | toJson }}
  ingress: {{ get $.Values (printf "%sIngress" $key) | toJson }}
{{- end }}
{{- end }}

{{/* AMQP_URL for the user (dict "root" $ "user" "pricing"). */}}
{{- define "caramelo.amqpEnv" -}}
{{- $rabbitmq := .root.Values.rabbitmq }}
{{- if $rabbitmq.urlSecret }}
{{- include "caramelo.secretEnv" (list "AMQP_URL" $rabbitmq.urlSecret .user) }}
{{- else if $rabbitmq.bundled }}
{{- include "caramelo.secretEnv" (list "RABBITMQ_PASSWORD" (include "caramelo.bundledSecret" .root) "rabbitmq-password") }}
- name: AMQP_URL
  value: amqp://caramelo:$(RABBITMQ_PASSWORD)@{{ include "caramelo.fullname" .root }}-rabbitmq:5672/
{{- else }}
{{- fail "rabbitmq.urlSecret: the Secret with your broker's AMQP URLs is needed, since rabbitmq.bundled is false" }}
{{- end }}
{{- end }}

{{/* The address of a server that a service needs: (dict "root" $ "server" "redis"). */}}
{{- define "caramelo.serverEnv" -}}
{{- $full := include "caramelo.fullname" .root }}
{{- $bundled := include "caramelo.bundledSecret" .root }}
{{- $values := get .root.Values .server }}
{{- if eq .server "postgresql" }}
{{- if $values.urlSecret }}
{{- include "caramelo.secretEnv" (list "DATABASE_URL" $values.urlSecret "url") }}
{{- else if $values.bundled }}
{{- include "caramelo.secretEnv" (list "POSTGRESQL_PASSWORD" $bundled "postgresql-password") }}
- name: DATABASE_URL
  # It has no TLS; with caSecret the default is verify-full.
  value: postgres://bookings:$(POSTGRESQL_PASSWORD)@{{ $full }}-postgresql:5432/bookings?sslmode=disable
{{- else }}
{{- fail "postgresql.urlSecret: the Secret with DATABASE_URL is needed, since postgresql.bundled is false" }}
{{- end }}
{{- else if eq .server "redis" }}
{{- if $values.urlSecret }}
{{- include "caramelo.secretEnv" (list "REDIS_URL" $values.urlSecret "url") }}
{{- else if $values.bundled }}
{{- include "caramelo.secretEnv" (list "REDIS_PASSWORD" $bundled "redis-password") }}
- name: REDIS_URL
  value: redis://:$(REDIS_PASSWORD)@{{ $full }}-redis:6379/0
{{- else }}
{{- fail "redis.urlSecret: the Secret with REDIS_URL is needed, since redis.bundled is false" }}
{{- end }}
{{- else if $values.urlSecret }}
{{- include "caramelo.secretEnv" (list "SMTP_URL" $values.urlSecret "url") }}
- name: MAIL_FROM
  value: {{ required "smtp.from: the sender's address is needed with smtp.urlSecret" $values.from | quote }}
{{- if $values.tokenSecret }}
- {name: SMTP_TOKEN_FILE, value: /etc/caramelo-smtp/token}
{{- end }}
{{- end }}
{{- end }}

{{/* The labels and annotations of a Job's pod; the argument is that of caramelo.selector, with optional "annotations". */}}
{{- define "caramelo.jobPodMetadata" -}}
labels: {{- include "caramelo.labels" . | list .root.Values.jobs.podLabels | include "caramelo.withPodLabels" | nindent 2 }}
{{- with merge (.annotations | default dict) (.root.Values.jobs.podAnnotations | default dict) }}
annotations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{/*
A script that runs a command up to six times, while it can't reach the broker: (list COMMAND STATUS_IF_UNREACHABLE).
Network plugins may admit a new pod only after a few seconds, so a retry in another pod would not help.
*/}}
{{- define "caramelo.untilReachable" -}}
for delay in 0 2 4 8 8 8; do
    sleep $delay
    {{ first . }} && exit || status=$?
    [ $status = {{ last . }} ] || break
done
exit $status
{{- end }}

{{/*
A pod that runs a script as a client of the broker:
(dict "root" $ "name" … "user" … "script" … "env" (dict) "memory" "1Gi")
"user" is optional. The optional "secretEnv" has further variables, as the text of a YAML list. The optional "helpers" maps
the names of further containers to their scripts.
*/}}
{{- define "caramelo.clientPod" -}}
restartPolicy: Never
automountServiceAccountToken: false
enableServiceLinks: false
securityContext: {{- include "caramelo.podSecurity" 10001 | nindent 2 }}
{{- with .root.Values.imagePullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ . }}
  {{- end }}
{{- end }}
{{- with .root.Values.jobs.nodeSelector }}
nodeSelector: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .root.Values.jobs.tolerations }}
tolerations: {{- toYaml . | nindent 2 }}
{{- end }}
containers:
  - name: {{ .name }}
    image: {{ include "caramelo.image" .root }}
    imagePullPolicy: {{ .root.Values.image.pullPolicy }}
    command: [sh, -ec, {{ .script | toJson }}]
    env:
      {{- if .user }}{{ include "caramelo.amqpEnv" . | nindent 6 }}{{ end }}
      {{- with .secretEnv }}{{ . | nindent 6 }}{{ end }}
      {{- range $variable, $value := merge .env (include "caramelo.tlsEnv" .root | fromYaml) (include "caramelo.airlineEnv" .root | fromYaml) }}
      - {name: {{ $variable }}, value: {{ $value | quote }}}
      {{- end }}
    resources: {requests: {cpu: 10m, memory: 32Mi}, limits: {memory: {{ .memory }}}}
    securityContext: {{- include "caramelo.containerSecurity" .root | nindent 6 }}
    {{- if or .root.Values.caSecret .root.Values.clientSecret }}
    volumeMounts: {{- include "caramelo.tlsMounts" .root | nindent 6 }}
    {{- end }}
  {{- range $name, $script := .helpers }}
  - name: {{ $name }}
    image: {{ include "caramelo.image" $.root }}
    imagePullPolicy: {{ $.root.Values.image.pullPolicy }}
    command: [sh, -ec, {{ $script | toJson }}]
    resources: {requests: {cpu: 1m, memory: 8Mi}, limits: {memory: 32Mi}}
    securityContext: {{- include "caramelo.containerSecurity" $.root | nindent 6 }}
  {{- end }}
{{- with include "caramelo.tlsVolumes" .root }}
volumes: {{- . | nindent 2 }}
{{- end }}
{{- end }}

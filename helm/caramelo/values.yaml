# These defaults are for trying Caramelo: all servers run in the cluster. For production, follow
# docs/operating/production.md.
# Unknown names are refused, so that a typo can't silently leave a default in place.

# Don't set this. It tells a later chart which defaults `helm upgrade --reuse-values` has kept.
defaultsRevision: 7

# The airline's currency and time zone, for all services and Jobs (docs/operating/currency.md). Choose both before the
# first start: the database keeps its first currency.
# An ISO 4217 code with two decimals, such as EUR. Empty: COP.
currency: ""
# An IANA name, such as Europe/Madrid. Empty: REPORT_TIME_ZONE under `env`, or else America/Bogota with COP. With
# another currency, a local time is then refused unless its place has a zone.
timeZone: ""
# Whether a trial's new database in COP gets sample destinations. A trial is an installation with neither
# rabbitmq.urlSecret nor postgresql.urlSecret. Any other new database has no destinations.
sampleDestinations: true
# The amount that earns a loyalty point, in hundredths of the currency. Unset: 1000000 with COP, otherwise 100.
# loyaltyPointAmount: 100

image:
  # One image contains all services. helm/README.md shows how to build it.
  repository: caramelo
  # Empty: the chart's appVersion.
  tag: ""
  # sha256:…; wins over the tag.
  digest: ""
  pullPolicy: IfNotPresent
# Names of Secrets to pull images with.
imagePullSecrets: []

# For every service that has no value of its own under `services`.
defaults:
  # Not used while autoscaling is on. More than 8 replicas, also by autoscaling, can lose messages on an older
  # RabbitMQ (docs/operating/servers.md).
  replicas: 2
  resources:
    requests: {cpu: 50m, memory: 64Mi}
    limits: {memory: 256Mi}
  # Environment variables (`SERVICE --help` lists them). Those with passwords come from Secrets, see below.
  # A switch can be true or false. Quote a text that YAML would read as a number or a Boolean, such as "+34911234567".
  # Kubernetes expands $(NAME) in a value, and reduces $$ to $.
  env:
    LOG_FORMAT: json
  # A service needs 8 s at most.
  terminationGracePeriodSeconds: 30
  autoscaling:
    # keda: by the number of messages in the service's queues, including unacknowledged ones (KEDA 2.17.1 or newer).
    # hpa: by CPU, for clusters without KEDA. none: `replicas` applies.
    type: none
    # At least 1: without a replica a service declares no queues and replies to no queries.
    min: 1
    # Raised to `min` if that is higher.
    max: 8
    # keda: the target number of messages per replica. A bundle of up to 32 events counts as one.
    messagesPerReplica: 2000
    # keda: also scale booking-intake by the commands in its inbox, and by the searches that wait in its replicas. KEDA
    # reads both numbers from booking-intake's metrics; see networkPolicy.kedaFrom.
    inbox: true
    # hpa: per cent of the requested CPU.
    cpu: 70
  # The labels that the chart sets, such as app.kubernetes.io/name, can't be replaced.
  podLabels: {}
  podAnnotations: {}
  nodeSelector: {}
  # Pods leave a lost node after 30 s; Kubernetes' default is five minutes. null: no tolerations.
  tolerations:
    - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 30}
    - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 30}
  # Replaces the chart's spread over nodes and zones.
  affinity: {}
  priorityClassName: ""
  # Additional volumes of the pod, and their mounts in the service's container.
  extraVolumes: []
  extraVolumeMounts: []
  # Containers that run before the service, or beside it with `restartPolicy: Always`. The service's network policy
  # applies to them. A container without `image` or `securityContext` gets that of the service.
  initContainers: []

# Values for single services, with the same keys as `defaults`. Maps are merged; a list replaces the default list.
services:
  booking-intake:
    # The rules for selling are environment variables (docs/reference/settings.md). For example:
    # env: {REQUIRE_FLIGHT: "1", HOLD_MAX_SECONDS: "1800", HOLD_MAX_SEATS: "2000"}
    resources:
      requests: {cpu: 200m, memory: 64Mi}
      limits: {memory: 512Mi}
  pricing: {}
  candy-accounting: {}
  stats: {}
  assistant: {}
  notifier:
    # A message can be a bundle of 32 mails. More replicas help only up to the mail provider's rate limit, so
    # values-production.yaml fixes their number.
    autoscaling: {messagesPerReplica: 50}
  dead-letter:
    replicas: 1
    autoscaling: {max: 2}

rabbitmq:
  # true: a single node in the cluster, to try it. false: your own broker.
  bundled: true
  # For your own broker: the Secret with its AMQP URLs. Each service has its own user (files/permissions.json), so the
  # Secret has a URL under each service's name. It also has one under `upstream` or `operator` for `helm test`, one
  # under `chaos` for the chaos Job, and one under `management` for KEDA, such as
  # http://user:password@host:15672/vhost. Separate the AMQP URLs of a cluster's nodes by commas.
  urlSecret: ""
  # declare: each service declares exchanges and queues. check: the services' users need no permission for that, and the
  # services wait until the broker has been set up (see brokerSetup).
  topology: declare
  # The rest is for the bundled broker. Its memory alarm fires at 60 % of limits.memory. A bundled server doesn't start
  # on a volume of another major version: set `image` to the old one, or move the data (docs/operating/move-servers.md).
  image: rabbitmq:4.3-management
  storage: 4Gi
  storageClassName: ""
  resources:
    requests: {cpu: 200m, memory: 512Mi}
    limits: {memory: 1Gi}

# Runs `bookings broker setup` on your own broker before each installation and upgrade. The command creates or updates
# the topology, the policies and the users. A missing user gets the password of its URL in rabbitmq.urlSecret.
# Every user in that Secret gets its permissions back, so remove a user's key before you lock that user out.
brokerSetup:
  # The Secret whose key `url` is the management API with an administrator's login, such as
  # https://admin:password@host:15671. Only the setup Job reads this Secret. Empty: you set up the broker yourself.
  adminSecret: ""
  # The priority of Caramelo's policies, for a broker with default policies that would displace them. Unset: their
  # present priority, or 0.
  # policyPriority: 10

# Runs `dead-letter doctor` on a schedule, to find missing bindings, displaced policies and stuck retry queues. With your
# own broker, rabbitmq.urlSecret needs the key `management`. With monitoring.enabled and kube-state-metrics,
# failed runs raise the alert CarameloDoctorFails.
doctor:
  enabled: false
  schedule: "*/5 * * * *"

# For the pods of the broker setup, the doctor, `helm test` and the chaos Job, to which `defaults` does not apply.
jobs:
  podLabels: {}
  podAnnotations: {}
  nodeSelector: {}
  tolerations: []

postgresql:
  bundled: true
  # For your own server: the Secret whose key `url` is DATABASE_URL, such as
  # postgres://user:password@host/bookings?sslmode=verify-full.
  urlSecret: ""
  image: postgres:18
  storage: 4Gi
  storageClassName: ""
  resources:
    requests: {cpu: 200m, memory: 256Mi}
    limits: {memory: 512Mi}

redis:
  bundled: true
  # For your own server: the Secret whose key `url` is REDIS_URL, such as rediss://:password@host:6380/0, or redis://…
  # without TLS. caSecret and clientSecret apply here, too. The server needs `appendonly yes` and `maxmemory-policy
  # noeviction`.
  urlSecret: ""
  # TLS by a sidecar of stats with stunnel, which a rediss:// URL does not need. The URL is then
  # redis://:password@127.0.0.1:6379/0.
  tls:
    # The server's name, as in its certificate. Empty: no sidecar.
    host: ""
    port: 6380
    # An image with `stunnel` (5.44 or newer) in its path; needed with host.
    image: ""
  image: redis:8
  storage: 1Gi
  storageClassName: ""
  resources:
    requests: {cpu: 50m, memory: 64Mi}
    limits: {memory: 256Mi}

# The Secret with the passwords of the bundled servers, under rabbitmq-password, postgresql-password and redis-password;
# letters and digits only. Empty: the chart creates a Secret with random passwords, and keeps it. Set it for Argo CD and
# other tools that only run `helm template`: they can't see that Secret, and would generate new passwords each time.
bundledSecret: ""

smtp:
  # The Secret whose key `url` is SMTP_URL. Empty: mails wait in their queue, except in a trial, which logs them.
  # services.notifier.env.MAIL_WITHOUT_SERVER overrules that with `wait` or `log`.
  urlSecret: ""
  # The sender, such as Caramelo <bookings@example.com>; needed with urlSecret.
  from: ""
  # For a login by OAuth: the Secret whose key `token` is the access token. A job of yours renews it.
  # tokenSecret: smtp-token

# The Secret whose key `ca.crt` has the CAs that signed your servers' certificates; KEDA uses it, too. Empty: the
# system's CAs. If it is set, a DATABASE_URL without sslmode means verify-full.
caSecret: ""
# The Secret (kubernetes.io/tls) with the services' own certificate, for servers that ask their clients for one.
clientSecret: ""

networkPolicy:
  # Limits the services to the servers that they need, and access to metrics and bundled servers to those below.
  enabled: true
  # Who may read metrics (NetworkPolicyPeers). Empty: anybody in the cluster.
  metricsFrom: []
  # Where KEDA runs (NetworkPolicyPeers). KEDA reads booking-intake's metrics and the bundled RabbitMQ's management API.
  # Empty: the namespace keda may read that API. If metricsFrom is set, booking-intake is then not scaled by its inbox.
  kedaFrom: []
  # Who may publish to the bundled RabbitMQ (NetworkPolicyPeers), besides pods of this namespace with the label
  # caramelo/upstream: "true".
  upstreamFrom: []
  # Where your own servers are (NetworkPolicyPeers). Empty: anywhere, at these ports.
  egress:
    rabbitmq: {to: [], ports: [5672, 5671]}
    # RabbitMQ's management API, for the broker setup and the doctor only.
    management: {to: [], ports: [15672, 15671, 443]}
    # PgBouncer listens at 6432.
    postgresql: {to: [], ports: [5432]}
    redis: {to: [], ports: [6379, 6380]}
    smtp: {to: [], ports: [25, 465, 587]}
    collector: {to: [], ports: [4318]}
    # The assistant's language model. The port of its URL is open; a Service may lead to others.
    model: {to: [], ports: []}

monitoring:
  # PodMonitor, ServiceMonitor (bundled RabbitMQ) and PrometheusRule; they need the Prometheus operator.
  enabled: false
  interval: 15s
  # HOST:PORT of the plugin rabbitmq_prometheus (plain HTTP) on every node of your own broker. The chart creates
  # ScrapeConfigs for them. Empty: you configure the scraping yourself (docs/operating/monitoring.md).
  brokerTargets: []
  # Labels by which your Prometheus selects monitors and rules, such as release: prometheus.
  labels: {}
  # The page to which alerts link, such as https://git.example.com/caramelo/helm/README.md
  runbookURL: helm/README.md
  # ConfigMaps that the sidecar of the Grafana chart loads.
  dashboards:
    enabled: false
    labels: {grafana_dashboard: "1"}

tracing:
  # A collector's OTLP/HTTP endpoint, such as http://collector.observability:4318. There is no TLS, so choose a
  # collector in the cluster that forwards the spans. Empty: no tracing.
  endpoint: ""
  # The share of bookings that are traced, 0 to 1. If the publisher has begun a trace, its decision counts instead.
  ratio: 1

# Answers questions in people's own words, in Spanish and English.
assistant:
  enabled: false
  # A server of the OpenAI-compatible Chat Completions API, which understands more. Without it built-in rules answer.
  model:
    # Such as https://api.example.com/v1. Questions are sent there, with the data that answer them.
    url: ""
    name: ""
    # The Secret whose key `key` has the server's API key. Empty: none.
    keySecret: ""

# The page of the dead letters, on the operations port of dead-letter.
deadLetterPage:
  # The Secret whose key `token` (16 characters or more) lets people log in. Empty: the page shows and changes nothing.
  tokenSecret: ""
  # Addresses and networks of the ingress controller's pods, such as 10.1.0.0/16. They are trusted to report the
  # client's address. Empty: after three wrong tokens, everybody who comes through the ingress has to wait.
  trustedProxies: []

# The statistics and the health page, on the operations port of stats; the keys are as above. Use another token than for
# the dead letters, or everybody who may see the statistics may change them. A first installation with the bundled
# broker and database generates a token, unless bundledSecret is set.
figuresPage:
  tokenSecret: ""
  trustedProxies: []

# Makes the page of the dead letters reachable from outside. Use TLS, since the token and the letters pass here.
deadLetterIngress:
  enabled: false
  className: ""
  annotations: {}
  host: ""
  # The Secret with the certificate. Empty: no TLS.
  tlsSecret: ""
  # The ingress controller's pods (NetworkPolicyPeers). Empty: all pods in the cluster. A controller on the host's
  # network, or an external load balancer, needs an ipBlock.
  from: []

# The same for the statistics page. The two pages link to each other.
figuresIngress:
  enabled: false
  className: ""
  annotations: {}
  host: ""
  tlsSecret: ""
  from: []

# The load of the Job that verifies your own chaos experiments (docs/operating/chaos.md): its duration, and its commands
# a second.
chaos:
  seconds: 300
  rate: 30

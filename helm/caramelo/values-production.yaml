# Your own servers, scaling by KEDA (2.17.1 or newer) and monitoring:
#   helm upgrade --install caramelo helm/caramelo -f helm/caramelo/values-production.yaml -f your-values.yaml
# There are no passwords here: it names Secrets that you create (see docs/operating/production.md).

image:
  repository: registry.example.com/caramelo
  # Pin what you have tested:
  # digest: sha256:…

defaults:
  # One replica does the work; if its node is lost, the other takes over within half a minute.
  # More than 8 replicas can lose messages on an older RabbitMQ (docs/operating/servers.md).
  autoscaling: {type: keda, min: 2, max: 8}
services:
  # The mail provider limits the rate of mails, and more replicas would only exceed that limit. Equal bounds, unlike
  # `type: none`, don't conflict with the number of replicas that KEDA has set in an existing installation.
  notifier:
    autoscaling: {min: 2, max: 2}
  dead-letter:
    autoscaling: {type: none}

rabbitmq: {bundled: false, urlSecret: caramelo-rabbitmq, topology: check}
postgresql: {bundled: false, urlSecret: caramelo-postgresql}
redis: {bundled: false, urlSecret: caramelo-redis}
# For amqps://, sslmode=verify-full and rediss:// in the Secrets' URLs, and for KEDA. If a server requires client
# certificates, set clientSecret, too.
caSecret: caramelo-ca

networkPolicy:
  metricsFrom:
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}
  kedaFrom:
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: keda}}

# Finds faults that the services cannot see, such as a publisher's missing queue. It needs the key `management` in
# rabbitmq.urlSecret.
doctor: {enabled: true}

monitoring:
  enabled: true
  dashboards: {enabled: true}

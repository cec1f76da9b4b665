# To try Caramelo: everything in the cluster, one replica each, publicly known passwords.
#   kubectl create namespace caramelo; kubectl apply -k k8s/dev
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: caramelo
resources: [../base, servers.yaml, networkpolicies.yaml]
patches:
  - target: {kind: Deployment}
    patch: |
      - {op: replace, path: /spec/replicas, value: 1}
  # A trial has sample destinations, and logs its mails.
  - target: {kind: Deployment, name: caramelo-booking-intake}
    patch: |
      - {op: add, path: /spec/template/spec/containers/0/env/-, value: {name: SAMPLE_DESTINATIONS, value: "1"}}
  - target: {kind: Deployment, name: caramelo-notifier}
    patch: |
      - {op: add, path: /spec/template/spec/containers/0/env/-, value: {name: MAIL_WITHOUT_SERVER, value: log}}
generatorOptions: {disableNameSuffixHash: true}
secretGenerator:
  - name: caramelo-bundled
    literals: [rabbitmq-password=caramelo, postgresql-password=caramelo, redis-password=caramelo]
  # ./dev generate writes a line for each service.
  - name: caramelo-rabbitmq
    literals:
      - booking-intake=amqp://caramelo:caramelo@caramelo-rabbitmq:5672/
      - pricing=amqp://caramelo:caramelo@caramelo-rabbitmq:5672/
      - candy-accounting=amqp://caramelo:caramelo@caramelo-rabbitmq:5672/
      - stats=amqp://caramelo:caramelo@caramelo-rabbitmq:5672/
      - notifier=amqp://caramelo:caramelo@caramelo-rabbitmq:5672/
      - dead-letter=amqp://caramelo:caramelo@caramelo-rabbitmq:5672/
  - name: caramelo-postgresql
    literals: [url=postgres://bookings:caramelo@caramelo-postgresql:5432/bookings]
  - name: caramelo-redis
    literals: [url=redis://:caramelo@caramelo-redis:6379/0]

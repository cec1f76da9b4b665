# Your own servers, scaling by KEDA, monitoring. First make the Secrets caramelo-rabbitmq, caramelo-postgresql,
# caramelo-redis and caramelo-ca (docs/operating/production.md).
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: caramelo
resources: [../base, operation.yaml, networkpolicies.yaml]
images:
  - name: caramelo
    newName: registry.example.com/caramelo
patches:
  # KEDA sets the number of replicas.
  - target: {kind: Deployment, name: caramelo-(booking-intake|pricing|candy-accounting|stats|notifier)}
    patch: |
      - {op: remove, path: /spec/replicas}
  # The authorities that signed the servers' certificates.
  - target: {kind: Deployment}
    patch: |
      - op: add
        path: /spec/template/spec/volumes
        value: [{name: ca, secret: {secretName: caramelo-ca, items: [{key: ca.crt, path: ca.crt}]}}]
      - op: add
        path: /spec/template/spec/containers/0/volumeMounts
        value: [{name: ca, mountPath: /etc/caramelo, readOnly: true}]
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: {name: TLS_CA_FILE, value: /etc/caramelo/ca.crt}
  # You run `bookings broker setup`, since the services' users have no permission to declare queues.
  - target: {kind: Deployment}
    patch: |
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: {name: AMQP_TOPOLOGY, value: check}

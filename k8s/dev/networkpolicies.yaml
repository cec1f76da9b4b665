# Generated from helm/caramelo by ./dev generate. Edit the chart, not this file.
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: caramelo-booking-intake
  namespace: caramelo
  labels:
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: booking-intake
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: caramelo
      app.kubernetes.io/instance: caramelo
      app.kubernetes.io/component: booking-intake
  policyTypes:
    - Ingress
    - Egress
  ingress:
    - from:
        - namespaceSelector: {}
      ports:
        - port: ops
  egress:
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: caramelo
              app.kubernetes.io/instance: caramelo
              app.kubernetes.io/component: rabbitmq
      ports:
        - port: amqp
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: caramelo
              app.kubernetes.io/instance: caramelo
              app.kubernetes.io/component: postgresql
      ports:
        - port: postgresql
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: caramelo-candy-accounting
  namespace: caramelo
  labels:
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: candy-accounting
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: caramelo
      app.kubernetes.io/instance: caramelo
      app.kubernetes.io/component: candy-accounting
  policyTypes:
    - Ingress
    - Egress
  ingress:
    - from:
        - namespaceSelector: {}
      ports:
        - port: ops
  egress:
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: caramelo
              app.kubernetes.io/instance: caramelo
              app.kubernetes.io/component: rabbitmq
      ports:
        - port: amqp
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: caramelo-dead-letter
  namespace: caramelo
  labels:
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: dead-letter
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: caramelo
      app.kubernetes.io/instance: caramelo
      app.kubernetes.io/component: dead-letter
  policyTypes:
    - Ingress
    - Egress
  ingress:
    - from:
        - namespaceSelector: {}
      ports:
        - port: ops
  egress:
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: caramelo
              app.kubernetes.io/instance: caramelo
              app.kubernetes.io/component: rabbitmq
      ports:
        - port: amqp
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: caramelo-notifier
  namespace: caramelo
  labels:
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: notifier
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: caramelo
      app.kubernetes.io/instance: caramelo
      app.kubernetes.io/component: notifier
  policyTypes:
    - Ingress
    - Egress
  ingress:
    - from:
        - namespaceSelector: {}
      ports:
        - port: ops
  egress:
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: caramelo
              app.kubernetes.io/instance: caramelo
              app.kubernetes.io/component: rabbitmq
      ports:
        - port: amqp
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: caramelo-pricing
  namespace: caramelo
  labels:
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: pricing
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: caramelo
      app.kubernetes.io/instance: caramelo
      app.kubernetes.io/component: pricing
  policyTypes:
    - Ingress
    - Egress
  ingress:
    - from:
        - namespaceSelector: {}
      ports:
        - port: ops
  egress:
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: caramelo
              app.kubernetes.io/instance: caramelo
              app.kubernetes.io/component: rabbitmq
      ports:
        - port: amqp
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: caramelo-stats
  namespace: caramelo
  labels:
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: stats
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: caramelo
      app.kubernetes.io/instance: caramelo
      app.kubernetes.io/component: stats
  policyTypes:
    - Ingress
    - Egress
  ingress:
    - from:
        - namespaceSelector: {}
      ports:
        - port: ops
  egress:
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: caramelo
              app.kubernetes.io/instance: caramelo
              app.kubernetes.io/component: rabbitmq
      ports:
        - port: amqp
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: caramelo
              app.kubernetes.io/instance: caramelo
              app.kubernetes.io/component: redis
      ports:
        - port: redis
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: caramelo-postgresql
  namespace: caramelo
  labels:
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: postgresql
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: caramelo
      app.kubernetes.io/instance: caramelo
      app.kubernetes.io/component: postgresql
  policyTypes:
    - Ingress
    - Egress
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: caramelo
              app.kubernetes.io/instance: caramelo
              app.kubernetes.io/component: booking-intake
      ports:
        - port: postgresql
  egress: []
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: caramelo-rabbitmq
  namespace: caramelo
  labels:
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: rabbitmq
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: caramelo
      app.kubernetes.io/instance: caramelo
      app.kubernetes.io/component: rabbitmq
  policyTypes:
    - Ingress
    - Egress
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: caramelo
              app.kubernetes.io/instance: caramelo
              app.kubernetes.io/component: booking-intake
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: caramelo
              app.kubernetes.io/instance: caramelo
              app.kubernetes.io/component: candy-accounting
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: caramelo
              app.kubernetes.io/instance: caramelo
              app.kubernetes.io/component: dead-letter
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: caramelo
              app.kubernetes.io/instance: caramelo
              app.kubernetes.io/component: notifier
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: caramelo
              app.kubernetes.io/instance: caramelo
              app.kubernetes.io/component: pricing
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: caramelo
              app.kubernetes.io/instance: caramelo
              app.kubernetes.io/component: stats
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: caramelo
              app.kubernetes.io/instance: caramelo
              app.kubernetes.io/component: test
        - podSelector:
            matchLabels:
              caramelo/upstream: 'true'
      ports:
        - port: amqp
    - from:
        - namespaceSelector: {}
      ports:
        - port: metrics
  egress: []
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: caramelo-redis
  namespace: caramelo
  labels:
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: redis
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: caramelo
      app.kubernetes.io/instance: caramelo
      app.kubernetes.io/component: redis
  policyTypes:
    - Ingress
    - Egress
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: caramelo
              app.kubernetes.io/instance: caramelo
              app.kubernetes.io/component: stats
      ports:
        - port: redis
  egress: []

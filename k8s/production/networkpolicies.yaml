# Generated from helm/caramelo by ./dev generate. Edit the chart, not this file.
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: caramelo-doctor
  namespace: caramelo
  labels:
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: doctor
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: caramelo
      app.kubernetes.io/instance: caramelo
      app.kubernetes.io/component: doctor
  policyTypes:
    - Ingress
    - Egress
  ingress: []
  egress:
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
    - ports:
        - port: 15672
        - port: 15671
        - port: 443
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
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
      ports:
        - port: ops
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: keda
      ports:
        - port: ops
  egress:
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
    - ports:
        - port: 5672
        - port: 5671
    - ports:
        - port: 5432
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
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
      ports:
        - port: ops
  egress:
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
    - ports:
        - port: 5672
        - port: 5671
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
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
      ports:
        - port: ops
  egress:
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
    - ports:
        - port: 5672
        - port: 5671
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
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
      ports:
        - port: ops
  egress:
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
    - ports:
        - port: 5672
        - port: 5671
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
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
      ports:
        - port: ops
  egress:
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
    - ports:
        - port: 5672
        - port: 5671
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
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
      ports:
        - port: ops
  egress:
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
    - ports:
        - port: 5672
        - port: 5671
    - ports:
        - port: 6379
        - port: 6380

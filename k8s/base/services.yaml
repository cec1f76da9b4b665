# Generated from helm/caramelo by ./dev generate. Edit the chart, not this file.
---
apiVersion: apps/v1
kind: Deployment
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
  replicas: 2
  revisionHistoryLimit: 3
  minReadySeconds: 5
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: caramelo
      app.kubernetes.io/instance: caramelo
      app.kubernetes.io/component: booking-intake
  template:
    metadata:
      labels:
        app.kubernetes.io/version: 2.1.0
        app.kubernetes.io/part-of: caramelo
        app.kubernetes.io/name: caramelo
        app.kubernetes.io/instance: caramelo
        app.kubernetes.io/component: booking-intake
    spec:
      serviceAccountName: caramelo-booking-intake
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: booking-intake
          image: caramelo:2.1.0
          imagePullPolicy: IfNotPresent
          args:
            - sh
            - -c
            - case $POD_IPS in *:*) export HTTP_HOST=::;; esac; exec booking-intake
          env:
            - name: POD_IPS
              valueFrom:
                fieldRef:
                  fieldPath: status.podIPs
            - name: HTTP_HOST
              value: 0.0.0.0
            - name: HTTP_PORT
              value: '8080'
            - name: LOG_FORMAT
              value: json
            - name: AMQP_URL
              valueFrom:
                secretKeyRef:
                  name: caramelo-rabbitmq
                  key: booking-intake
            - name: DATABASE_URL
              valueFrom:
                secretKeyRef:
                  name: caramelo-postgresql
                  key: url
          ports:
            - name: ops
              containerPort: 8080
          startupProbe:
            httpGet:
              path: /livez
              port: ops
            periodSeconds: 1
            failureThreshold: 60
          livenessProbe:
            httpGet:
              path: /livez
              port: ops
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /readyz
              port: ops
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            limits:
              memory: 512Mi
            requests:
              cpu: 200m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          matchLabelKeys:
            - pod-template-hash
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: caramelo
              app.kubernetes.io/instance: caramelo
              app.kubernetes.io/component: booking-intake
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          matchLabelKeys:
            - pod-template-hash
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: caramelo
              app.kubernetes.io/instance: caramelo
              app.kubernetes.io/component: booking-intake
      tolerations:
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
          tolerationSeconds: 30
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
          tolerationSeconds: 30
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: caramelo-booking-intake
  namespace: caramelo
  labels:
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: booking-intake
automountServiceAccountToken: false
---
apiVersion: policy/v1
kind: PodDisruptionBudget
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
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: caramelo
      app.kubernetes.io/instance: caramelo
      app.kubernetes.io/component: booking-intake
---
apiVersion: apps/v1
kind: Deployment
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
  replicas: 2
  revisionHistoryLimit: 3
  minReadySeconds: 5
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: caramelo
      app.kubernetes.io/instance: caramelo
      app.kubernetes.io/component: candy-accounting
  template:
    metadata:
      labels:
        app.kubernetes.io/version: 2.1.0
        app.kubernetes.io/part-of: caramelo
        app.kubernetes.io/name: caramelo
        app.kubernetes.io/instance: caramelo
        app.kubernetes.io/component: candy-accounting
    spec:
      serviceAccountName: caramelo-candy-accounting
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: candy-accounting
          image: caramelo:2.1.0
          imagePullPolicy: IfNotPresent
          args:
            - sh
            - -c
            - case $POD_IPS in *:*) export HTTP_HOST=::;; esac; exec candy-accounting
          env:
            - name: POD_IPS
              valueFrom:
                fieldRef:
                  fieldPath: status.podIPs
            - name: HTTP_HOST
              value: 0.0.0.0
            - name: HTTP_PORT
              value: '8080'
            - name: LOG_FORMAT
              value: json
            - name: AMQP_URL
              valueFrom:
                secretKeyRef:
                  name: caramelo-rabbitmq
                  key: candy-accounting
          ports:
            - name: ops
              containerPort: 8080
          startupProbe:
            httpGet:
              path: /livez
              port: ops
            periodSeconds: 1
            failureThreshold: 60
          livenessProbe:
            httpGet:
              path: /livez
              port: ops
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /readyz
              port: ops
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            limits:
              memory: 256Mi
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          matchLabelKeys:
            - pod-template-hash
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: caramelo
              app.kubernetes.io/instance: caramelo
              app.kubernetes.io/component: candy-accounting
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          matchLabelKeys:
            - pod-template-hash
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: caramelo
              app.kubernetes.io/instance: caramelo
              app.kubernetes.io/component: candy-accounting
      tolerations:
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
          tolerationSeconds: 30
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
          tolerationSeconds: 30
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: caramelo-candy-accounting
  namespace: caramelo
  labels:
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: candy-accounting
automountServiceAccountToken: false
---
apiVersion: policy/v1
kind: PodDisruptionBudget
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
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: caramelo
      app.kubernetes.io/instance: caramelo
      app.kubernetes.io/component: candy-accounting
---
apiVersion: apps/v1
kind: Deployment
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
  replicas: 1
  revisionHistoryLimit: 3
  minReadySeconds: 5
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: caramelo
      app.kubernetes.io/instance: caramelo
      app.kubernetes.io/component: dead-letter
  template:
    metadata:
      labels:
        app.kubernetes.io/version: 2.1.0
        app.kubernetes.io/part-of: caramelo
        app.kubernetes.io/name: caramelo
        app.kubernetes.io/instance: caramelo
        app.kubernetes.io/component: dead-letter
    spec:
      serviceAccountName: caramelo-dead-letter
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: dead-letter
          image: caramelo:2.1.0
          imagePullPolicy: IfNotPresent
          args:
            - sh
            - -c
            - case $POD_IPS in *:*) export HTTP_HOST=::;; esac; exec dead-letter
          env:
            - name: POD_IPS
              valueFrom:
                fieldRef:
                  fieldPath: status.podIPs
            - name: HTTP_HOST
              value: 0.0.0.0
            - name: HTTP_PORT
              value: '8080'
            - name: LOG_FORMAT
              value: json
            - name: AMQP_URL
              valueFrom:
                secretKeyRef:
                  name: caramelo-rabbitmq
                  key: dead-letter
          ports:
            - name: ops
              containerPort: 8080
          startupProbe:
            httpGet:
              path: /livez
              port: ops
            periodSeconds: 1
            failureThreshold: 60
          livenessProbe:
            httpGet:
              path: /livez
              port: ops
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /readyz
              port: ops
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            limits:
              memory: 256Mi
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          matchLabelKeys:
            - pod-template-hash
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: caramelo
              app.kubernetes.io/instance: caramelo
              app.kubernetes.io/component: dead-letter
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          matchLabelKeys:
            - pod-template-hash
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: caramelo
              app.kubernetes.io/instance: caramelo
              app.kubernetes.io/component: dead-letter
      tolerations:
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
          tolerationSeconds: 30
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
          tolerationSeconds: 30
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: caramelo-dead-letter
  namespace: caramelo
  labels:
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: dead-letter
automountServiceAccountToken: false
---
apiVersion: policy/v1
kind: PodDisruptionBudget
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
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: caramelo
      app.kubernetes.io/instance: caramelo
      app.kubernetes.io/component: dead-letter
---
apiVersion: apps/v1
kind: Deployment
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
  replicas: 2
  revisionHistoryLimit: 3
  minReadySeconds: 5
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: caramelo
      app.kubernetes.io/instance: caramelo
      app.kubernetes.io/component: notifier
  template:
    metadata:
      labels:
        app.kubernetes.io/version: 2.1.0
        app.kubernetes.io/part-of: caramelo
        app.kubernetes.io/name: caramelo
        app.kubernetes.io/instance: caramelo
        app.kubernetes.io/component: notifier
    spec:
      serviceAccountName: caramelo-notifier
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: notifier
          image: caramelo:2.1.0
          imagePullPolicy: IfNotPresent
          args:
            - sh
            - -c
            - case $POD_IPS in *:*) export HTTP_HOST=::;; esac; exec notifier
          env:
            - name: POD_IPS
              valueFrom:
                fieldRef:
                  fieldPath: status.podIPs
            - name: HTTP_HOST
              value: 0.0.0.0
            - name: HTTP_PORT
              value: '8080'
            - name: LOG_FORMAT
              value: json
            - name: AMQP_URL
              valueFrom:
                secretKeyRef:
                  name: caramelo-rabbitmq
                  key: notifier
          ports:
            - name: ops
              containerPort: 8080
          startupProbe:
            httpGet:
              path: /livez
              port: ops
            periodSeconds: 1
            failureThreshold: 60
          livenessProbe:
            httpGet:
              path: /livez
              port: ops
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /readyz
              port: ops
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            limits:
              memory: 256Mi
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          matchLabelKeys:
            - pod-template-hash
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: caramelo
              app.kubernetes.io/instance: caramelo
              app.kubernetes.io/component: notifier
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          matchLabelKeys:
            - pod-template-hash
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: caramelo
              app.kubernetes.io/instance: caramelo
              app.kubernetes.io/component: notifier
      tolerations:
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
          tolerationSeconds: 30
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
          tolerationSeconds: 30
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: caramelo-notifier
  namespace: caramelo
  labels:
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: notifier
automountServiceAccountToken: false
---
apiVersion: policy/v1
kind: PodDisruptionBudget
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
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: caramelo
      app.kubernetes.io/instance: caramelo
      app.kubernetes.io/component: notifier
---
apiVersion: apps/v1
kind: Deployment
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
  replicas: 2
  revisionHistoryLimit: 3
  minReadySeconds: 5
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: caramelo
      app.kubernetes.io/instance: caramelo
      app.kubernetes.io/component: pricing
  template:
    metadata:
      labels:
        app.kubernetes.io/version: 2.1.0
        app.kubernetes.io/part-of: caramelo
        app.kubernetes.io/name: caramelo
        app.kubernetes.io/instance: caramelo
        app.kubernetes.io/component: pricing
    spec:
      serviceAccountName: caramelo-pricing
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: pricing
          image: caramelo:2.1.0
          imagePullPolicy: IfNotPresent
          args:
            - sh
            - -c
            - case $POD_IPS in *:*) export HTTP_HOST=::;; esac; exec pricing
          env:
            - name: POD_IPS
              valueFrom:
                fieldRef:
                  fieldPath: status.podIPs
            - name: HTTP_HOST
              value: 0.0.0.0
            - name: HTTP_PORT
              value: '8080'
            - name: LOG_FORMAT
              value: json
            - name: AMQP_URL
              valueFrom:
                secretKeyRef:
                  name: caramelo-rabbitmq
                  key: pricing
          ports:
            - name: ops
              containerPort: 8080
          startupProbe:
            httpGet:
              path: /livez
              port: ops
            periodSeconds: 1
            failureThreshold: 60
          livenessProbe:
            httpGet:
              path: /livez
              port: ops
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /readyz
              port: ops
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            limits:
              memory: 256Mi
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          matchLabelKeys:
            - pod-template-hash
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: caramelo
              app.kubernetes.io/instance: caramelo
              app.kubernetes.io/component: pricing
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          matchLabelKeys:
            - pod-template-hash
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: caramelo
              app.kubernetes.io/instance: caramelo
              app.kubernetes.io/component: pricing
      tolerations:
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
          tolerationSeconds: 30
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
          tolerationSeconds: 30
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: caramelo-pricing
  namespace: caramelo
  labels:
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: pricing
automountServiceAccountToken: false
---
apiVersion: policy/v1
kind: PodDisruptionBudget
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
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: caramelo
      app.kubernetes.io/instance: caramelo
      app.kubernetes.io/component: pricing
---
apiVersion: apps/v1
kind: Deployment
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
  replicas: 2
  revisionHistoryLimit: 3
  minReadySeconds: 5
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: caramelo
      app.kubernetes.io/instance: caramelo
      app.kubernetes.io/component: stats
  template:
    metadata:
      labels:
        app.kubernetes.io/version: 2.1.0
        app.kubernetes.io/part-of: caramelo
        app.kubernetes.io/name: caramelo
        app.kubernetes.io/instance: caramelo
        app.kubernetes.io/component: stats
    spec:
      serviceAccountName: caramelo-stats
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: stats
          image: caramelo:2.1.0
          imagePullPolicy: IfNotPresent
          args:
            - sh
            - -c
            - case $POD_IPS in *:*) export HTTP_HOST=::;; esac; exec stats
          env:
            - name: POD_IPS
              valueFrom:
                fieldRef:
                  fieldPath: status.podIPs
            - name: HTTP_HOST
              value: 0.0.0.0
            - name: HTTP_PORT
              value: '8080'
            - name: LOG_FORMAT
              value: json
            - name: AMQP_URL
              valueFrom:
                secretKeyRef:
                  name: caramelo-rabbitmq
                  key: stats
            - name: REDIS_URL
              valueFrom:
                secretKeyRef:
                  name: caramelo-redis
                  key: url
          ports:
            - name: ops
              containerPort: 8080
          startupProbe:
            httpGet:
              path: /livez
              port: ops
            periodSeconds: 1
            failureThreshold: 60
          livenessProbe:
            httpGet:
              path: /livez
              port: ops
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /readyz
              port: ops
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            limits:
              memory: 256Mi
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          matchLabelKeys:
            - pod-template-hash
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: caramelo
              app.kubernetes.io/instance: caramelo
              app.kubernetes.io/component: stats
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          matchLabelKeys:
            - pod-template-hash
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: caramelo
              app.kubernetes.io/instance: caramelo
              app.kubernetes.io/component: stats
      tolerations:
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
          tolerationSeconds: 30
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
          tolerationSeconds: 30
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: caramelo-stats
  namespace: caramelo
  labels:
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: stats
automountServiceAccountToken: false
---
apiVersion: policy/v1
kind: PodDisruptionBudget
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
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: caramelo
      app.kubernetes.io/instance: caramelo
      app.kubernetes.io/component: stats

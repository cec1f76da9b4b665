# The chart with Tests/Checks/Chart/cases/everything.yaml, as it should be rendered.
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: caramelo-assistant
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: assistant
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: caramelo-assistant
  minReplicas: 1
  maxReplicas: 4
  behavior:
    scaleUp:
      stabilizationWindowSeconds: 0
      policies:
        - type: Percent
          value: 100
          periodSeconds: 15
    scaleDown:
      stabilizationWindowSeconds: 300
      policies:
        - type: Pods
          value: 1
          periodSeconds: 60
  metrics:
    - type: Resource
      resource:
        name: cpu
        target:
          type: Utilization
          averageUtilization: 70
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: caramelo-booking-intake
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: booking-intake
spec:
  scaleTargetRef:
    name: caramelo-booking-intake
  minReplicaCount: 3
  maxReplicaCount: 20
  advanced:
    horizontalPodAutoscalerConfig:
      behavior:
        scaleUp:
          stabilizationWindowSeconds: 0
          policies:
            - type: Percent
              value: 100
              periodSeconds: 15
        scaleDown:
          stabilizationWindowSeconds: 300
          policies:
            - type: Pods
              value: 1
              periodSeconds: 60
  triggers:
    - type: rabbitmq
      authenticationRef:
        name: caramelo-management
      metadata:
        protocol: http
        excludeUnacknowledged: 'false'
        queueName: booking-intake.requests
        mode: QueueLength
        value: '500'
    - type: rabbitmq
      authenticationRef:
        name: caramelo-management
      metadata:
        protocol: http
        excludeUnacknowledged: 'false'
        queueName: booking-intake.priced
        mode: QueueLength
        value: '500'
    - type: rabbitmq
      authenticationRef:
        name: caramelo-management
      metadata:
        protocol: http
        excludeUnacknowledged: 'false'
        queueName: booking-intake.records
        mode: QueueLength
        value: '500'
    - type: rabbitmq
      authenticationRef:
        name: caramelo-management
      metadata:
        protocol: http
        excludeUnacknowledged: 'false'
        queueName: booking-intake.groups
        mode: QueueLength
        value: '500'
    - type: rabbitmq
      authenticationRef:
        name: caramelo-management
      metadata:
        protocol: http
        excludeUnacknowledged: 'false'
        queueName: booking-intake.holds
        mode: QueueLength
        value: '500'
    - type: rabbitmq
      authenticationRef:
        name: caramelo-management
      metadata:
        protocol: http
        excludeUnacknowledged: 'false'
        queueName: booking-intake.mails
        mode: QueueLength
        value: '500'
    - type: rabbitmq
      authenticationRef:
        name: caramelo-management
      metadata:
        protocol: http
        excludeUnacknowledged: 'false'
        queueName: booking-intake.lists
        mode: QueueLength
        value: '500'
    - type: metrics-api
      metadata:
        url: http://caramelo-booking-intake.caramelo.svc:8080/metrics
        format: prometheus
        valueLocation: caramelo_inbox_ready_subjects
        targetValue: '500'
    - type: metrics-api
      metricType: Value
      metadata:
        url: http://caramelo-booking-intake.caramelo.svc:8080/metrics
        format: prometheus
        valueLocation: caramelo_read_ahead_queries
        targetValue: '500'
---
apiVersion: v1
kind: Service
metadata:
  name: caramelo-booking-intake
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: booking-intake
spec:
  selector:
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: booking-intake
  ports:
    - name: ops
      port: 8080
      targetPort: ops
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: caramelo-candy-accounting
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: candy-accounting
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: caramelo-candy-accounting
  minReplicas: 1
  maxReplicas: 4
  behavior:
    scaleUp:
      stabilizationWindowSeconds: 0
      policies:
        - type: Percent
          value: 100
          periodSeconds: 15
    scaleDown:
      stabilizationWindowSeconds: 300
      policies:
        - type: Pods
          value: 1
          periodSeconds: 60
  metrics:
    - type: Resource
      resource:
        name: cpu
        target:
          type: Utilization
          averageUtilization: 70
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: caramelo-notifier
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: notifier
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: caramelo-notifier
  minReplicas: 1
  maxReplicas: 4
  behavior:
    scaleUp:
      stabilizationWindowSeconds: 0
      policies:
        - type: Percent
          value: 100
          periodSeconds: 15
    scaleDown:
      stabilizationWindowSeconds: 300
      policies:
        - type: Pods
          value: 1
          periodSeconds: 60
  metrics:
    - type: Resource
      resource:
        name: cpu
        target:
          type: Utilization
          averageUtilization: 70
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: caramelo-pricing
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: pricing
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: caramelo-pricing
  minReplicas: 1
  maxReplicas: 4
  behavior:
    scaleUp:
      stabilizationWindowSeconds: 0
      policies:
        - type: Percent
          value: 100
          periodSeconds: 15
    scaleDown:
      stabilizationWindowSeconds: 300
      policies:
        - type: Pods
          value: 1
          periodSeconds: 60
  metrics:
    - type: Resource
      resource:
        name: cpu
        target:
          type: Utilization
          averageUtilization: 70
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: caramelo-stats
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: stats
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: caramelo-stats
  minReplicas: 1
  maxReplicas: 4
  behavior:
    scaleUp:
      stabilizationWindowSeconds: 0
      policies:
        - type: Percent
          value: 100
          periodSeconds: 15
    scaleDown:
      stabilizationWindowSeconds: 300
      policies:
        - type: Pods
          value: 1
          periodSeconds: 60
  metrics:
    - type: Resource
      resource:
        name: cpu
        target:
          type: Utilization
          averageUtilization: 70
---
apiVersion: keda.sh/v1alpha1
kind: TriggerAuthentication
metadata:
  name: caramelo-management
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
spec:
  secretTargetRef:
    - parameter: host
      name: caramelo-bundled
      key: rabbitmq-management
---
apiVersion: v1
kind: Secret
metadata:
  name: caramelo-bundled
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
  annotations:
    helm.sh/resource-policy: keep
data:
  rabbitmq-password: c2VjcmV0
  rabbitmq-management: c2VjcmV0
  postgresql-password: c2VjcmV0
  redis-password: c2VjcmV0
---
apiVersion: v1
kind: Service
metadata:
  name: caramelo-postgresql
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: postgresql
spec:
  selector:
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: postgresql
  ports:
    - name: postgresql
      port: 5432
      targetPort: postgresql
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: caramelo-postgresql
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: postgresql
automountServiceAccountToken: false
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: caramelo-postgresql
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: postgresql
  annotations:
    checkov.io/skip1: CKV_K8S_40=the official image's user, to whom its files belong
spec:
  serviceName: caramelo-postgresql
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: caramelo
      app.kubernetes.io/instance: caramelo
      app.kubernetes.io/component: postgresql
  template:
    metadata:
      labels:
        app.kubernetes.io/managed-by: Helm
        app.kubernetes.io/part-of: caramelo
        app.kubernetes.io/name: caramelo
        app.kubernetes.io/instance: caramelo
        app.kubernetes.io/component: postgresql
      annotations:
        kubectl.kubernetes.io/default-container: postgresql
    spec:
      serviceAccountName: caramelo-postgresql
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        runAsGroup: 999
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      imagePullSecrets:
        - name: registry
      initContainers:
        - name: check-volume
          image: postgres:18
          imagePullPolicy: IfNotPresent
          command:
            - sh
            - /caramelo/check-volume.sh
            - postgresql
            - /data/postgresql
            - postgresql.image
          terminationMessagePolicy: FallbackToLogsOnError
          resources:
            limits:
              memory: 512Mi
            requests:
              cpu: 200m
              memory: 256Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: data
              mountPath: /data
              readOnly: true
            - name: check
              mountPath: /caramelo
              readOnly: true
      containers:
        - name: postgresql
          image: postgres:18
          imagePullPolicy: IfNotPresent
          env:
            - name: POSTGRES_USER
              value: bookings
            - name: POSTGRES_DB
              value: bookings
            - name: PGDATA
              value: /data/postgresql
            - name: POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: caramelo-bundled
                  key: postgresql-password
          ports:
            - name: postgresql
              containerPort: 5432
          startupProbe:
            exec:
              command:
                - pg_isready
                - -q
                - -U
                - bookings
                - -h
                - 127.0.0.1
            timeoutSeconds: 5
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            exec:
              command:
                - pg_isready
                - -q
                - -U
                - bookings
                - -h
                - 127.0.0.1
            periodSeconds: 20
            timeoutSeconds: 10
            failureThreshold: 6
          readinessProbe:
            exec:
              command:
                - pg_isready
                - -q
                - -U
                - bookings
                - -h
                - 127.0.0.1
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            limits:
              memory: 512Mi
            requests:
              cpu: 200m
              memory: 256Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: data
              mountPath: /data
            - name: scratch
              mountPath: /var/run/postgresql
              subPath: run
            - name: scratch
              mountPath: /tmp
              subPath: tmp
      volumes:
        - name: scratch
          emptyDir:
            sizeLimit: 256Mi
        - name: check
          configMap:
            name: caramelo-check-volume
  volumeClaimTemplates:
    - metadata:
        name: data
        labels:
          app.kubernetes.io/name: caramelo
          app.kubernetes.io/instance: caramelo
          app.kubernetes.io/component: postgresql
      spec:
        accessModes:
          - ReadWriteOnce
        storageClassName: fast
        resources:
          requests:
            storage: 4Gi
---
apiVersion: v1
kind: Service
metadata:
  name: caramelo-rabbitmq
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: rabbitmq
spec:
  selector:
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: rabbitmq
  ports:
    - name: amqp
      port: 5672
      targetPort: amqp
    - name: management
      port: 15672
      targetPort: management
    - name: metrics
      port: 15692
      targetPort: metrics
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: caramelo-rabbitmq
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: rabbitmq
automountServiceAccountToken: false
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: caramelo-rabbitmq
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: rabbitmq
  annotations:
    checkov.io/skip1: CKV_K8S_40=the official image's user, to whom its files belong
spec:
  serviceName: caramelo-rabbitmq
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: caramelo
      app.kubernetes.io/instance: caramelo
      app.kubernetes.io/component: rabbitmq
  template:
    metadata:
      labels:
        app.kubernetes.io/managed-by: Helm
        app.kubernetes.io/part-of: caramelo
        app.kubernetes.io/name: caramelo
        app.kubernetes.io/instance: caramelo
        app.kubernetes.io/component: rabbitmq
      annotations:
        kubectl.kubernetes.io/default-container: rabbitmq
        caramelo/policies: 31cf61e0b147d729
    spec:
      serviceAccountName: caramelo-rabbitmq
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        runAsGroup: 999
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      imagePullSecrets:
        - name: registry
      hostAliases:
        - ip: 127.0.0.1
          hostnames:
            - caramelo-rabbitmq-0
      initContainers:
        - name: check-volume
          image: rabbitmq:4.3-management
          imagePullPolicy: IfNotPresent
          command:
            - sh
            - /caramelo/check-volume.sh
            - rabbitmq
            - /var/lib/rabbitmq
            - rabbitmq.image
          terminationMessagePolicy: FallbackToLogsOnError
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 200m
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: data
              mountPath: /var/lib/rabbitmq
              readOnly: true
            - name: check
              mountPath: /caramelo
              readOnly: true
      containers:
        - name: rabbitmq
          image: rabbitmq:4.3-management
          imagePullPolicy: IfNotPresent
          args:
            - sh
            - -c
            - |
              case $POD_IPS in *:*)
                RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS="$RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS
                  -rabbitmq_management tcp_config [{ip,\"::\"},{port,15672}]
                  -rabbitmq_prometheus tcp_config [{ip,\"::\"},{port,15692}]"
              esac
              exec rabbitmq-server
          env:
            - name: POD_IPS
              valueFrom:
                fieldRef:
                  fieldPath: status.podIPs
            - name: RABBITMQ_CTL_ERL_ARGS
              value: +S 1:1 +sbwt none +sbwtdcpu none +sbwtdio none
            - name: RABBITMQ_DEFAULT_USER
              value: caramelo
            - name: RABBITMQ_DEFAULT_PASS
              valueFrom:
                secretKeyRef:
                  name: caramelo-bundled
                  key: rabbitmq-password
            - name: MEMORY
              valueFrom:
                resourceFieldRef:
                  resource: limits.memory
            - name: RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS
              value: -rabbit total_memory_available_override_value $(MEMORY) -rabbit disk_free_limit 1000000000 -rabbit default_policies [{operator,[{<<"delivery">>,[{<<"delivery_limit">>,1000000}]}]}]
          ports:
            - name: amqp
              containerPort: 5672
            - name: management
              containerPort: 15672
            - name: metrics
              containerPort: 15692
          startupProbe:
            exec:
              command:
                - bash
                - -c
                - ': </dev/tcp/127.0.0.1/5672 && rabbitmqctl -q import_definitions /caramelo/policies.json'
            timeoutSeconds: 120
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            tcpSocket:
              port: amqp
            periodSeconds: 20
            timeoutSeconds: 10
            failureThreshold: 6
          readinessProbe:
            tcpSocket:
              port: amqp
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 200m
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: data
              mountPath: /var/lib/rabbitmq
            - name: scratch
              mountPath: /var/log/rabbitmq
              subPath: log
            - name: check
              mountPath: /caramelo
              readOnly: true
            - name: scratch
              mountPath: /tmp
              subPath: tmp
      volumes:
        - name: scratch
          emptyDir:
            sizeLimit: 256Mi
        - name: check
          configMap:
            name: caramelo-check-volume
  volumeClaimTemplates:
    - metadata:
        name: data
        labels:
          app.kubernetes.io/name: caramelo
          app.kubernetes.io/instance: caramelo
          app.kubernetes.io/component: rabbitmq
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 4Gi
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: caramelo-check-volume
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
data:
  check-volume.sh: |
    #!/bin/sh
    # Runs in the image of a bundled server before the server starts:
    #   check-volume.sh rabbitmq|postgresql|redis FOLDER SETTING [COMMAND...]
    # It ends with status 1 if the volume was filled by another version, since this one can't read it or would change it for good.
    # Otherwise it runs the command, if there is one. It never writes. SETTING is the name of the setting for the server's image.
    set -eu
    server=$1 folder=$2 setting=$3
    shift 3

    # The first number in the first line that a program prints.
    major() {
        "$@" 2>/dev/null | sed -n '1s/^[^0-9]*\([0-9]\{1,\}\).*/\1/p'
    }

    there=
    case $server in
        postgresql)
            name=PostgreSQL
            here=$(major postgres --version)
            if [ -s "$folder/PG_VERSION" ]; then there=$(cat "$folder/PG_VERSION"); fi
            image=postgres:$there
            ;;
        rabbitmq)
            name=RabbitMQ
            here=$(major echo "${RABBITMQ_VERSION:-$(rabbitmqctl version)}")
            # RabbitMQ 4 can read what 3.13 has left with the flag message_containers, and checks the others itself.
            case $(cat "$folder"/mnesia/*-feature_flags 2>/dev/null) in
                *rabbitmq_4.0.0*) there=4 image=rabbitmq:4.3-management ;;
                *message_containers*) ;;
                ?*) there=3 image=rabbitmq:3.10-management ;;
            esac
            ;;
        redis)
            name=Redis
            here=$(major redis-server --version)
            # The log's base file begins with names and values, among them the version that wrote it.
            there=$(head -c 200 "$folder"/appendonlydir/*.base.rdb 2>/dev/null | LC_ALL=C tr -cs '[:alnum:].-' '\n' |
                sed -n '/-ver$/{n;s/\..*//p;q;}')
            image=redis:$there
            ;;
    esac

    if [ -n "$here" ] && [ -n "$there" ] && [ "$here" != "$there" ]; then
        cat >&2 <<END
    Not started: the data in this volume is from $name $there, but this is $name $here. Nothing was changed.
    To go on with the data, set $setting to the image that it had, such as $image.
    ${KUBERNETES_SERVICE_HOST:+If this pod stays after that, delete it.
    }How to move everything to new servers: docs/operating/move-servers.md.
    END
        exit 1
    fi
    exec "$@"
  policies.json: |
    {
      "vhosts": [
        {"name": "/"}
      ],
      "policies": [
        {"vhost": "/", "name": "caramelo-door", "pattern": "^(booking-intake\\.aftersales|booking-intake\\.groups|booking-intake\\.holds|booking-intake\\.requests)$", "apply-to": "queues", "priority": 0, "definition": {"max-length": 1000000, "max-length-bytes": 1073741824, "overflow": "reject-publish", "dead-letter-exchange": "dead-letters", "dead-letter-strategy": "at-least-once", "delivery-limit": 1000000}},
        {"vhost": "/", "name": "caramelo-commands", "pattern": "^(booking-intake\\.changes|booking-intake\\.mails|booking-intake\\.records)$", "apply-to": "queues", "priority": 0, "definition": {"overflow": "reject-publish", "dead-letter-exchange": "dead-letters", "dead-letter-strategy": "at-least-once", "delivery-limit": 1000000}},
        {"vhost": "/", "name": "caramelo-queries", "pattern": "^(assistant\\.health|assistant\\.questions|booking-intake\\.aftersales-queries|booking-intake\\.health|booking-intake\\.lists|booking-intake\\.queries|booking-intake\\.searches|candy-accounting\\.health|dead-letter\\.health|dead-letter\\.operations|notifier\\.health|pricing\\.health|pricing\\.quotes|stats\\.forecasts|stats\\.health|stats\\.queries)$", "apply-to": "queues", "priority": 0, "definition": {"max-length": 10000, "max-length-bytes": 67108864, "overflow": "drop-head", "delivery-limit": 1000000}},
        {"vhost": "/", "name": "caramelo-letters", "pattern": "^(dead-letters)$", "apply-to": "queues", "priority": 0, "definition": {"max-length": 1000000, "max-length-bytes": 1073741824, "overflow": "reject-publish", "delivery-limit": 1000000}},
        {"vhost": "/", "name": "caramelo-work", "pattern": "^(booking-intake\\.aftersales\\.quarantine|booking-intake\\.changes\\.quarantine|booking-intake\\.groups\\.quarantine|booking-intake\\.holds\\.quarantine|booking-intake\\.mails\\.quarantine|booking-intake\\.priced(\\.quarantine)?|booking-intake\\.records\\.quarantine|booking-intake\\.refused(\\.quarantine)?|booking-intake\\.replays(\\.quarantine)?|booking-intake\\.requests\\.quarantine|candy-accounting\\.checkpoints(\\.quarantine)?|candy-accounting\\.confirmed(\\.quarantine)?|dead-letter\\.replays|notifier\\.changed(\\.quarantine)?|notifier\\.resends(\\.quarantine)?|notifier\\.settled(\\.quarantine)?|notifier\\.welcomes(\\.quarantine)?|pricing\\.accepted(\\.quarantine)?|retry\\.10min|retry\\.1s|retry\\.2min|retry\\.30s|retry\\.5s|stats\\.checkpoints(\\.quarantine)?|stats\\.settled(\\.quarantine)?)$", "apply-to": "queues", "priority": 0, "definition": {"delivery-limit": 1000000}},
        {"vhost": "/", "name": "caramelo-store", "pattern": "^(booking-intake\\.database|dead-letter\\.store|dead-letter\\.store\\..*)$", "apply-to": "queues", "priority": 0, "definition": {"queue-leader-locator": "client-local"}}
      ]
    }
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: caramelo-chaos
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: test
spec:
  suspend: true
  schedule: '@yearly'
  jobTemplate:
    spec:
      backoffLimit: 0
      template:
        metadata:
          labels:
            helm.sh/chart: caramelo-2.1.0
            app.kubernetes.io/version: 2.1.0
            app.kubernetes.io/managed-by: Helm
            app.kubernetes.io/part-of: caramelo
            app.kubernetes.io/name: caramelo
            app.kubernetes.io/instance: caramelo
            app.kubernetes.io/component: test
            example.com/cost-centre: '42'
          annotations:
            example.com/team: bookings
            kubectl.kubernetes.io/default-container: chaos
        spec:
          terminationGracePeriodSeconds: 120
          restartPolicy: Never
          automountServiceAccountToken: false
          enableServiceLinks: false
          securityContext:
            runAsNonRoot: true
            runAsUser: 10001
            runAsGroup: 10001
            fsGroup: 10001
            fsGroupChangePolicy: OnRootMismatch
            seccompProfile:
              type: RuntimeDefault
          imagePullSecrets:
            - name: registry
          nodeSelector:
            kubernetes.io/os: linux
          tolerations:
            - effect: NoSchedule
              key: batch
              operator: Exists
          containers:
            - name: chaos
              image: registry.example.com/caramelo@sha256:0000000000000000000000000000000000000000000000000000000000000000
              imagePullPolicy: IfNotPresent
              command:
                - sh
                - -ec
                - |-
                  mkfifo /dev/shm/report
                  exec 3>/dev/shm/report
                  exec caramelo-chaos --amqp-url - --yes --json --html /dev/shm/report --seconds "$CHAOS_SECONDS" --rate "$CHAOS_RATE" <<END
                  $AMQP_URL
                  END
              env:
                - name: RABBITMQ_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      name: caramelo-bundled
                      key: rabbitmq-password
                - name: AMQP_URL
                  value: amqp://caramelo:$(RABBITMQ_PASSWORD)@caramelo-rabbitmq:5672/
                - name: CHAOS_RATE
                  value: '30'
                - name: CHAOS_SECONDS
                  value: '300'
                - name: TLS_CA_FILE
                  value: /etc/caramelo/ca.crt
                - name: TLS_CERT_FILE
                  value: /etc/caramelo-certificate/tls.crt
                - name: TLS_KEY_FILE
                  value: /etc/caramelo-certificate/tls.key
              resources:
                requests:
                  cpu: 10m
                  memory: 32Mi
                limits:
                  memory: 1Gi
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities:
                  drop:
                    - ALL
              volumeMounts:
                - name: ca
                  mountPath: /etc/caramelo
                  readOnly: true
                - name: certificate
                  mountPath: /etc/caramelo-certificate
                  readOnly: true
            - name: report
              image: registry.example.com/caramelo@sha256:0000000000000000000000000000000000000000000000000000000000000000
              imagePullPolicy: IfNotPresent
              command:
                - sh
                - -ec
                - until [ -p /dev/shm/report ]; do sleep 1; done; exec cat /dev/shm/report
              resources:
                requests:
                  cpu: 1m
                  memory: 8Mi
                limits:
                  memory: 32Mi
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities:
                  drop:
                    - ALL
          volumes:
            - name: ca
              secret:
                secretName: authorities
                items:
                  - key: ca.crt
                    path: ca.crt
            - name: certificate
              secret:
                secretName: certificate
                defaultMode: 288
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: caramelo-doctor
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: doctor
spec:
  schedule: '@hourly'
  concurrencyPolicy: Forbid
  successfulJobsHistoryLimit: 1
  failedJobsHistoryLimit: 1
  jobTemplate:
    metadata:
      labels:
        helm.sh/chart: caramelo-2.1.0
        app.kubernetes.io/version: 2.1.0
        app.kubernetes.io/managed-by: Helm
        app.kubernetes.io/part-of: caramelo
        app.kubernetes.io/name: caramelo
        app.kubernetes.io/instance: caramelo
        app.kubernetes.io/component: doctor
    spec:
      backoffLimit: 0
      activeDeadlineSeconds: 240
      ttlSecondsAfterFinished: 86400
      template:
        metadata:
          labels:
            helm.sh/chart: caramelo-2.1.0
            app.kubernetes.io/version: 2.1.0
            app.kubernetes.io/managed-by: Helm
            app.kubernetes.io/part-of: caramelo
            app.kubernetes.io/name: caramelo
            app.kubernetes.io/instance: caramelo
            app.kubernetes.io/component: doctor
            example.com/cost-centre: '42'
          annotations:
            example.com/team: bookings
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          enableServiceLinks: false
          securityContext:
            runAsNonRoot: true
            runAsUser: 10001
            runAsGroup: 10001
            fsGroup: 10001
            fsGroupChangePolicy: OnRootMismatch
            seccompProfile:
              type: RuntimeDefault
          imagePullSecrets:
            - name: registry
          nodeSelector:
            kubernetes.io/os: linux
          tolerations:
            - effect: NoSchedule
              key: batch
              operator: Exists
          containers:
            - name: doctor
              image: registry.example.com/caramelo@sha256:0000000000000000000000000000000000000000000000000000000000000000
              imagePullPolicy: IfNotPresent
              command:
                - sh
                - -ec
                - |-
                  for delay in 0 2 4 8 8 8; do
                      sleep $delay
                      dead-letter doctor && exit || status=$?
                      [ $status = 4 ] || break
                  done
                  exit $status
              env:
                - name: RABBITMQ_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      name: caramelo-bundled
                      key: rabbitmq-password
                - name: AMQP_URL
                  value: amqp://caramelo:$(RABBITMQ_PASSWORD)@caramelo-rabbitmq:5672/
                - name: AMQP_TOPOLOGY
                  value: declare
                - name: TLS_CA_FILE
                  value: /etc/caramelo/ca.crt
                - name: TLS_CERT_FILE
                  value: /etc/caramelo-certificate/tls.crt
                - name: TLS_KEY_FILE
                  value: /etc/caramelo-certificate/tls.key
              resources:
                requests:
                  cpu: 10m
                  memory: 32Mi
                limits:
                  memory: 256Mi
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities:
                  drop:
                    - ALL
              volumeMounts:
                - name: ca
                  mountPath: /etc/caramelo
                  readOnly: true
                - name: certificate
                  mountPath: /etc/caramelo-certificate
                  readOnly: true
          volumes:
            - name: ca
              secret:
                secretName: authorities
                items:
                  - key: ca.crt
                    path: ca.crt
            - name: certificate
              secret:
                secretName: certificate
                defaultMode: 288
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: caramelo-doctor
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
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
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: caramelo
              app.kubernetes.io/instance: caramelo
              app.kubernetes.io/component: rabbitmq
      ports:
        - port: management
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: caramelo-doctor
  namespace: caramelo
  labels:
    app.kubernetes.io/component: doctor
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/version: 2.1.0
    helm.sh/chart: caramelo-2.1.0
    release: prometheus
spec:
  groups:
    - name: caramelo.doctor
      rules:
        - alert: CarameloDoctorFails
          expr: max by (namespace, cronjob) (kube_cronjob_status_last_schedule_time{namespace="caramelo", cronjob="caramelo-doctor"}) unless on (namespace, cronjob) kube_cronjob_status_last_successful_time{namespace="caramelo", cronjob="caramelo-doctor"} >= kube_cronjob_status_last_schedule_time{namespace="caramelo", cronjob="caramelo-doctor"}
          for: 9m
          labels:
            severity: critical
          annotations:
            summary: The scheduled check of the broker fails
            description: Messages may be lost or stuck. The log of the failed Job names the problem and the repair.
            runbook_url: https://git.example.com/caramelo/helm/README.md#caramelodoctorfails
        - alert: CarameloDoctorUnmonitored
          expr: absent(kube_cronjob_info{namespace="caramelo", cronjob="caramelo-doctor"})
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: Prometheus has no metrics about the scheduled check of the broker
            description: Without kube-state-metrics, a failed check raises no alert.
            runbook_url: https://git.example.com/caramelo/helm/README.md#caramelodoctorunmonitored
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: caramelo
  namespace: caramelo
  labels:
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/version: 2.1.0
    helm.sh/chart: caramelo-2.1.0
    release: prometheus
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: caramelo
      app.kubernetes.io/instance: caramelo
    matchExpressions:
      - key: app.kubernetes.io/component
        operator: In
        values:
          - assistant
          - booking-intake
          - candy-accounting
          - dead-letter
          - notifier
          - pricing
          - stats
  podMetricsEndpoints:
    - port: ops
      path: /metrics
      interval: 15s
      relabelings:
        - sourceLabels:
            - __meta_kubernetes_pod_label_app_kubernetes_io_component
          targetLabel: service
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: caramelo
  namespace: caramelo
  labels:
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/version: 2.1.0
    helm.sh/chart: caramelo-2.1.0
    release: prometheus
spec:
  groups:
    - name: caramelo.outcomes
      rules:
        - record: caramelo:slow_outcomes:ratio5m
          expr: 1 - sum by (namespace) (rate(caramelo_booking_duration_seconds_bucket{le=~"5|5[.]0"}[5m])) / sum by (namespace) (rate(caramelo_booking_duration_seconds_count[5m]))
        - record: caramelo:slow_outcomes:ratio30m
          expr: 1 - sum by (namespace) (rate(caramelo_booking_duration_seconds_bucket{le=~"5|5[.]0"}[30m])) / sum by (namespace) (rate(caramelo_booking_duration_seconds_count[30m]))
        - record: caramelo:slow_outcomes:ratio1h
          expr: 1 - sum by (namespace) (rate(caramelo_booking_duration_seconds_bucket{le=~"5|5[.]0"}[1h])) / sum by (namespace) (rate(caramelo_booking_duration_seconds_count[1h]))
        - record: caramelo:slow_outcomes:ratio6h
          expr: 1 - sum by (namespace) (rate(caramelo_booking_duration_seconds_bucket{le=~"5|5[.]0"}[6h])) / sum by (namespace) (rate(caramelo_booking_duration_seconds_count[6h]))
        - alert: CarameloOutcomesSlow
          expr: caramelo:slow_outcomes:ratio5m > 14.4 * 0.01 and caramelo:slow_outcomes:ratio1h > 14.4 * 0.01
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: '{{ $value | humanizePercentage }} of the outcomes take longer than 5 s'
            description: The objective is 99 % within 5 s; at this rate its monthly budget is gone in two days.
            runbook_url: https://git.example.com/caramelo/helm/README.md#caramelooutcomesslow
        - alert: CarameloOutcomesSlowly
          expr: caramelo:slow_outcomes:ratio30m > 6 * 0.01 and caramelo:slow_outcomes:ratio6h > 6 * 0.01
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: '{{ $value | humanizePercentage }} of the outcomes take longer than 5 s, for hours'
            description: The objective is 99 % within 5 s; at this rate its monthly budget is gone in five days.
            runbook_url: https://git.example.com/caramelo/helm/README.md#caramelooutcomesslow
        - alert: CarameloBookingsStuck
          expr: max by (namespace) (caramelo_stuck_bookings) > 0
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: '{{ $value }} bookings are pending although nothing waits for them'
            description: booking-intake sends such bookings again, up to five times. That has not helped so far.
            runbook_url: https://git.example.com/caramelo/helm/README.md#caramelobookingsstuck
        - alert: CarameloNoConfirmations
          expr: max by (namespace) (delta(caramelo_stuck_bookings[5m])) > 0 unless sum by (namespace) (rate(caramelo_booking_duration_seconds_count[5m])) > 0
          for: 6m
          labels:
            severity: critical
          annotations:
            summary: More and more bookings are stuck, and none is confirmed
            description: The messages between booking-intake and pricing are lost or become dead letters.
            runbook_url: https://git.example.com/caramelo/helm/README.md#caramelonoconfirmations
        - alert: CarameloBookingsStalled
          expr: max by (namespace, queue) (avg_over_time(caramelo_stalled{ queue=~"booking-intake[.](requests|groups|holds|priced|aftersales|changes)|pricing[.]accepted"}[1m])) > 0.5
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: Messages of {{ $labels.queue }} make no progress or fail repeatedly
            description: Their senders receive no outcome. Run `bookings health` to see the cause.
            runbook_url: https://git.example.com/caramelo/helm/README.md#caramelobookingsstalled
        - alert: CarameloWorkStalled
          expr: max by (namespace, queue) (avg_over_time(caramelo_stalled{ queue!~"booking-intake[.](requests|groups|holds|priced|aftersales|changes)|pricing[.]accepted"}[1m])) > 0.5
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: Messages of {{ $labels.queue }} make no progress or fail repeatedly
            description: Bookings continue, but mails, statistics or queries may not. Run `bookings health` to see the cause.
            runbook_url: https://git.example.com/caramelo/helm/README.md#carameloworkstalled
        - alert: CarameloDatabaseWentBack
          expr: time() - max by (namespace) (caramelo_database_went_back_seconds > 0) < 6 * 3600
          labels:
            severity: critical
          annotations:
            summary: PostgreSQL went back in time
            description: Confirmed bookings, cancellations or erasures may be missing. Their commands must be repeated.
            runbook_url: https://git.example.com/caramelo/helm/README.md#caramelodatabasewentback
        - alert: CarameloDatabaseReplaced
          expr: time() - max by (namespace) (caramelo_database_replaced_seconds > 0) < 3600 unless time() - max by (namespace) (caramelo_database_went_back_seconds > 0) < 3600
          for: 2m
          labels:
            severity: warning
          annotations:
            summary: PostgreSQL was restored or has failed over, and no loss was seen
            description: Nothing is missing if the standby was synchronous, or the database was moved while it was idle.
            runbook_url: https://git.example.com/caramelo/helm/README.md#caramelodatabasereplaced
        - alert: CarameloCommandsWait
          expr: max by (namespace) (caramelo_inbox_oldest_seconds) > 600
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: A command has waited for {{ $value | humanizeDuration }}
            description: Its booking is pending, or its request may still be in a queue. Later commands about it wait, too.
            runbook_url: https://git.example.com/caramelo/helm/README.md#caramelocommandswait
        - alert: CarameloOffersOutdated
          expr: max by (namespace) (caramelo_offers_outdated_seconds) > 300
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: Flights have waited for their new prices for {{ $value | humanizeDuration }}
            description: Former prices stay on sale, new flights are not on sale, and the commands that changed them get no reply.
            runbook_url: https://git.example.com/caramelo/helm/README.md#caramelooffersoutdated
        - alert: CarameloInboxFull
          expr: max by (namespace) (max_over_time(caramelo_inbox_full[2m])) > 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: The inbox of booking-intake is full
            description: Further changes, cancellations, fares and flight commands wait in the broker, in their order of arrival.
            runbook_url: https://git.example.com/caramelo/helm/README.md#carameloinboxfull
        - alert: CarameloFiguresDiffer
          expr: max by (namespace) (caramelo_missing_parts) > 0
          for: 30m
          labels:
            severity: warning
          annotations:
            summary: '{{ $value }} parts of the report differ from the bookings'
            description: stats counts them again by itself, but that does not end.
            runbook_url: https://git.example.com/caramelo/helm/README.md#caramelofiguresdiffer
    - name: caramelo.queues
      rules:
        - alert: CarameloNoConsumer
          expr: max by (namespace, vhost, queue) (max_over_time(rabbitmq_detailed_queue_consumers{queue=~"booking-intake\\.requests|booking-intake\\.groups|booking-intake\\.holds|booking-intake\\.lists|booking-intake\\.priced|booking-intake\\.records|booking-intake\\.changes|booking-intake\\.queries|booking-intake\\.aftersales|booking-intake\\.aftersales-queries|booking-intake\\.searches|booking-intake\\.mails|booking-intake\\.refused|booking-intake\\.replays|pricing\\.accepted|pricing\\.quotes|candy-accounting\\.confirmed|candy-accounting\\.checkpoints|stats\\.settled|stats\\.checkpoints|stats\\.queries|stats\\.forecasts|notifier\\.settled|notifier\\.changed|notifier\\.resends|notifier\\.welcomes|dead-letters|dead-letter\\.operations|dead-letter\\.replays"}[1m])) == 0 or (max by (namespace, vhost, queue) (max_over_time(rabbitmq_detailed_queue_consumers{queue=~"assistant\\.questions"}[1m])) == 0 and on (namespace) up{service="assistant"}) or (max by (namespace, vhost, queue) (max_over_time(rabbitmq_detailed_queue_consumers{queue=~"assistant\\.questions"}[1m])) == 0 unless on (namespace) up{service=~"booking-intake|pricing|candy-accounting|stats|notifier|dead-letter|assistant"} and on () count(group by (namespace) (up{service="assistant"})) > sum(max by (namespace, vhost, queue) (max_over_time(rabbitmq_detailed_queue_consumers{queue=~"assistant\\.questions"}[1m])) > bool 0))
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: Nobody consumes {{ $labels.queue }}
            description: What arrives there waits; nothing is lost.
            runbook_url: https://git.example.com/caramelo/helm/README.md#caramelonoconsumer
        - alert: CarameloPhantomConsumer
          expr: max by (namespace, vhost, queue) (min_over_time(rabbitmq_detailed_queue_messages_ready{ queue=~"dead-letters|(booking-intake|pricing|candy-accounting|stats|notifier|dead-letter|assistant)[.].*", queue!~"booking-intake[.]database.*|dead-letter[.]store.*"}[1m])) > 0 and max by (namespace, vhost, queue) (max_over_time(rabbitmq_detailed_queue_messages_unacked[1m])) == 0 and max by (namespace, vhost, queue) (rabbitmq_detailed_queue_consumers) > 0
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: '{{ $labels.queue }} has a consumer that gets nothing, and {{ $value }} messages'
            description: The service has reconnected, which has not helped.
            runbook_url: https://git.example.com/caramelo/helm/README.md#caramelophantomconsumer
        - record: caramelo:consumed_messages:rate5m
          expr: sum by (namespace, queue) (label_replace(rate(messaging_client_consumed_messages_total[5m]), "queue", "$1", "messaging_destination_name", "(.*)"))
        - alert: CarameloNoProgress
          expr: (max by (namespace, vhost, queue) (min_over_time(rabbitmq_detailed_queue_messages_unacked[1m])) > 0 or on (namespace, queue) sum by (namespace, queue) (min_over_time(caramelo_in_flight[1m])) > 0) and on (namespace, queue) caramelo:consumed_messages:rate5m == 0 or on (queue) (max by (namespace, vhost, queue) (min_over_time(rabbitmq_detailed_queue_messages_unacked[1m])) > 0 and on (queue) sum by (queue) (caramelo:consumed_messages:rate5m) == 0)
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: The consumers of {{ $labels.queue }} hold {{ $value }} messages and finish none
            description: They wait for a server that is away, which /readyz names, or hang.
            runbook_url: https://git.example.com/caramelo/helm/README.md#caramelonoprogress
        - alert: CarameloBacklogGrows
          expr: max by (namespace, vhost, queue) (rabbitmq_detailed_queue_messages_ready{queue!~"retry\\..*|booking-intake[.]database.*|dead-letter[.]store.*"}) > 1000 and max by (namespace, vhost, queue) (deriv(rabbitmq_detailed_queue_messages_ready[10m])) > 0
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: '{{ $value }} messages wait in {{ $labels.queue }}, and their number grows'
            description: More messages arrive than the replicas of its service can handle.
            runbook_url: https://git.example.com/caramelo/helm/README.md#caramelobackloggrows
        - alert: CarameloLongWait
          expr: max by (namespace, queue) (caramelo_oldest_message_age_seconds) > 60
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: The oldest message of {{ $labels.queue }} is {{ $value | humanizeDuration }} old
            description: Measured from its publishing, by the publisher's clock; for a message that is tried again, from its return.
            runbook_url: https://git.example.com/caramelo/helm/README.md#caramelolongwait
        - alert: CarameloRetryQueueStuck
          expr: max by (namespace, vhost, queue) (rabbitmq_detailed_queue_messages{queue=~"retry\\..*"} - rabbitmq_detailed_queue_messages_ready - rabbitmq_detailed_queue_messages_unacked) > 0
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: '{{ $value }} messages do not come back from {{ $labels.queue }}'
            description: Their queue is missing or full. The broker tries again every three minutes.
            runbook_url: https://git.example.com/caramelo/helm/README.md#carameloretryqueuestuck
    - name: caramelo.publishers
      rules:
        - alert: CarameloOutcomeQueueFills
          expr: max by (namespace, vhost, queue) (rabbitmq_detailed_queue_messages_ready{queue=~"[^.]+\\.outcomes"}) > 20000 or max by (namespace, vhost, queue) (rabbitmq_detailed_queue_messages_ready{queue=~"[^.]+\\.outcomes"}) and max by (namespace, vhost, queue) (rabbitmq_detailed_queue_messages_ready_bytes) > 16 * 1024 * 1024
          labels:
            severity: warning
          annotations:
            summary: '{{ $value }} unread outcomes are filling {{ $labels.queue }}'
            description: The publisher reads too slowly or not at all. At 64 MiB, the queue refuses events, which are then kept for a week.
            runbook_url: https://git.example.com/caramelo/helm/README.md#caramelooutcomequeuefills
        - record: caramelo:unread_outcomes
          expr: max by (namespace, vhost, queue) (rabbitmq_detailed_queue_messages{queue=~"[^.]+\\.outcomes"})
        - alert: CarameloOutcomesUnread
          expr: caramelo:unread_outcomes and min_over_time(caramelo:unread_outcomes[2d]) > 0 and count_over_time(caramelo:unread_outcomes[1d] offset 2d)
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.queue }} has not been empty for 2 days, and has {{ $value }} unread outcomes'
            description: The publisher has probably stopped reading. The queue drops each outcome after 7 days.
            runbook_url: https://git.example.com/caramelo/helm/README.md#caramelooutcomesunread
    - name: caramelo.failures
      rules:
        - alert: CarameloDeadLetters
          expr: sum by (namespace, queue, reason) (caramelo_dead_letters_total unless caramelo_dead_letters_total offset 15m or increase(caramelo_dead_letters_total[15m])) > 0
          labels:
            severity: warning
          annotations:
            summary: '{{ $value | humanize }} dead letters from {{ $labels.queue }}: {{ $labels.reason }}'
            description: Each is kept whole, and has no effect until it is replayed.
            runbook_url: https://git.example.com/caramelo/helm/README.md#caramelodeadletters
        - alert: CarameloMailsWait
          expr: max by (namespace) (caramelo_waiting_mails) > 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: '{{ $value }} messages with mails wait, and a replica of notifier has no SMTP_URL'
            description: The passengers have not been told. The mails use the broker's disk until a mail server is set.
            runbook_url: https://git.example.com/caramelo/helm/README.md#caramelomailswait
        - alert: CarameloPublishesRefused
          expr: sum by (namespace, service, exchange, routing_key) ( caramelo_publishes_refused_total unless caramelo_publishes_refused_total offset 15m or increase(caramelo_publishes_refused_total[15m])) > 0
          labels:
            severity: warning
          annotations:
            summary: RabbitMQ refuses messages from {{ $labels.service }} to exchange "{{ $labels.exchange }}" with key "{{ $labels.routing_key }}"
            description: A queue that is bound for this key is probably full. Its listener misses events until the queue has room.
            runbook_url: https://git.example.com/caramelo/helm/README.md#caramelopublishesrefused
        - alert: CarameloRetries
          expr: sum by (namespace, queue) (rate(caramelo_retried_messages_total[10m])) / on (namespace, queue) sum by (namespace, queue) (label_replace(rate(messaging_client_consumed_messages_total[10m]), "queue", "$1", "messaging_destination_name", "(.*)")) > 0.05
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: '{{ $value | humanizePercentage }} of the messages of {{ $labels.queue }} fail and are tried again'
            description: After five tries, about 13 minutes, they become dead letters.
            runbook_url: https://git.example.com/caramelo/helm/README.md#carameloretries
        - alert: CarameloQuarantineDies
          expr: sum by (namespace, service) (caramelo_quarantine_ended_processes_total unless caramelo_quarantine_ended_processes_total offset 15m or increase(caramelo_quarantine_ended_processes_total[15m])) > 0
          labels:
            severity: warning
          annotations:
            summary: A message kills {{ $labels.service }}
            description: It is handled in a separate process, and after four starts it becomes a dead letter (killed_consumer).
            runbook_url: https://git.example.com/caramelo/helm/README.md#carameloquarantinedies
        - alert: CarameloBackgroundWorkFails
          expr: max by (namespace, service, work) (caramelo_background_failures) >= 3
          for: 1m
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.service }} has failed {{ $value }} times in a row: {{ $labels.work }}'
            description: Bookings go on. What this work looks after piles up, or stays as it is.
            runbook_url: https://git.example.com/caramelo/helm/README.md#caramelobackgroundworkfails
    - name: caramelo.connections
      rules:
        - alert: CarameloBrokerBlocked
          expr: max by (namespace) (rabbitmq_alarms_memory_used_watermark) > 0 or max by (namespace) (rabbitmq_alarms_free_disk_space_watermark) > 0 or max by (namespace) (caramelo_broker_blocked) > 0
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: RabbitMQ takes no messages
            description: Its memory or disk alarm is on. Publishers wait; nothing is lost.
            runbook_url: https://git.example.com/caramelo/helm/README.md#caramelobrokerblocked
        - alert: CarameloReconnects
          expr: sum by (namespace, service) (increase(caramelo_reconnects_total[10m])) > 20
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.service }} has reconnected {{ $value | humanize }} times in 10 minutes'
            description: Connections are lost repeatedly. Unacknowledged messages are delayed and processed again, which is harmless.
            runbook_url: https://git.example.com/caramelo/helm/README.md#carameloreconnects
        - alert: CarameloPoolExhausted
          expr: min_over_time(db_client_connection_pending_requests[1m]) > 0
          for: 4m
          labels:
            severity: warning
          annotations:
            summary: '{{ $value }} tasks of {{ $labels.service }} wait for a connection to PostgreSQL'
            description: All connections of its pool have been in use for five minutes.
            runbook_url: https://git.example.com/caramelo/helm/README.md#caramelopoolexhausted
        - alert: CarameloReplicaWarning
          expr: max by (namespace, service, part) (caramelo_warning) > 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.service }} works, but needs attention: {{ $labels.part }}'
            description: Work can stop at the next reconnection, or data can be lost. Run `bookings health` to see the cause.
            runbook_url: https://git.example.com/caramelo/helm/README.md#carameloreplicawarning
        - alert: CarameloServiceDown
          expr: sum by (namespace, service) (up{service=~"booking-intake|pricing|candy-accounting|stats|notifier|dead-letter|assistant"}) == 0
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: No replica of {{ $labels.service }} answers
            description: Its queues fill; nothing is lost.
            runbook_url: https://git.example.com/caramelo/helm/README.md#carameloservicedown
        - alert: CarameloServiceNotReady
          expr: max by (namespace, service) (caramelo_ready) == 0 or max by (namespace, service) (avg_over_time(caramelo_ready[1m])) < 0.5
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: No replica of {{ $labels.service }} is ready
            description: A server is unavailable, or a queue or a permission is missing. Run `bookings health` to see the error.
            runbook_url: https://git.example.com/caramelo/helm/README.md#carameloservicenotready
        - record: caramelo:installations
          expr: group by (namespace) (last_over_time(caramelo_version[1h]))
        - alert: CarameloServiceMissing
          expr: label_replace(caramelo:installations unless on (namespace) up{service="booking-intake"}, "service", "booking-intake", "", "") or label_replace(caramelo:installations unless on (namespace) up{service="pricing"}, "service", "pricing", "", "") or label_replace(caramelo:installations unless on (namespace) up{service="candy-accounting"}, "service", "candy-accounting", "", "") or label_replace(caramelo:installations unless on (namespace) up{service="stats"}, "service", "stats", "", "") or label_replace(caramelo:installations unless on (namespace) up{service="notifier"}, "service", "notifier", "", "") or label_replace(caramelo:installations unless on (namespace) up{service="dead-letter"}, "service", "dead-letter", "", "")
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: Prometheus finds no replica of {{ $labels.service }}
            description: The service is scaled to zero, cannot be scheduled, or is not scraped.
            runbook_url: https://git.example.com/caramelo/helm/README.md#carameloservicemissing
        - alert: CarameloBrokerNotScraped
          expr: group by (namespace) (caramelo_version) unless on () rabbitmq_detailed_queue_consumers
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: Prometheus has no metrics of RabbitMQ's queues
            description: The alerts about backlogs, consumers and unread outcomes cannot fire.
            runbook_url: https://git.example.com/caramelo/helm/README.md#caramelobrokernotscraped
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: caramelo-rabbitmq
  namespace: caramelo
  labels:
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/version: 2.1.0
    helm.sh/chart: caramelo-2.1.0
    release: prometheus
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: caramelo
      app.kubernetes.io/instance: caramelo
      app.kubernetes.io/component: rabbitmq
  endpoints:
    - port: metrics
      path: /metrics
      interval: 15s
    - port: metrics
      path: /metrics/detailed
      params:
        family:
          - queue_coarse_metrics
          - queue_metrics
        vhost:
          - /
      interval: 15s
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: caramelo-assistant
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: assistant
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: caramelo
      app.kubernetes.io/instance: caramelo
      app.kubernetes.io/component: assistant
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
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: caramelo
              app.kubernetes.io/instance: caramelo
              app.kubernetes.io/component: rabbitmq
      ports:
        - port: amqp
    - ports:
        - port: 4318
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: observability
    - ports:
        - port: 443
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: caramelo-booking-intake
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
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
    - ports:
        - port: 4318
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: observability
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: caramelo-candy-accounting
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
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
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: caramelo
              app.kubernetes.io/instance: caramelo
              app.kubernetes.io/component: rabbitmq
      ports:
        - port: amqp
    - ports:
        - port: 4318
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: observability
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: caramelo-dead-letter
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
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
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: ingress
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
    - ports:
        - port: 4318
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: observability
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: caramelo-notifier
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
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
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: caramelo
              app.kubernetes.io/instance: caramelo
              app.kubernetes.io/component: rabbitmq
      ports:
        - port: amqp
    - ports:
        - port: 587
      to:
        - ipBlock:
            cidr: 192.0.2.25/32
    - ports:
        - port: 4318
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: observability
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: caramelo-pricing
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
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
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: caramelo
              app.kubernetes.io/instance: caramelo
              app.kubernetes.io/component: rabbitmq
      ports:
        - port: amqp
    - ports:
        - port: 4318
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: observability
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: caramelo-stats
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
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
    - ports:
        - port: 6379
        - port: 6380
    - ports:
        - port: 4318
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: observability
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: caramelo-postgresql
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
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
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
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
              app.kubernetes.io/component: assistant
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
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: sales
      ports:
        - port: amqp
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
      ports:
        - port: metrics
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: keda
      ports:
        - port: management
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: caramelo
              app.kubernetes.io/instance: caramelo
              app.kubernetes.io/component: doctor
      ports:
        - port: management
  egress: []
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: caramelo-test
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: test
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: caramelo
      app.kubernetes.io/instance: caramelo
      app.kubernetes.io/component: test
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
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: caramelo
              app.kubernetes.io/instance: caramelo
              app.kubernetes.io/component: rabbitmq
      ports:
        - port: amqp
---
apiVersion: v1
kind: Service
metadata:
  name: caramelo-dead-letter
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: dead-letter
spec:
  selector:
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: dead-letter
  ports:
    - name: ops
      port: 80
      targetPort: ops
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: caramelo-dead-letter
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: dead-letter
  annotations:
    example.com/login: required
spec:
  ingressClassName: nginx
  tls:
    - hosts:
        - letters.example.com
      secretName: letters-tls
  rules:
    - host: letters.example.com
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: caramelo-dead-letter
                port:
                  name: ops
---
apiVersion: v1
kind: Service
metadata:
  name: caramelo-stats
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: stats
spec:
  selector:
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: stats
  ports:
    - name: ops
      port: 80
      targetPort: ops
  sessionAffinity: ClientIP
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: caramelo-stats
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: stats
spec:
  tls:
    - hosts:
        - figures.example.com
      secretName: figures-tls
  rules:
    - host: figures.example.com
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: caramelo-stats
                port:
                  name: ops
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: caramelo-stunnel
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: stats
data:
  stunnel.conf: |-
    foreground = yes
    pid =
    syslog = no
    [redis]
    client = yes
    accept = 127.0.0.1:6379
    connect = redis.example.com:6380
    sni = redis.example.com
    checkHost = redis.example.com
    verifyChain = yes
    CAfile = /etc/caramelo/ca.crt
    sslVersionMin = TLSv1.2
---
apiVersion: v1
kind: Pod
metadata:
  name: caramelo-test
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: test
    example.com/cost-centre: '42'
  annotations:
    example.com/team: bookings
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    checkov.io/skip1: CKV_K8S_8=it runs once and ends
    checkov.io/skip2: CKV_K8S_9=likewise
spec:
  restartPolicy: Never
  automountServiceAccountToken: false
  enableServiceLinks: false
  securityContext:
    runAsNonRoot: true
    runAsUser: 10001
    runAsGroup: 10001
    fsGroup: 10001
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile:
      type: RuntimeDefault
  imagePullSecrets:
    - name: registry
  nodeSelector:
    kubernetes.io/os: linux
  tolerations:
    - effect: NoSchedule
      key: batch
      operator: Exists
  containers:
    - name: booking
      image: registry.example.com/caramelo@sha256:0000000000000000000000000000000000000000000000000000000000000000
      imagePullPolicy: IfNotPresent
      command:
        - sh
        - -ec
        - |-
          retry() {
              tries=0
              until "$@"; do
                  [ $((tries += 1)) -lt 20 ]
                  sleep 3
              done
          }
          list() { destinations=$(bookings destination list --json --timeout 10); }
          retry list
          case $destinations in
              *'"Bogotá"'*) destination=Bogotá ;;
              *) destination=$(printf %s "$destinations" | jq -rs 'first(.[].destinations[].destination)') ;;
          esac
          if [ -z "$destination" ]; then
              retry bookings report --json --timeout 10
              echo "booking-intake and stats answer. To test pricing too, register a destination and repeat the test."
              exit
          fi
          retry bookings quote --destination="$destination" --timeout 10
      env:
        - name: RABBITMQ_PASSWORD
          valueFrom:
            secretKeyRef:
              name: caramelo-bundled
              key: rabbitmq-password
        - name: AMQP_URL
          value: amqp://caramelo:$(RABBITMQ_PASSWORD)@caramelo-rabbitmq:5672/
        - name: TLS_CA_FILE
          value: /etc/caramelo/ca.crt
        - name: TLS_CERT_FILE
          value: /etc/caramelo-certificate/tls.crt
        - name: TLS_KEY_FILE
          value: /etc/caramelo-certificate/tls.key
      resources:
        requests:
          cpu: 10m
          memory: 32Mi
        limits:
          memory: 128Mi
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities:
          drop:
            - ALL
      volumeMounts:
        - name: ca
          mountPath: /etc/caramelo
          readOnly: true
        - name: certificate
          mountPath: /etc/caramelo-certificate
          readOnly: true
  volumes:
    - name: ca
      secret:
        secretName: authorities
        items:
          - key: ca.crt
            path: ca.crt
    - name: certificate
      secret:
        secretName: certificate
        defaultMode: 288
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: caramelo-assistant
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: assistant
  annotations:
    caramelo/replicas: autoscaler
spec:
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
      app.kubernetes.io/component: assistant
  template:
    metadata:
      labels:
        app.kubernetes.io/version: 2.1.0
        app.kubernetes.io/managed-by: Helm
        app.kubernetes.io/part-of: caramelo
        app.kubernetes.io/name: caramelo
        app.kubernetes.io/instance: caramelo
        app.kubernetes.io/component: assistant
        example.com/cost-centre: '42'
      annotations:
        example.com/team: bookings
    spec:
      serviceAccountName: caramelo-assistant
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
      imagePullSecrets:
        - name: registry
      containers:
        - name: assistant
          image: registry.example.com/caramelo@sha256:0000000000000000000000000000000000000000000000000000000000000000
          imagePullPolicy: IfNotPresent
          args:
            - sh
            - -c
            - case $POD_IPS in *:*) export HTTP_HOST=::;; esac; exec assistant
          env:
            - name: POD_IPS
              valueFrom:
                fieldRef:
                  fieldPath: status.podIPs
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: HTTP_HOST
              value: 0.0.0.0
            - name: HTTP_PORT
              value: '8080'
            - name: LOG_FORMAT
              value: json
            - name: LOG_LEVEL
              value: debug
            - name: OTEL_EXPORTER_OTLP_ENDPOINT
              value: http://collector.observability:4318
            - name: OTEL_RESOURCE_ATTRIBUTES
              value: k8s.pod.name=$(POD_NAME),k8s.namespace.name=caramelo
            - name: OTEL_TRACES_SAMPLER
              value: parentbased_traceidratio
            - name: OTEL_TRACES_SAMPLER_ARG
              value: '0.05'
            - name: TLS_CA_FILE
              value: /etc/caramelo/ca.crt
            - name: TLS_CERT_FILE
              value: /etc/caramelo-certificate/tls.crt
            - name: TLS_KEY_FILE
              value: /etc/caramelo-certificate/tls.key
            - name: RABBITMQ_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: caramelo-bundled
                  key: rabbitmq-password
            - name: AMQP_URL
              value: amqp://caramelo:$(RABBITMQ_PASSWORD)@caramelo-rabbitmq:5672/
            - name: LLM_URL
              value: https://llm.example.com/v1
            - name: LLM_MODEL
              value: some-model
            - name: LLM_API_KEY
              valueFrom:
                secretKeyRef:
                  name: llm
                  key: key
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
          volumeMounts:
            - name: ca
              mountPath: /etc/caramelo
              readOnly: true
            - name: certificate
              mountPath: /etc/caramelo-certificate
              readOnly: true
      volumes:
        - name: ca
          secret:
            secretName: authorities
            items:
              - key: ca.crt
                path: ca.crt
        - name: certificate
          secret:
            secretName: certificate
            defaultMode: 288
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
              app.kubernetes.io/component: assistant
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          matchLabelKeys:
            - pod-template-hash
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: caramelo
              app.kubernetes.io/instance: caramelo
              app.kubernetes.io/component: assistant
      nodeSelector:
        kubernetes.io/os: linux
      tolerations:
        - effect: NoSchedule
          key: batch
          operator: Exists
      priorityClassName: high
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: caramelo-assistant
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: assistant
automountServiceAccountToken: false
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: caramelo-assistant
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: assistant
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: caramelo
      app.kubernetes.io/instance: caramelo
      app.kubernetes.io/component: assistant
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: caramelo-booking-intake
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: booking-intake
  annotations:
    caramelo/replicas: autoscaler
spec:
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
        app.kubernetes.io/managed-by: Helm
        app.kubernetes.io/part-of: caramelo
        app.kubernetes.io/name: caramelo
        app.kubernetes.io/instance: caramelo
        app.kubernetes.io/component: booking-intake
        example.com/cost-centre: '42'
      annotations:
        example.com/team: bookings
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
      imagePullSecrets:
        - name: registry
      containers:
        - name: booking-intake
          image: registry.example.com/caramelo@sha256:0000000000000000000000000000000000000000000000000000000000000000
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
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: HTTP_HOST
              value: 0.0.0.0
            - name: HTTP_PORT
              value: '8080'
            - name: LOG_FORMAT
              value: json
            - name: LOG_LEVEL
              value: debug
            - name: OTEL_EXPORTER_OTLP_ENDPOINT
              value: http://collector.observability:4318
            - name: OTEL_RESOURCE_ATTRIBUTES
              value: k8s.pod.name=$(POD_NAME),k8s.namespace.name=caramelo
            - name: OTEL_TRACES_SAMPLER
              value: parentbased_traceidratio
            - name: OTEL_TRACES_SAMPLER_ARG
              value: '0.05'
            - name: SAMPLE_DESTINATIONS
              value: '1'
            - name: TLS_CA_FILE
              value: /etc/caramelo/ca.crt
            - name: TLS_CERT_FILE
              value: /etc/caramelo-certificate/tls.crt
            - name: TLS_KEY_FILE
              value: /etc/caramelo-certificate/tls.key
            - name: RABBITMQ_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: caramelo-bundled
                  key: rabbitmq-password
            - name: AMQP_URL
              value: amqp://caramelo:$(RABBITMQ_PASSWORD)@caramelo-rabbitmq:5672/
            - name: POSTGRESQL_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: caramelo-bundled
                  key: postgresql-password
            - name: DATABASE_URL
              value: postgres://bookings:$(POSTGRESQL_PASSWORD)@caramelo-postgresql:5432/bookings?sslmode=disable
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
          volumeMounts:
            - name: ca
              mountPath: /etc/caramelo
              readOnly: true
            - name: certificate
              mountPath: /etc/caramelo-certificate
              readOnly: true
      volumes:
        - name: ca
          secret:
            secretName: authorities
            items:
              - key: ca.crt
                path: ca.crt
        - name: certificate
          secret:
            secretName: certificate
            defaultMode: 288
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions:
                  - key: pool
                    operator: In
                    values:
                      - work
      nodeSelector:
        kubernetes.io/os: linux
      tolerations:
        - effect: NoSchedule
          key: batch
          operator: Exists
      priorityClassName: high
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: caramelo-booking-intake
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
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
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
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
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: candy-accounting
  annotations:
    caramelo/replicas: autoscaler
spec:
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
        app.kubernetes.io/managed-by: Helm
        app.kubernetes.io/part-of: caramelo
        app.kubernetes.io/name: caramelo
        app.kubernetes.io/instance: caramelo
        app.kubernetes.io/component: candy-accounting
        example.com/cost-centre: '42'
      annotations:
        example.com/team: bookings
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
      imagePullSecrets:
        - name: registry
      containers:
        - name: candy-accounting
          image: registry.example.com/caramelo@sha256:0000000000000000000000000000000000000000000000000000000000000000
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
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: CANDY_MAX_AGE
              value: '11'
            - name: HTTP_HOST
              value: 0.0.0.0
            - name: HTTP_PORT
              value: '8080'
            - name: LOG_FORMAT
              value: json
            - name: LOG_LEVEL
              value: debug
            - name: OTEL_EXPORTER_OTLP_ENDPOINT
              value: http://collector.observability:4318
            - name: OTEL_RESOURCE_ATTRIBUTES
              value: k8s.pod.name=$(POD_NAME),k8s.namespace.name=caramelo
            - name: OTEL_TRACES_SAMPLER
              value: parentbased_traceidratio
            - name: OTEL_TRACES_SAMPLER_ARG
              value: '0.05'
            - name: TLS_CA_FILE
              value: /etc/caramelo/ca.crt
            - name: TLS_CERT_FILE
              value: /etc/caramelo-certificate/tls.crt
            - name: TLS_KEY_FILE
              value: /etc/caramelo-certificate/tls.key
            - name: RABBITMQ_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: caramelo-bundled
                  key: rabbitmq-password
            - name: AMQP_URL
              value: amqp://caramelo:$(RABBITMQ_PASSWORD)@caramelo-rabbitmq:5672/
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
          volumeMounts:
            - name: ca
              mountPath: /etc/caramelo
              readOnly: true
            - name: certificate
              mountPath: /etc/caramelo-certificate
              readOnly: true
      volumes:
        - name: ca
          secret:
            secretName: authorities
            items:
              - key: ca.crt
                path: ca.crt
        - name: certificate
          secret:
            secretName: certificate
            defaultMode: 288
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
      nodeSelector:
        kubernetes.io/os: linux
      tolerations:
        - effect: NoSchedule
          key: batch
          operator: Exists
      priorityClassName: high
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: caramelo-candy-accounting
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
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
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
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
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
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
        app.kubernetes.io/managed-by: Helm
        app.kubernetes.io/part-of: caramelo
        app.kubernetes.io/name: caramelo
        app.kubernetes.io/instance: caramelo
        app.kubernetes.io/component: dead-letter
        example.com/cost-centre: '42'
      annotations:
        example.com/team: bookings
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
      imagePullSecrets:
        - name: registry
      containers:
        - name: dead-letter
          image: registry.example.com/caramelo@sha256:0000000000000000000000000000000000000000000000000000000000000000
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
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: HTTP_HOST
              value: 0.0.0.0
            - name: HTTP_PORT
              value: '8080'
            - name: LOG_FORMAT
              value: json
            - name: LOG_LEVEL
              value: debug
            - name: OTEL_EXPORTER_OTLP_ENDPOINT
              value: http://collector.observability:4318
            - name: OTEL_RESOURCE_ATTRIBUTES
              value: k8s.pod.name=$(POD_NAME),k8s.namespace.name=caramelo
            - name: OTEL_TRACES_SAMPLER
              value: parentbased_traceidratio
            - name: OTEL_TRACES_SAMPLER_ARG
              value: '0.05'
            - name: TLS_CA_FILE
              value: /etc/caramelo/ca.crt
            - name: TLS_CERT_FILE
              value: /etc/caramelo-certificate/tls.crt
            - name: TLS_KEY_FILE
              value: /etc/caramelo-certificate/tls.key
            - name: RABBITMQ_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: caramelo-bundled
                  key: rabbitmq-password
            - name: AMQP_URL
              value: amqp://caramelo:$(RABBITMQ_PASSWORD)@caramelo-rabbitmq:5672/
            - name: HTTP_ADMIN_TOKEN
              valueFrom:
                secretKeyRef:
                  name: dead-letter-page
                  key: token
            - name: HTTP_TRUSTED_PROXIES
              value: 10.1.0.0/16,fd00::/8
            - name: FIGURES_PAGE_URL
              value: https://figures.example.com/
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
          volumeMounts:
            - name: ca
              mountPath: /etc/caramelo
              readOnly: true
            - name: certificate
              mountPath: /etc/caramelo-certificate
              readOnly: true
      volumes:
        - name: ca
          secret:
            secretName: authorities
            items:
              - key: ca.crt
                path: ca.crt
        - name: certificate
          secret:
            secretName: certificate
            defaultMode: 288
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
      nodeSelector:
        kubernetes.io/os: linux
      tolerations:
        - effect: NoSchedule
          key: batch
          operator: Exists
      priorityClassName: high
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: caramelo-dead-letter
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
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
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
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
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: notifier
  annotations:
    caramelo/replicas: autoscaler
spec:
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
        app.kubernetes.io/managed-by: Helm
        app.kubernetes.io/part-of: caramelo
        app.kubernetes.io/name: caramelo
        app.kubernetes.io/instance: caramelo
        app.kubernetes.io/component: notifier
        example.com/cost-centre: '42'
      annotations:
        example.com/team: bookings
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
      imagePullSecrets:
        - name: registry
      containers:
        - name: notifier
          image: registry.example.com/caramelo@sha256:0000000000000000000000000000000000000000000000000000000000000000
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
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: HTTP_HOST
              value: 0.0.0.0
            - name: HTTP_PORT
              value: '8080'
            - name: LOG_FORMAT
              value: json
            - name: LOG_LEVEL
              value: debug
            - name: OTEL_EXPORTER_OTLP_ENDPOINT
              value: http://collector.observability:4318
            - name: OTEL_RESOURCE_ATTRIBUTES
              value: k8s.pod.name=$(POD_NAME),k8s.namespace.name=caramelo
            - name: OTEL_TRACES_SAMPLER
              value: parentbased_traceidratio
            - name: OTEL_TRACES_SAMPLER_ARG
              value: '0.05'
            - name: TLS_CA_FILE
              value: /etc/caramelo/ca.crt
            - name: TLS_CERT_FILE
              value: /etc/caramelo-certificate/tls.crt
            - name: TLS_KEY_FILE
              value: /etc/caramelo-certificate/tls.key
            - name: RABBITMQ_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: caramelo-bundled
                  key: rabbitmq-password
            - name: AMQP_URL
              value: amqp://caramelo:$(RABBITMQ_PASSWORD)@caramelo-rabbitmq:5672/
            - name: SMTP_URL
              valueFrom:
                secretKeyRef:
                  name: mail
                  key: url
            - name: MAIL_FROM
              value: Caramelo <bookings@example.com>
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
          volumeMounts:
            - name: ca
              mountPath: /etc/caramelo
              readOnly: true
            - name: certificate
              mountPath: /etc/caramelo-certificate
              readOnly: true
      volumes:
        - name: ca
          secret:
            secretName: authorities
            items:
              - key: ca.crt
                path: ca.crt
        - name: certificate
          secret:
            secretName: certificate
            defaultMode: 288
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
      nodeSelector:
        kubernetes.io/os: linux
      tolerations:
        - effect: NoSchedule
          key: batch
          operator: Exists
      priorityClassName: high
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: caramelo-notifier
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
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
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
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
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: pricing
  annotations:
    caramelo/replicas: autoscaler
spec:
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
        app.kubernetes.io/managed-by: Helm
        app.kubernetes.io/part-of: caramelo
        app.kubernetes.io/name: caramelo
        app.kubernetes.io/instance: caramelo
        app.kubernetes.io/component: pricing
        example.com/cost-centre: '42'
      annotations:
        example.com/team: bookings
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
      imagePullSecrets:
        - name: registry
      containers:
        - name: pricing
          image: registry.example.com/caramelo@sha256:0000000000000000000000000000000000000000000000000000000000000000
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
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: HTTP_HOST
              value: 0.0.0.0
            - name: HTTP_PORT
              value: '8080'
            - name: LOG_FORMAT
              value: json
            - name: LOG_LEVEL
              value: debug
            - name: OTEL_EXPORTER_OTLP_ENDPOINT
              value: http://collector.observability:4318
            - name: OTEL_RESOURCE_ATTRIBUTES
              value: k8s.pod.name=$(POD_NAME),k8s.namespace.name=caramelo
            - name: OTEL_TRACES_SAMPLER
              value: parentbased_traceidratio
            - name: OTEL_TRACES_SAMPLER_ARG
              value: '0.05'
            - name: TLS_CA_FILE
              value: /etc/caramelo/ca.crt
            - name: TLS_CERT_FILE
              value: /etc/caramelo-certificate/tls.crt
            - name: TLS_KEY_FILE
              value: /etc/caramelo-certificate/tls.key
            - name: RABBITMQ_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: caramelo-bundled
                  key: rabbitmq-password
            - name: AMQP_URL
              value: amqp://caramelo:$(RABBITMQ_PASSWORD)@caramelo-rabbitmq:5672/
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
          volumeMounts:
            - name: ca
              mountPath: /etc/caramelo
              readOnly: true
            - name: certificate
              mountPath: /etc/caramelo-certificate
              readOnly: true
      volumes:
        - name: ca
          secret:
            secretName: authorities
            items:
              - key: ca.crt
                path: ca.crt
        - name: certificate
          secret:
            secretName: certificate
            defaultMode: 288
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
      nodeSelector:
        kubernetes.io/os: linux
      tolerations:
        - effect: NoSchedule
          key: batch
          operator: Exists
      priorityClassName: high
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: caramelo-pricing
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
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
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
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
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: stats
  annotations:
    caramelo/replicas: autoscaler
spec:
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
        app.kubernetes.io/managed-by: Helm
        app.kubernetes.io/part-of: caramelo
        app.kubernetes.io/name: caramelo
        app.kubernetes.io/instance: caramelo
        app.kubernetes.io/component: stats
        example.com/cost-centre: '42'
      annotations:
        kubectl.kubernetes.io/default-container: stats
        caramelo/stunnel: f799bd7239af144e
        example.com/team: bookings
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
      imagePullSecrets:
        - name: registry
      initContainers:
        - name: stunnel
          image: registry.example.com/stunnel:5.68
          restartPolicy: Always
          command:
            - stunnel
            - /etc/stunnel/caramelo/stunnel.conf
          startupProbe:
            exec:
              command:
                - sh
                - -c
                - while read -r _ local _; do [ "$local" = 0100007F:18EB ] && exit 0; done < /proc/net/tcp; exit 1
            periodSeconds: 1
            failureThreshold: 30
          resources:
            requests:
              cpu: 10m
              memory: 16Mi
            limits:
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: stunnel
              mountPath: /etc/stunnel/caramelo
              readOnly: true
            - name: ca
              mountPath: /etc/caramelo
              readOnly: true
        - command:
            - sh
            - -c
            - echo prepared >/scratch/state
          name: prepare
          resources:
            limits:
              memory: 16Mi
            requests:
              cpu: 10m
              memory: 16Mi
          volumeMounts:
            - mountPath: /scratch
              name: scratch
          image: registry.example.com/caramelo@sha256:0000000000000000000000000000000000000000000000000000000000000000
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
      containers:
        - name: stats
          image: registry.example.com/caramelo@sha256:0000000000000000000000000000000000000000000000000000000000000000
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
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: HTTP_HOST
              value: 0.0.0.0
            - name: HTTP_PORT
              value: '8080'
            - name: LOG_FORMAT
              value: json
            - name: LOG_LEVEL
              value: debug
            - name: OTEL_EXPORTER_OTLP_ENDPOINT
              value: http://collector.observability:4318
            - name: OTEL_RESOURCE_ATTRIBUTES
              value: k8s.pod.name=$(POD_NAME),k8s.namespace.name=caramelo
            - name: OTEL_TRACES_SAMPLER
              value: parentbased_traceidratio
            - name: OTEL_TRACES_SAMPLER_ARG
              value: '0.05'
            - name: TLS_CA_FILE
              value: /etc/caramelo/ca.crt
            - name: TLS_CERT_FILE
              value: /etc/caramelo-certificate/tls.crt
            - name: TLS_KEY_FILE
              value: /etc/caramelo-certificate/tls.key
            - name: RABBITMQ_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: caramelo-bundled
                  key: rabbitmq-password
            - name: AMQP_URL
              value: amqp://caramelo:$(RABBITMQ_PASSWORD)@caramelo-rabbitmq:5672/
            - name: HTTP_ADMIN_TOKEN
              valueFrom:
                secretKeyRef:
                  name: figures-page
                  key: token
            - name: LETTERS_PAGE_URL
              value: https://letters.example.com/
            - name: REDIS_URL
              valueFrom:
                secretKeyRef:
                  name: cache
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
          volumeMounts:
            - name: ca
              mountPath: /etc/caramelo
              readOnly: true
            - name: certificate
              mountPath: /etc/caramelo-certificate
              readOnly: true
            - mountPath: /scratch
              name: scratch
      volumes:
        - name: ca
          secret:
            secretName: authorities
            items:
              - key: ca.crt
                path: ca.crt
        - name: certificate
          secret:
            secretName: certificate
            defaultMode: 288
        - name: stunnel
          configMap:
            name: caramelo-stunnel
        - emptyDir: {}
          name: scratch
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
      nodeSelector:
        kubernetes.io/os: linux
      tolerations:
        - effect: NoSchedule
          key: batch
          operator: Exists
      priorityClassName: high
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: caramelo-stats
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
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
    helm.sh/chart: caramelo-2.1.0
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/managed-by: Helm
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

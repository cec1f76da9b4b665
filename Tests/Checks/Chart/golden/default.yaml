# The chart with Tests/Checks/Chart/cases/default.yaml, as it should be rendered.
---
apiVersion: v1
kind: Secret
metadata:
  name: caramelo-bundled
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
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
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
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
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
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
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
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
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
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
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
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
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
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
        caramelo/policies: 64f215ab3786951a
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
              value: -rabbit total_memory_available_override_value $(MEMORY) -rabbit default_policies [{operator,[{<<"delivery">>,[{<<"delivery_limit">>,1000000}]}]}]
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
kind: Service
metadata:
  name: caramelo-redis
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: redis
spec:
  selector:
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: redis
  ports:
    - name: redis
      port: 6379
      targetPort: redis
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: caramelo-redis
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: redis
automountServiceAccountToken: false
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: caramelo-redis
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: redis
  annotations:
    checkov.io/skip1: CKV_K8S_40=the official image's user, to whom its files belong
spec:
  serviceName: caramelo-redis
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: caramelo
      app.kubernetes.io/instance: caramelo
      app.kubernetes.io/component: redis
  template:
    metadata:
      labels:
        app.kubernetes.io/managed-by: Helm
        app.kubernetes.io/part-of: caramelo
        app.kubernetes.io/name: caramelo
        app.kubernetes.io/instance: caramelo
        app.kubernetes.io/component: redis
      annotations:
        kubectl.kubernetes.io/default-container: redis
    spec:
      serviceAccountName: caramelo-redis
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
      initContainers:
        - name: check-volume
          image: redis:8
          imagePullPolicy: IfNotPresent
          command:
            - sh
            - /caramelo/check-volume.sh
            - redis
            - /data
            - redis.image
          terminationMessagePolicy: FallbackToLogsOnError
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
            - name: data
              mountPath: /data
              readOnly: true
            - name: check
              mountPath: /caramelo
              readOnly: true
      containers:
        - name: redis
          image: redis:8
          imagePullPolicy: IfNotPresent
          args:
            - sh
            - -c
            - exec redis-server --appendonly yes --appendfsync always --maxmemory-policy noeviction --maxmemory "$$((MEMORY / 10 * 7))" --dir /data --requirepass "$REDISCLI_AUTH"
          env:
            - name: MEMORY
              valueFrom:
                resourceFieldRef:
                  resource: limits.memory
            - name: REDISCLI_AUTH
              valueFrom:
                secretKeyRef:
                  name: caramelo-bundled
                  key: redis-password
          ports:
            - name: redis
              containerPort: 6379
          startupProbe:
            exec:
              command:
                - redis-cli
                - -e
                - ping
            timeoutSeconds: 5
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            exec:
              command:
                - redis-cli
                - -e
                - ping
            periodSeconds: 20
            timeoutSeconds: 10
            failureThreshold: 6
          readinessProbe:
            exec:
              command:
                - redis-cli
                - -e
                - ping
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
            - name: data
              mountPath: /data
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
          app.kubernetes.io/component: redis
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 1Gi
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: caramelo-check-volume
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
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
        {"vhost": "/", "name": "caramelo-work", "pattern": "^(booking-intake\\.aftersales\\.quarantine|booking-intake\\.changes\\.quarantine|booking-intake\\.groups\\.quarantine|booking-intake\\.holds\\.quarantine|booking-intake\\.mails\\.quarantine|booking-intake\\.priced(\\.quarantine)?|booking-intake\\.records\\.quarantine|booking-intake\\.refused(\\.quarantine)?|booking-intake\\.replays(\\.quarantine)?|booking-intake\\.requests\\.quarantine|candy-accounting\\.checkpoints(\\.quarantine)?|candy-accounting\\.confirmed(\\.quarantine)?|dead-letter\\.replays|notifier\\.changed(\\.quarantine)?|notifier\\.resends(\\.quarantine)?|notifier\\.settled(\\.quarantine)?|notifier\\.welcomes(\\.quarantine)?|pricing\\.accepted(\\.quarantine)?|retry\\.10min|retry\\.1s|retry\\.2min|retry\\.30s|retry\\.5s|stats\\.checkpoints(\\.quarantine)?|stats\\.settled(\\.quarantine)?)$", "apply-to": "queues", "priority": 0, "definition": {"delivery-limit": 1000000}}
      ]
    }
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: caramelo-chaos
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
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
            helm.sh/chart: caramelo-0.6.0
            app.kubernetes.io/version: 0.6.0
            app.kubernetes.io/managed-by: Helm
            app.kubernetes.io/part-of: caramelo
            app.kubernetes.io/name: caramelo
            app.kubernetes.io/instance: caramelo
            app.kubernetes.io/component: test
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
          containers:
            - name: chaos
              image: caramelo:0.6.0
              imagePullPolicy: IfNotPresent
              command:
                - sh
                - -ec
                - |-
                  exec caramelo-chaos --amqp-url - --yes --json --seconds "$CHAOS_SECONDS" --rate "$CHAOS_RATE" <<END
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
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: caramelo-booking-intake
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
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
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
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
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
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
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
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
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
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
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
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
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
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
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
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
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
    app.kubernetes.io/managed-by: Helm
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
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: caramelo-test
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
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
kind: Pod
metadata:
  name: caramelo-test
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: test
  annotations:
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
  containers:
    - name: booking
      image: caramelo:0.6.0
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
          id=helm-test-$(cat /proc/sys/kernel/random/uuid)
          retry bookings request --id "$id" --name "Helm test" --age 30 --email "$EMAIL" --destination="$destination" --timeout 10
          bookings cancel "$id" --timeout 60
      env:
        - name: RABBITMQ_PASSWORD
          valueFrom:
            secretKeyRef:
              name: caramelo-bundled
              key: rabbitmq-password
        - name: AMQP_URL
          value: amqp://caramelo:$(RABBITMQ_PASSWORD)@caramelo-rabbitmq:5672/
        - name: EMAIL
          value: helm-test@example.com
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
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: caramelo-booking-intake
  namespace: caramelo
  labels:
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
    app.kubernetes.io/managed-by: Helm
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
        app.kubernetes.io/version: 0.6.0
        app.kubernetes.io/managed-by: Helm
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
          image: caramelo:0.6.0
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
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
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
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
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
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
    app.kubernetes.io/managed-by: Helm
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
        app.kubernetes.io/version: 0.6.0
        app.kubernetes.io/managed-by: Helm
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
          image: caramelo:0.6.0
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
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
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
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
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
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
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
        app.kubernetes.io/version: 0.6.0
        app.kubernetes.io/managed-by: Helm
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
          image: caramelo:0.6.0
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
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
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
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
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
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
    app.kubernetes.io/managed-by: Helm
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
        app.kubernetes.io/version: 0.6.0
        app.kubernetes.io/managed-by: Helm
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
          image: caramelo:0.6.0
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
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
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
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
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
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
    app.kubernetes.io/managed-by: Helm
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
        app.kubernetes.io/version: 0.6.0
        app.kubernetes.io/managed-by: Helm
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
          image: caramelo:0.6.0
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
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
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
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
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
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
    app.kubernetes.io/managed-by: Helm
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
        app.kubernetes.io/version: 0.6.0
        app.kubernetes.io/managed-by: Helm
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
          image: caramelo:0.6.0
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
            - name: RABBITMQ_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: caramelo-bundled
                  key: rabbitmq-password
            - name: AMQP_URL
              value: amqp://caramelo:$(RABBITMQ_PASSWORD)@caramelo-rabbitmq:5672/
            - name: REDIS_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: caramelo-bundled
                  key: redis-password
            - name: REDIS_URL
              value: redis://:$(REDIS_PASSWORD)@caramelo-redis:6379/0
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
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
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
    helm.sh/chart: caramelo-0.6.0
    app.kubernetes.io/version: 0.6.0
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

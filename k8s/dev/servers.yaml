# Generated from helm/caramelo by ./dev generate. Edit the chart, not this file.
---
apiVersion: v1
kind: Service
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
    app.kubernetes.io/version: 2.1.0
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
    app.kubernetes.io/version: 2.1.0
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
    app.kubernetes.io/version: 2.1.0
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
    app.kubernetes.io/version: 2.1.0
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
    app.kubernetes.io/version: 2.1.0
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
kind: Service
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
    app.kubernetes.io/version: 2.1.0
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
    app.kubernetes.io/version: 2.1.0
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
    app.kubernetes.io/version: 2.1.0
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

# Generated from helm/caramelo by ./dev generate. Edit the chart, not this file.
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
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
  scaleTargetRef:
    name: caramelo-booking-intake
  minReplicaCount: 2
  maxReplicaCount: 8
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
        value: '2000'
    - type: rabbitmq
      authenticationRef:
        name: caramelo-management
      metadata:
        protocol: http
        excludeUnacknowledged: 'false'
        queueName: booking-intake.priced
        mode: QueueLength
        value: '2000'
    - type: rabbitmq
      authenticationRef:
        name: caramelo-management
      metadata:
        protocol: http
        excludeUnacknowledged: 'false'
        queueName: booking-intake.records
        mode: QueueLength
        value: '2000'
    - type: rabbitmq
      authenticationRef:
        name: caramelo-management
      metadata:
        protocol: http
        excludeUnacknowledged: 'false'
        queueName: booking-intake.groups
        mode: QueueLength
        value: '2000'
    - type: rabbitmq
      authenticationRef:
        name: caramelo-management
      metadata:
        protocol: http
        excludeUnacknowledged: 'false'
        queueName: booking-intake.holds
        mode: QueueLength
        value: '2000'
    - type: rabbitmq
      authenticationRef:
        name: caramelo-management
      metadata:
        protocol: http
        excludeUnacknowledged: 'false'
        queueName: booking-intake.mails
        mode: QueueLength
        value: '2000'
    - type: rabbitmq
      authenticationRef:
        name: caramelo-management
      metadata:
        protocol: http
        excludeUnacknowledged: 'false'
        queueName: booking-intake.lists
        mode: QueueLength
        value: '2000'
    - type: metrics-api
      metadata:
        url: http://caramelo-booking-intake.caramelo.svc:8080/metrics
        format: prometheus
        valueLocation: caramelo_inbox_ready_subjects
        targetValue: '2000'
    - type: metrics-api
      metricType: Value
      metadata:
        url: http://caramelo-booking-intake.caramelo.svc:8080/metrics
        format: prometheus
        valueLocation: caramelo_read_ahead_queries
        targetValue: '2000'
---
apiVersion: v1
kind: Service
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
  selector:
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/component: booking-intake
  ports:
    - name: ops
      port: 8080
      targetPort: ops
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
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
  scaleTargetRef:
    name: caramelo-candy-accounting
  minReplicaCount: 2
  maxReplicaCount: 8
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
        queueName: candy-accounting.confirmed
        mode: QueueLength
        value: '2000'
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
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
  scaleTargetRef:
    name: caramelo-notifier
  minReplicaCount: 2
  maxReplicaCount: 2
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
        queueName: notifier.settled
        mode: QueueLength
        value: '50'
    - type: rabbitmq
      authenticationRef:
        name: caramelo-management
      metadata:
        protocol: http
        excludeUnacknowledged: 'false'
        queueName: notifier.changed
        mode: QueueLength
        value: '50'
    - type: rabbitmq
      authenticationRef:
        name: caramelo-management
      metadata:
        protocol: http
        excludeUnacknowledged: 'false'
        queueName: notifier.resends
        mode: QueueLength
        value: '50'
    - type: rabbitmq
      authenticationRef:
        name: caramelo-management
      metadata:
        protocol: http
        excludeUnacknowledged: 'false'
        queueName: notifier.welcomes
        mode: QueueLength
        value: '50'
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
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
  scaleTargetRef:
    name: caramelo-pricing
  minReplicaCount: 2
  maxReplicaCount: 8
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
        queueName: pricing.accepted
        mode: QueueLength
        value: '2000'
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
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
  scaleTargetRef:
    name: caramelo-stats
  minReplicaCount: 2
  maxReplicaCount: 8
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
        queueName: stats.settled
        mode: QueueLength
        value: '2000'
---
apiVersion: keda.sh/v1alpha1
kind: TriggerAuthentication
metadata:
  name: caramelo-management
  namespace: caramelo
  labels:
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
spec:
  secretTargetRef:
    - parameter: host
      name: caramelo-rabbitmq
      key: management
    - parameter: ca
      name: caramelo-ca
      key: ca.crt
  configMapTargetRef:
    - parameter: tls
      name: caramelo-management
      key: tls
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: caramelo-management
  namespace: caramelo
  labels:
    app.kubernetes.io/version: 2.1.0
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/instance: caramelo
data:
  tls: enable
---
apiVersion: batch/v1
kind: CronJob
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
  schedule: '*/5 * * * *'
  concurrencyPolicy: Forbid
  successfulJobsHistoryLimit: 1
  failedJobsHistoryLimit: 1
  jobTemplate:
    metadata:
      labels:
        app.kubernetes.io/version: 2.1.0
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
            app.kubernetes.io/version: 2.1.0
            app.kubernetes.io/part-of: caramelo
            app.kubernetes.io/name: caramelo
            app.kubernetes.io/instance: caramelo
            app.kubernetes.io/component: doctor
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
            - name: doctor
              image: registry.example.com/caramelo:2.1.0
              imagePullPolicy: IfNotPresent
              command:
                - sh
                - -ec
                - |-
                  case $ADMIN_URL in *://*/*) ADMIN_URL=${ADMIN_URL%/*};; esac
                  for delay in 0 2 4 8 8 8; do
                      sleep $delay
                      dead-letter doctor && exit || status=$?
                      [ $status = 4 ] || break
                  done
                  exit $status
              env:
                - name: AMQP_URL
                  valueFrom:
                    secretKeyRef:
                      name: caramelo-rabbitmq
                      key: dead-letter
                - name: ADMIN_URL
                  valueFrom:
                    secretKeyRef:
                      name: caramelo-rabbitmq
                      key: management
                - name: AMQP_TOPOLOGY
                  value: check
                - name: TLS_CA_FILE
                  value: /etc/caramelo/ca.crt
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
          volumes:
            - name: ca
              secret:
                secretName: caramelo-ca
                items:
                  - key: ca.crt
                    path: ca.crt
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: caramelo-doctor
  namespace: caramelo
  labels:
    app.kubernetes.io/component: doctor
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/version: 2.1.0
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
            runbook_url: helm/README.md#caramelodoctorfails
        - alert: CarameloDoctorUnmonitored
          expr: absent(kube_cronjob_info{namespace="caramelo", cronjob="caramelo-doctor"})
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: Prometheus has no metrics about the scheduled check of the broker
            description: Without kube-state-metrics, a failed check raises no alert.
            runbook_url: helm/README.md#caramelodoctorunmonitored
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: caramelo
  namespace: caramelo
  labels:
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/version: 2.1.0
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: caramelo
      app.kubernetes.io/instance: caramelo
    matchExpressions:
      - key: app.kubernetes.io/component
        operator: In
        values:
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
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/version: 2.1.0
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
            runbook_url: helm/README.md#caramelooutcomesslow
        - alert: CarameloOutcomesSlowly
          expr: caramelo:slow_outcomes:ratio30m > 6 * 0.01 and caramelo:slow_outcomes:ratio6h > 6 * 0.01
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: '{{ $value | humanizePercentage }} of the outcomes take longer than 5 s, for hours'
            description: The objective is 99 % within 5 s; at this rate its monthly budget is gone in five days.
            runbook_url: helm/README.md#caramelooutcomesslow
        - alert: CarameloBookingsStuck
          expr: max by (namespace) (caramelo_stuck_bookings) > 0
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: '{{ $value }} bookings are pending although nothing waits for them'
            description: booking-intake sends such bookings again, up to five times. That has not helped so far.
            runbook_url: helm/README.md#caramelobookingsstuck
        - alert: CarameloNoConfirmations
          expr: max by (namespace) (delta(caramelo_stuck_bookings[5m])) > 0 unless sum by (namespace) (rate(caramelo_booking_duration_seconds_count[5m])) > 0
          for: 6m
          labels:
            severity: critical
          annotations:
            summary: More and more bookings are stuck, and none is confirmed
            description: The messages between booking-intake and pricing are lost or become dead letters.
            runbook_url: helm/README.md#caramelonoconfirmations
        - alert: CarameloBookingsStalled
          expr: max by (namespace, queue) (avg_over_time(caramelo_stalled{ queue=~"booking-intake[.](requests|groups|holds|priced|aftersales|changes)|pricing[.]accepted"}[1m])) > 0.5
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: Messages of {{ $labels.queue }} make no progress or fail repeatedly
            description: Their senders receive no outcome. Run `bookings health` to see the cause.
            runbook_url: helm/README.md#caramelobookingsstalled
        - alert: CarameloWorkStalled
          expr: max by (namespace, queue) (avg_over_time(caramelo_stalled{ queue!~"booking-intake[.](requests|groups|holds|priced|aftersales|changes)|pricing[.]accepted"}[1m])) > 0.5
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: Messages of {{ $labels.queue }} make no progress or fail repeatedly
            description: Bookings continue, but mails, statistics or queries may not. Run `bookings health` to see the cause.
            runbook_url: helm/README.md#carameloworkstalled
        - alert: CarameloDatabaseWentBack
          expr: time() - max by (namespace) (caramelo_database_went_back_seconds > 0) < 6 * 3600
          labels:
            severity: critical
          annotations:
            summary: PostgreSQL went back in time
            description: Confirmed bookings, cancellations or erasures may be missing. Their commands must be repeated.
            runbook_url: helm/README.md#caramelodatabasewentback
        - alert: CarameloDatabaseReplaced
          expr: time() - max by (namespace) (caramelo_database_replaced_seconds > 0) < 3600 unless time() - max by (namespace) (caramelo_database_went_back_seconds > 0) < 3600
          for: 2m
          labels:
            severity: warning
          annotations:
            summary: PostgreSQL was restored or has failed over, and no loss was seen
            description: Nothing is missing if the standby was synchronous, or the database was moved while it was idle.
            runbook_url: helm/README.md#caramelodatabasereplaced
        - alert: CarameloCommandsWait
          expr: max by (namespace) (caramelo_inbox_oldest_seconds) > 600
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: A command has waited for {{ $value | humanizeDuration }}
            description: Its booking is pending, or its request may still be in a queue. Later commands about it wait, too.
            runbook_url: helm/README.md#caramelocommandswait
        - alert: CarameloOffersOutdated
          expr: max by (namespace) (caramelo_offers_outdated_seconds) > 300
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: Flights have waited for their new prices for {{ $value | humanizeDuration }}
            description: Former prices stay on sale, new flights are not on sale, and the commands that changed them get no reply.
            runbook_url: helm/README.md#caramelooffersoutdated
        - alert: CarameloInboxFull
          expr: max by (namespace) (max_over_time(caramelo_inbox_full[2m])) > 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: The inbox of booking-intake is full
            description: Further changes, cancellations, fares and flight commands wait in the broker, in their order of arrival.
            runbook_url: helm/README.md#carameloinboxfull
        - alert: CarameloFiguresDiffer
          expr: max by (namespace) (caramelo_missing_parts) > 0
          for: 30m
          labels:
            severity: warning
          annotations:
            summary: '{{ $value }} parts of the report differ from the bookings'
            description: stats counts them again by itself, but that does not end.
            runbook_url: helm/README.md#caramelofiguresdiffer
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
            runbook_url: helm/README.md#caramelonoconsumer
        - alert: CarameloPhantomConsumer
          expr: max by (namespace, vhost, queue) (min_over_time(rabbitmq_detailed_queue_messages_ready{ queue=~"dead-letters|(booking-intake|pricing|candy-accounting|stats|notifier|dead-letter|assistant)[.].*", queue!~"booking-intake[.]database.*|dead-letter[.]store.*"}[1m])) > 0 and max by (namespace, vhost, queue) (max_over_time(rabbitmq_detailed_queue_messages_unacked[1m])) == 0 and max by (namespace, vhost, queue) (rabbitmq_detailed_queue_consumers) > 0
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: '{{ $labels.queue }} has a consumer that gets nothing, and {{ $value }} messages'
            description: The service has reconnected, which has not helped.
            runbook_url: helm/README.md#caramelophantomconsumer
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
            runbook_url: helm/README.md#caramelonoprogress
        - alert: CarameloBacklogGrows
          expr: max by (namespace, vhost, queue) (rabbitmq_detailed_queue_messages_ready{queue!~"retry\\..*|booking-intake[.]database.*|dead-letter[.]store.*"}) > 1000 and max by (namespace, vhost, queue) (deriv(rabbitmq_detailed_queue_messages_ready[10m])) > 0
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: '{{ $value }} messages wait in {{ $labels.queue }}, and their number grows'
            description: More messages arrive than the replicas of its service can handle.
            runbook_url: helm/README.md#caramelobackloggrows
        - alert: CarameloLongWait
          expr: max by (namespace, queue) (caramelo_oldest_message_age_seconds) > 60
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: The oldest message of {{ $labels.queue }} is {{ $value | humanizeDuration }} old
            description: Measured from its publishing, by the publisher's clock; for a message that is tried again, from its return.
            runbook_url: helm/README.md#caramelolongwait
        - alert: CarameloRetryQueueStuck
          expr: max by (namespace, vhost, queue) (rabbitmq_detailed_queue_messages{queue=~"retry\\..*"} - rabbitmq_detailed_queue_messages_ready - rabbitmq_detailed_queue_messages_unacked) > 0
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: '{{ $value }} messages do not come back from {{ $labels.queue }}'
            description: Their queue is missing or full. The broker tries again every three minutes.
            runbook_url: helm/README.md#carameloretryqueuestuck
    - name: caramelo.publishers
      rules:
        - alert: CarameloOutcomeQueueFills
          expr: max by (namespace, vhost, queue) (rabbitmq_detailed_queue_messages_ready{queue=~"[^.]+\\.outcomes"}) > 20000 or max by (namespace, vhost, queue) (rabbitmq_detailed_queue_messages_ready{queue=~"[^.]+\\.outcomes"}) and max by (namespace, vhost, queue) (rabbitmq_detailed_queue_messages_ready_bytes) > 16 * 1024 * 1024
          labels:
            severity: warning
          annotations:
            summary: '{{ $value }} unread outcomes are filling {{ $labels.queue }}'
            description: The publisher reads too slowly or not at all. At 64 MiB, the queue refuses events, which are then kept for a week.
            runbook_url: helm/README.md#caramelooutcomequeuefills
        - record: caramelo:unread_outcomes
          expr: max by (namespace, vhost, queue) (rabbitmq_detailed_queue_messages{queue=~"[^.]+\\.outcomes"})
        - alert: CarameloOutcomesUnread
          expr: caramelo:unread_outcomes and min_over_time(caramelo:unread_outcomes[2d]) > 0 and count_over_time(caramelo:unread_outcomes[1d] offset 2d)
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.queue }} has not been empty for 2 days, and has {{ $value }} unread outcomes'
            description: The publisher has probably stopped reading. The queue drops each outcome after 7 days.
            runbook_url: helm/README.md#caramelooutcomesunread
    - name: caramelo.failures
      rules:
        - alert: CarameloDeadLetters
          expr: sum by (namespace, queue, reason) (caramelo_dead_letters_total unless caramelo_dead_letters_total offset 15m or increase(caramelo_dead_letters_total[15m])) > 0
          labels:
            severity: warning
          annotations:
            summary: '{{ $value | humanize }} dead letters from {{ $labels.queue }}: {{ $labels.reason }}'
            description: Each is kept whole, and has no effect until it is replayed.
            runbook_url: helm/README.md#caramelodeadletters
        - alert: CarameloMailsWait
          expr: max by (namespace) (caramelo_waiting_mails) > 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: '{{ $value }} messages with mails wait, and a replica of notifier has no SMTP_URL'
            description: The passengers have not been told. The mails use the broker's disk until a mail server is set.
            runbook_url: helm/README.md#caramelomailswait
        - alert: CarameloPublishesRefused
          expr: sum by (namespace, service, exchange, routing_key) ( caramelo_publishes_refused_total unless caramelo_publishes_refused_total offset 15m or increase(caramelo_publishes_refused_total[15m])) > 0
          labels:
            severity: warning
          annotations:
            summary: RabbitMQ refuses messages from {{ $labels.service }} to exchange "{{ $labels.exchange }}" with key "{{ $labels.routing_key }}"
            description: A queue that is bound for this key is probably full. Its listener misses events until the queue has room.
            runbook_url: helm/README.md#caramelopublishesrefused
        - alert: CarameloRetries
          expr: sum by (namespace, queue) (rate(caramelo_retried_messages_total[10m])) / on (namespace, queue) sum by (namespace, queue) (label_replace(rate(messaging_client_consumed_messages_total[10m]), "queue", "$1", "messaging_destination_name", "(.*)")) > 0.05
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: '{{ $value | humanizePercentage }} of the messages of {{ $labels.queue }} fail and are tried again'
            description: After five tries, about 13 minutes, they become dead letters.
            runbook_url: helm/README.md#carameloretries
        - alert: CarameloQuarantineDies
          expr: sum by (namespace, service) (caramelo_quarantine_ended_processes_total unless caramelo_quarantine_ended_processes_total offset 15m or increase(caramelo_quarantine_ended_processes_total[15m])) > 0
          labels:
            severity: warning
          annotations:
            summary: A message kills {{ $labels.service }}
            description: It is handled in a separate process, and after four starts it becomes a dead letter (killed_consumer).
            runbook_url: helm/README.md#carameloquarantinedies
        - alert: CarameloBackgroundWorkFails
          expr: max by (namespace, service, work) (caramelo_background_failures) >= 3
          for: 1m
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.service }} has failed {{ $value }} times in a row: {{ $labels.work }}'
            description: Bookings go on. What this work looks after piles up, or stays as it is.
            runbook_url: helm/README.md#caramelobackgroundworkfails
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
            runbook_url: helm/README.md#caramelobrokerblocked
        - alert: CarameloReconnects
          expr: sum by (namespace, service) (increase(caramelo_reconnects_total[10m])) > 20
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.service }} has reconnected {{ $value | humanize }} times in 10 minutes'
            description: Connections are lost repeatedly. Unacknowledged messages are delayed and processed again, which is harmless.
            runbook_url: helm/README.md#carameloreconnects
        - alert: CarameloPoolExhausted
          expr: min_over_time(db_client_connection_pending_requests[1m]) > 0
          for: 4m
          labels:
            severity: warning
          annotations:
            summary: '{{ $value }} tasks of {{ $labels.service }} wait for a connection to PostgreSQL'
            description: All connections of its pool have been in use for five minutes.
            runbook_url: helm/README.md#caramelopoolexhausted
        - alert: CarameloReplicaWarning
          expr: max by (namespace, service, part) (caramelo_warning) > 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.service }} works, but needs attention: {{ $labels.part }}'
            description: Work can stop at the next reconnection, or data can be lost. Run `bookings health` to see the cause.
            runbook_url: helm/README.md#carameloreplicawarning
        - alert: CarameloServiceDown
          expr: sum by (namespace, service) (up{service=~"booking-intake|pricing|candy-accounting|stats|notifier|dead-letter|assistant"}) == 0
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: No replica of {{ $labels.service }} answers
            description: Its queues fill; nothing is lost.
            runbook_url: helm/README.md#carameloservicedown
        - alert: CarameloServiceNotReady
          expr: max by (namespace, service) (caramelo_ready) == 0 or max by (namespace, service) (avg_over_time(caramelo_ready[1m])) < 0.5
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: No replica of {{ $labels.service }} is ready
            description: A server is unavailable, or a queue or a permission is missing. Run `bookings health` to see the error.
            runbook_url: helm/README.md#carameloservicenotready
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
            runbook_url: helm/README.md#carameloservicemissing
        - alert: CarameloBrokerNotScraped
          expr: group by (namespace) (caramelo_version) unless on () rabbitmq_detailed_queue_consumers
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: Prometheus has no metrics of RabbitMQ's queues
            description: The alerts about backlogs, consumers and unread outcomes cannot fire.
            runbook_url: helm/README.md#caramelobrokernotscraped
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: caramelo-business
  namespace: caramelo
  labels:
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/version: 2.1.0
    grafana_dashboard: '1'
data:
  caramelo-business.json: |
    {
      "uid": "caramelo-business",
      "title": "Caramelo: Business",
      "description": "Takings, destinations, candies; outcomes, and how long they take.",
      "tags": ["caramelo"],
      "schemaVersion": 39,
      "version": 1,
      "editable": true,
      "timezone": "",
      "refresh": "30s",
      "time": {"from": "now-1h", "to": "now"},
      "graphTooltip": 1,
      "annotations": {"list": []},
      "links": [
        {
          "type": "dashboards",
          "title": "Caramelo",
          "tags": ["caramelo"],
          "asDropdown": false,
          "includeVars": true,
          "keepTime": true
        }
      ],
      "templating": {
        "list": [
          {"name": "datasource", "label": "Prometheus", "type": "datasource", "query": "prometheus", "current": {}},
          {
            "name": "namespace",
            "label": "Namespace",
            "type": "query",
            "datasource": {"type": "prometheus", "uid": "${datasource}"},
            "query": "label_values(up{service=\"booking-intake\"}, namespace)",
            "refresh": 2,
            "sort": 1,
            "current": {}
          }
        ]
      },
      "panels": [
        {
          "id": 1,
          "gridPos": {"x": 0, "y": 0, "w": 6, "h": 5},
          "type": "stat",
          "title": "Outcomes in 24 h",
          "description": "Bookings that were confirmed or rejected.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0,
              "thresholds": {"mode": "absolute", "steps": [{"color": "text", "value": null}]}
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum(last_over_time(caramelo_booking_duration_seconds_count{namespace=\"$namespace\"}[24h]) unless last_over_time(caramelo_booking_duration_seconds_count{namespace=\"$namespace\"}[24h] offset 24h) unless resets(caramelo_booking_duration_seconds_count{namespace=\"$namespace\"}[24h]) > 0 or increase(caramelo_booking_duration_seconds_count{namespace=\"$namespace\"}[24h])) + sum(last_over_time(caramelo_rejected_bookings_total{namespace=\"$namespace\"}[24h]) unless last_over_time(caramelo_rejected_bookings_total{namespace=\"$namespace\"}[24h] offset 24h) unless resets(caramelo_rejected_bookings_total{namespace=\"$namespace\"}[24h]) > 0 or increase(caramelo_rejected_bookings_total{namespace=\"$namespace\"}[24h]))",
              "legendFormat": ""
            }
          ],
          "options": {"colorMode": "value", "graphMode": "area", "reduceOptions": {"calcs": ["lastNotNull"]}}
        },
        {
          "id": 2,
          "gridPos": {"x": 6, "y": 0, "w": 6, "h": 5},
          "type": "stat",
          "title": "Within 5 s, in 24 h",
          "description": "The objective is 99 %.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {
            "defaults": {
              "unit": "percentunit",
              "min": 0,
              "thresholds": {"mode": "absolute", "steps": [{"color": "red", "value": null}, {"color": "green", "value": 0.99}]}
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum(last_over_time(caramelo_booking_duration_seconds_bucket{le=~\"5|5[.]0\",namespace=\"$namespace\"}[24h]) unless last_over_time(caramelo_booking_duration_seconds_bucket{le=~\"5|5[.]0\",namespace=\"$namespace\"}[24h] offset 24h) unless resets(caramelo_booking_duration_seconds_bucket{le=~\"5|5[.]0\",namespace=\"$namespace\"}[24h]) > 0 or increase(caramelo_booking_duration_seconds_bucket{le=~\"5|5[.]0\",namespace=\"$namespace\"}[24h])) / sum(last_over_time(caramelo_booking_duration_seconds_count{namespace=\"$namespace\"}[24h]) unless last_over_time(caramelo_booking_duration_seconds_count{namespace=\"$namespace\"}[24h] offset 24h) unless resets(caramelo_booking_duration_seconds_count{namespace=\"$namespace\"}[24h]) > 0 or increase(caramelo_booking_duration_seconds_count{namespace=\"$namespace\"}[24h]))",
              "legendFormat": ""
            }
          ],
          "options": {"colorMode": "value", "graphMode": "area", "reduceOptions": {"calcs": ["lastNotNull"]}}
        },
        {
          "id": 3,
          "gridPos": {"x": 12, "y": 0, "w": 6, "h": 5},
          "type": "stat",
          "title": "Stuck",
          "description": "Bookings that stay pending although no queued message will settle them.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0,
              "thresholds": {"mode": "absolute", "steps": [{"color": "green", "value": null}, {"color": "red", "value": 1}]}
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "max(caramelo_stuck_bookings{namespace=\"$namespace\"})",
              "legendFormat": ""
            }
          ],
          "options": {"colorMode": "value", "graphMode": "area", "reduceOptions": {"calcs": ["lastNotNull"]}}
        },
        {
          "id": 4,
          "gridPos": {"x": 18, "y": 0, "w": 6, "h": 5},
          "type": "stat",
          "title": "Dead letters in 24 h",
          "description": "Messages without effect until they are replayed.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0,
              "thresholds": {"mode": "absolute", "steps": [{"color": "green", "value": null}, {"color": "orange", "value": 1}]}
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum(last_over_time(caramelo_all_dead_letters_total{namespace=\"$namespace\"}[24h]) unless last_over_time(caramelo_all_dead_letters_total{namespace=\"$namespace\"}[24h] offset 24h) unless resets(caramelo_all_dead_letters_total{namespace=\"$namespace\"}[24h]) > 0 or increase(caramelo_all_dead_letters_total{namespace=\"$namespace\"}[24h]))",
              "legendFormat": ""
            }
          ],
          "options": {"colorMode": "value", "graphMode": "area", "reduceOptions": {"calcs": ["lastNotNull"]}}
        },
        {
          "id": 5,
          "gridPos": {"x": 0, "y": 18, "w": 12, "h": 8},
          "type": "timeseries",
          "title": "Outcomes a second",
          "description": "",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {"defaults": {"unit": "ops", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}}, "overrides": []},
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum(rate(caramelo_booking_duration_seconds_count{namespace=\"$namespace\"}[$__rate_interval])) + sum(rate(caramelo_rejected_bookings_total{namespace=\"$namespace\"}[$__rate_interval]))",
              "legendFormat": "outcomes"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 6,
          "gridPos": {"x": 12, "y": 18, "w": 12, "h": 8},
          "type": "timeseries",
          "title": "From request to outcome",
          "description": "From the moment a request is stored to its outcome.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {"defaults": {"unit": "s", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}}, "overrides": []},
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "histogram_quantile(0.5, sum by (le) (rate(caramelo_booking_duration_seconds_bucket{namespace=\"$namespace\"}[$__rate_interval])))",
              "legendFormat": "p50"
            },
            {
              "refId": "B",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "histogram_quantile(0.95, sum by (le) (rate(caramelo_booking_duration_seconds_bucket{namespace=\"$namespace\"}[$__rate_interval])))",
              "legendFormat": "p95"
            },
            {
              "refId": "C",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "histogram_quantile(0.99, sum by (le) (rate(caramelo_booking_duration_seconds_bucket{namespace=\"$namespace\"}[$__rate_interval])))",
              "legendFormat": "p99"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 7,
          "gridPos": {"x": 0, "y": 26, "w": 8, "h": 8},
          "type": "timeseries",
          "title": "Requests and cancellations a second",
          "description": "As booking-intake handles them.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {"defaults": {"unit": "ops", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}}, "overrides": []},
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum(rate(messaging_client_consumed_messages_total{messaging_destination_name=~\"booking-intake[.](requests|groups|aftersales)\",namespace=\"$namespace\"}[$__rate_interval]))",
              "legendFormat": "handled"
            },
            {
              "refId": "B",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum(rate(messaging_client_consumed_messages_total{messaging_destination_name=\"booking-intake.records\",namespace=\"$namespace\"}[$__rate_interval]))",
              "legendFormat": "records of other systems"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 8,
          "gridPos": {"x": 8, "y": 26, "w": 8, "h": 8},
          "type": "timeseries",
          "title": "Notified and counted a second",
          "description": "Outcomes handled by notifier, stats and candy-accounting.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {"defaults": {"unit": "ops", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}}, "overrides": []},
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum by (messaging_destination_name) (rate(messaging_client_consumed_messages_total{messaging_destination_name=~\"notifier.settled|stats.settled|candy-accounting.confirmed\",namespace=\"$namespace\"}[$__rate_interval]))",
              "legendFormat": "{{messaging_destination_name}}"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 9,
          "gridPos": {"x": 16, "y": 26, "w": 8, "h": 8},
          "type": "timeseries",
          "title": "Questions a second",
          "description": "Queries answered, by queue.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {"defaults": {"unit": "ops", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}}, "overrides": []},
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum by (messaging_destination_name) (rate(messaging_client_consumed_messages_total{messaging_destination_name=~\"assistant.questions|booking-intake.aftersales-queries|booking-intake.lists|booking-intake.queries|booking-intake.searches|dead-letter.operations|pricing.quotes|stats.forecasts|stats.queries\",namespace=\"$namespace\"}[$__rate_interval]))",
              "legendFormat": "{{messaging_destination_name}}"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 10,
          "gridPos": {"x": 0, "y": 5, "w": 6, "h": 5},
          "type": "stat",
          "title": "Takings in 24 h",
          "description": "Prices of the confirmed bookings less those of the cancelled. The report is exact; this leaves out what a replica counted just before it was killed.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0,
              "thresholds": {"mode": "absolute", "steps": [{"color": "text", "value": null}]}
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "(sum(last_over_time(caramelo_all_takings_cents_total{namespace=\"$namespace\"}[24h]) unless last_over_time(caramelo_all_takings_cents_total{namespace=\"$namespace\"}[24h] offset 24h) unless resets(caramelo_all_takings_cents_total{namespace=\"$namespace\"}[24h]) > 0 or increase(caramelo_all_takings_cents_total{namespace=\"$namespace\"}[24h])) - sum(last_over_time(caramelo_all_refunds_cents_total{namespace=\"$namespace\"}[24h]) unless last_over_time(caramelo_all_refunds_cents_total{namespace=\"$namespace\"}[24h] offset 24h) unless resets(caramelo_all_refunds_cents_total{namespace=\"$namespace\"}[24h]) > 0 or increase(caramelo_all_refunds_cents_total{namespace=\"$namespace\"}[24h]))) / 100",
              "legendFormat": ""
            }
          ],
          "options": {"colorMode": "value", "graphMode": "area", "reduceOptions": {"calcs": ["lastNotNull"]}}
        },
        {
          "id": 11,
          "gridPos": {"x": 6, "y": 5, "w": 6, "h": 5},
          "type": "stat",
          "title": "Confirmed in 24 h",
          "description": "",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0,
              "thresholds": {"mode": "absolute", "steps": [{"color": "text", "value": null}]}
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum(last_over_time(caramelo_booking_duration_seconds_count{namespace=\"$namespace\"}[24h]) unless last_over_time(caramelo_booking_duration_seconds_count{namespace=\"$namespace\"}[24h] offset 24h) unless resets(caramelo_booking_duration_seconds_count{namespace=\"$namespace\"}[24h]) > 0 or increase(caramelo_booking_duration_seconds_count{namespace=\"$namespace\"}[24h]))",
              "legendFormat": ""
            }
          ],
          "options": {"colorMode": "value", "graphMode": "area", "reduceOptions": {"calcs": ["lastNotNull"]}}
        },
        {
          "id": 12,
          "gridPos": {"x": 12, "y": 5, "w": 6, "h": 5},
          "type": "stat",
          "title": "Rejected in 24 h",
          "description": "",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0,
              "thresholds": {"mode": "absolute", "steps": [{"color": "text", "value": null}]}
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum(last_over_time(caramelo_rejected_bookings_total{namespace=\"$namespace\"}[24h]) unless last_over_time(caramelo_rejected_bookings_total{namespace=\"$namespace\"}[24h] offset 24h) unless resets(caramelo_rejected_bookings_total{namespace=\"$namespace\"}[24h]) > 0 or increase(caramelo_rejected_bookings_total{namespace=\"$namespace\"}[24h]))",
              "legendFormat": ""
            }
          ],
          "options": {"colorMode": "value", "graphMode": "area", "reduceOptions": {"calcs": ["lastNotNull"]}}
        },
        {
          "id": 13,
          "gridPos": {"x": 18, "y": 5, "w": 6, "h": 5},
          "type": "stat",
          "title": "Candies in 24 h",
          "description": "",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0,
              "thresholds": {"mode": "absolute", "steps": [{"color": "text", "value": null}]}
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum(last_over_time(caramelo_candies_total{namespace=\"$namespace\"}[24h]) unless last_over_time(caramelo_candies_total{namespace=\"$namespace\"}[24h] offset 24h) unless resets(caramelo_candies_total{namespace=\"$namespace\"}[24h]) > 0 or increase(caramelo_candies_total{namespace=\"$namespace\"}[24h]))",
              "legendFormat": ""
            }
          ],
          "options": {"colorMode": "value", "graphMode": "area", "reduceOptions": {"calcs": ["lastNotNull"]}}
        },
        {
          "id": 14,
          "gridPos": {"x": 0, "y": 10, "w": 8, "h": 8},
          "type": "timeseries",
          "title": "Takings a minute",
          "description": "By destination; beyond 50 of them, other.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {"defaults": {"unit": "short", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}}, "overrides": []},
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum by (destination) (rate(caramelo_takings_cents_total{namespace=\"$namespace\"}[$__rate_interval])) * 60 / 100",
              "legendFormat": "{{destination}}"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 15,
          "gridPos": {"x": 8, "y": 10, "w": 8, "h": 8},
          "type": "timeseries",
          "title": "Confirmed a second",
          "description": "By destination.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {"defaults": {"unit": "ops", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}}, "overrides": []},
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum by (destination) (rate(caramelo_confirmed_bookings_total{namespace=\"$namespace\"}[$__rate_interval]))",
              "legendFormat": "{{destination}}"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 16,
          "gridPos": {"x": 16, "y": 10, "w": 8, "h": 8},
          "type": "timeseries",
          "title": "Rejected and cancelled a second",
          "description": "Rejected by reason.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {"defaults": {"unit": "ops", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}}, "overrides": []},
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum by (reason) (rate(caramelo_rejected_bookings_total{namespace=\"$namespace\"}[$__rate_interval]))",
              "legendFormat": "{{reason}}"
            },
            {
              "refId": "B",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum(rate(caramelo_cancelled_bookings_total{namespace=\"$namespace\"}[$__rate_interval]))",
              "legendFormat": "cancelled"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 17,
          "gridPos": {"x": 0, "y": 34, "w": 12, "h": 8},
          "type": "timeseries",
          "title": "Candies a minute",
          "description": "For children with a confirmed booking.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {"defaults": {"unit": "short", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}}, "overrides": []},
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum(rate(caramelo_candies_total{namespace=\"$namespace\"}[$__rate_interval])) * 60",
              "legendFormat": "candies"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 18,
          "gridPos": {"x": 12, "y": 34, "w": 12, "h": 8},
          "type": "timeseries",
          "title": "Cost of candies a minute",
          "description": "",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {"defaults": {"unit": "short", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}}, "overrides": []},
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum(rate(caramelo_candies_cost_cents_total{namespace=\"$namespace\"}[$__rate_interval])) * 60 / 100",
              "legendFormat": "cost"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 19,
          "gridPos": {"x": 0, "y": 42, "w": 24, "h": 8},
          "type": "timeseries",
          "title": "Bookings in 24 h, and those expected today",
          "description": "In four of five cases a day has as many as the bounds say. The page of the figures shows more.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {"defaults": {"unit": "short", "min": 0, "custom": {"fillOpacity": 0, "showPoints": "never"}}, "overrides": []},
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum(last_over_time(caramelo_booking_duration_seconds_count{namespace=\"$namespace\"}[24h]) unless last_over_time(caramelo_booking_duration_seconds_count{namespace=\"$namespace\"}[24h] offset 24h) unless resets(caramelo_booking_duration_seconds_count{namespace=\"$namespace\"}[24h]) > 0 or increase(caramelo_booking_duration_seconds_count{namespace=\"$namespace\"}[24h]))",
              "legendFormat": "confirmed in 24 h"
            },
            {
              "refId": "B",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "max by (bound) (caramelo_expected_bookings{namespace=\"$namespace\"})",
              "legendFormat": "today: {{bound}}"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        }
      ]
    }
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: caramelo-pipeline
  namespace: caramelo
  labels:
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/version: 2.1.0
    grafana_dashboard: '1'
data:
  caramelo-pipeline.json: |
    {
      "uid": "caramelo-pipeline",
      "title": "Caramelo: Pipeline",
      "description": "Each step: rate, time, and what waits.",
      "tags": ["caramelo"],
      "schemaVersion": 39,
      "version": 1,
      "editable": true,
      "timezone": "",
      "refresh": "30s",
      "time": {"from": "now-1h", "to": "now"},
      "graphTooltip": 1,
      "annotations": {"list": []},
      "links": [
        {
          "type": "dashboards",
          "title": "Caramelo",
          "tags": ["caramelo"],
          "asDropdown": false,
          "includeVars": true,
          "keepTime": true
        }
      ],
      "templating": {
        "list": [
          {"name": "datasource", "label": "Prometheus", "type": "datasource", "query": "prometheus", "current": {}},
          {
            "name": "namespace",
            "label": "Namespace",
            "type": "query",
            "datasource": {"type": "prometheus", "uid": "${datasource}"},
            "query": "label_values(up{service=\"booking-intake\"}, namespace)",
            "refresh": 2,
            "sort": 1,
            "current": {}
          },
          {
            "name": "broker",
            "label": "Broker namespace",
            "type": "query",
            "datasource": {"type": "prometheus", "uid": "${datasource}"},
            "query": "query_result(group by (namespace) (rabbitmq_detailed_queue_consumers{queue=\"booking-intake.requests\",namespace=\"$namespace\"} or on () (rabbitmq_detailed_queue_consumers{queue=\"booking-intake.requests\"} unless on (namespace) up{service=\"booking-intake\"})))",
            "regex": "/namespace=\"([^\"]+)\"/",
            "description": "The namespace of the services if it has a broker. Otherwise the namespaces that have only a broker.",
            "refresh": 2,
            "sort": 1,
            "current": {}
          },
          {
            "name": "vhost",
            "label": "Virtual host",
            "type": "query",
            "datasource": {"type": "prometheus", "uid": "${datasource}"},
            "query": "label_values(rabbitmq_detailed_queue_consumers{queue=\"booking-intake.requests\",namespace=\"$broker\"}, vhost)",
            "refresh": 2,
            "sort": 1,
            "current": {}
          }
        ]
      },
      "panels": [
        {
          "id": 1,
          "gridPos": {"x": 0, "y": 0, "w": 12, "h": 8},
          "type": "timeseries",
          "title": "Handled a second",
          "description": "By queue.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {"defaults": {"unit": "ops", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}}, "overrides": []},
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum by (messaging_destination_name) (rate(messaging_client_consumed_messages_total{namespace=\"$namespace\"}[$__rate_interval]))",
              "legendFormat": "{{messaging_destination_name}}"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 2,
          "gridPos": {"x": 12, "y": 0, "w": 12, "h": 8},
          "type": "timeseries",
          "title": "Waiting",
          "description": "Messages that no consumer has taken yet.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {
            "defaults": {"unit": "short", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}},
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "max by (queue) (rabbitmq_detailed_queue_messages_ready{queue!~\"retry\\\\..*|.*\\\\.quarantine|booking-intake[.]database.*|dead-letter[.]store.*\",namespace=\"$broker\",vhost=\"$vhost\"})",
              "legendFormat": "{{queue}}"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 3,
          "gridPos": {"x": 0, "y": 8, "w": 12, "h": 8},
          "type": "timeseries",
          "title": "Time for a batch, p99",
          "description": "From taking it to its acknowledgement; up to 256 messages together.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {"defaults": {"unit": "s", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}}, "overrides": []},
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "histogram_quantile(0.99, sum by (le, messaging_destination_name) (rate(messaging_process_duration_seconds_bucket{namespace=\"$namespace\"}[$__rate_interval])))",
              "legendFormat": "{{messaging_destination_name}}"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 4,
          "gridPos": {"x": 12, "y": 8, "w": 12, "h": 8},
          "type": "timeseries",
          "title": "Time for a batch, mean",
          "description": "",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {"defaults": {"unit": "s", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}}, "overrides": []},
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum by (messaging_destination_name) (rate(messaging_process_duration_seconds_sum{namespace=\"$namespace\"}[$__rate_interval])) / sum by (messaging_destination_name) (rate(messaging_process_duration_seconds_count{namespace=\"$namespace\"}[$__rate_interval]))",
              "legendFormat": "{{messaging_destination_name}}"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 5,
          "gridPos": {"x": 0, "y": 16, "w": 8, "h": 8},
          "type": "timeseries",
          "title": "In progress",
          "description": "Messages that are being handled.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {
            "defaults": {"unit": "short", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}},
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum by (queue) (caramelo_in_flight{namespace=\"$namespace\"})",
              "legendFormat": "{{queue}}"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 6,
          "gridPos": {"x": 8, "y": 16, "w": 8, "h": 8},
          "type": "timeseries",
          "title": "Taken ahead",
          "description": "Messages delivered and not acknowledged.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {
            "defaults": {"unit": "short", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}},
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "max by (queue) (rabbitmq_detailed_queue_messages_unacked{namespace=\"$broker\",vhost=\"$vhost\"}) > 0",
              "legendFormat": "{{queue}}"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 7,
          "gridPos": {"x": 16, "y": 16, "w": 8, "h": 8},
          "type": "timeseries",
          "title": "Consumers",
          "description": "",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {
            "defaults": {"unit": "short", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}},
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "max by (queue) (rabbitmq_detailed_queue_consumers{queue!~\"retry\\\\..*|.*\\\\.quarantine|booking-intake[.]database.*|dead-letter[.]store.*\",namespace=\"$broker\",vhost=\"$vhost\"})",
              "legendFormat": "{{queue}}"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 8,
          "gridPos": {"x": 0, "y": 24, "w": 12, "h": 8},
          "type": "timeseries",
          "title": "Published a second",
          "description": "Published and confirmed messages, by service.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {"defaults": {"unit": "ops", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}}, "overrides": []},
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum by (service) (rate(messaging_client_sent_messages_total{namespace=\"$namespace\"}[$__rate_interval]))",
              "legendFormat": "{{service}}"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 9,
          "gridPos": {"x": 12, "y": 24, "w": 12, "h": 8},
          "type": "timeseries",
          "title": "Replicas that answer",
          "description": "",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {
            "defaults": {"unit": "short", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}},
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum by (service) (up{service=~\"booking-intake|pricing|candy-accounting|stats|notifier|dead-letter|assistant\",namespace=\"$namespace\"})",
              "legendFormat": "{{service}}"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 10,
          "gridPos": {"x": 0, "y": 32, "w": 12, "h": 8},
          "type": "timeseries",
          "title": "Oldest message",
          "description": "Age of the oldest message that is waiting or being processed, by its publisher's clock.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {"defaults": {"unit": "s", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}}, "overrides": []},
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "max by (queue) (caramelo_oldest_message_age_seconds{namespace=\"$namespace\"})",
              "legendFormat": "{{queue}}"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 11,
          "gridPos": {"x": 12, "y": 32, "w": 12, "h": 8},
          "type": "timeseries",
          "title": "Time for the broker's confirms, p99",
          "description": "For messages that are published together.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {"defaults": {"unit": "s", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}}, "overrides": []},
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "histogram_quantile(0.99, sum by (le, service) (rate(messaging_client_operation_duration_seconds_bucket{namespace=\"$namespace\"}[$__rate_interval])))",
              "legendFormat": "{{service}}"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 12,
          "gridPos": {"x": 0, "y": 40, "w": 8, "h": 8},
          "type": "timeseries",
          "title": "Round trips to PostgreSQL and Redis a second",
          "description": "",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {"defaults": {"unit": "ops", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}}, "overrides": []},
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum by (db_system_name, db_operation_name) (rate(db_client_operation_duration_seconds_count{namespace=\"$namespace\"}[$__rate_interval]))",
              "legendFormat": "{{db_system_name}} {{db_operation_name}}"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 13,
          "gridPos": {"x": 8, "y": 40, "w": 8, "h": 8},
          "type": "timeseries",
          "title": "Time for a round trip, p99",
          "description": "",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {"defaults": {"unit": "s", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}}, "overrides": []},
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "histogram_quantile(0.99, sum by (le, db_system_name, db_operation_name) (rate(db_client_operation_duration_seconds_bucket{namespace=\"$namespace\"}[$__rate_interval])))",
              "legendFormat": "{{db_system_name}} {{db_operation_name}}"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 14,
          "gridPos": {"x": 16, "y": 40, "w": 8, "h": 8},
          "type": "timeseries",
          "title": "Connections to PostgreSQL",
          "description": "Of all replicas' pools, and tasks that wait for one.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {"defaults": {"unit": "short", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}}, "overrides": []},
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum by (state) (caramelo_database_connections{namespace=\"$namespace\"})",
              "legendFormat": "{{state}}"
            },
            {
              "refId": "B",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum(db_client_connection_pending_requests{namespace=\"$namespace\"})",
              "legendFormat": "waited for"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 15,
          "gridPos": {"x": 0, "y": 48, "w": 12, "h": 8},
          "type": "timeseries",
          "title": "Inbox",
          "description": "Stored commands, and the subjects that have a command ready. More replicas help only while many subjects are ready.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {"defaults": {"unit": "short", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}}, "overrides": []},
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "max(caramelo_inbox_commands{namespace=\"$namespace\"})",
              "legendFormat": "commands"
            },
            {
              "refId": "B",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "max(caramelo_inbox_ready_subjects{namespace=\"$namespace\"})",
              "legendFormat": "ready subjects"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 16,
          "gridPos": {"x": 12, "y": 48, "w": 12, "h": 8},
          "type": "timeseries",
          "title": "Inbox full",
          "description": "1 while the inbox is at its size limit, and further commands wait in the broker.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {"defaults": {"unit": "short", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}}, "overrides": []},
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "max(caramelo_inbox_full{namespace=\"$namespace\"})",
              "legendFormat": "full"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        }
      ]
    }
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: caramelo-publishers
  namespace: caramelo
  labels:
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/version: 2.1.0
    grafana_dashboard: '1'
data:
  caramelo-publishers.json: |
    {
      "uid": "caramelo-publishers",
      "title": "Caramelo: Publishers",
      "description": "What each publisher sends, what is refused, and which outcomes are unread.",
      "tags": ["caramelo"],
      "schemaVersion": 39,
      "version": 1,
      "editable": true,
      "timezone": "",
      "refresh": "30s",
      "time": {"from": "now-1h", "to": "now"},
      "graphTooltip": 1,
      "annotations": {"list": []},
      "links": [
        {
          "type": "dashboards",
          "title": "Caramelo",
          "tags": ["caramelo"],
          "asDropdown": false,
          "includeVars": true,
          "keepTime": true
        }
      ],
      "templating": {
        "list": [
          {"name": "datasource", "label": "Prometheus", "type": "datasource", "query": "prometheus", "current": {}},
          {
            "name": "namespace",
            "label": "Namespace",
            "type": "query",
            "datasource": {"type": "prometheus", "uid": "${datasource}"},
            "query": "label_values(up{service=\"booking-intake\"}, namespace)",
            "refresh": 2,
            "sort": 1,
            "current": {}
          },
          {
            "name": "broker",
            "label": "Broker namespace",
            "type": "query",
            "datasource": {"type": "prometheus", "uid": "${datasource}"},
            "query": "query_result(group by (namespace) (rabbitmq_detailed_queue_consumers{queue=\"booking-intake.requests\",namespace=\"$namespace\"} or on () (rabbitmq_detailed_queue_consumers{queue=\"booking-intake.requests\"} unless on (namespace) up{service=\"booking-intake\"})))",
            "regex": "/namespace=\"([^\"]+)\"/",
            "description": "The namespace of the services if it has a broker. Otherwise the namespaces that have only a broker.",
            "refresh": 2,
            "sort": 1,
            "current": {}
          },
          {
            "name": "vhost",
            "label": "Virtual host",
            "type": "query",
            "datasource": {"type": "prometheus", "uid": "${datasource}"},
            "query": "label_values(rabbitmq_detailed_queue_consumers{queue=\"booking-intake.requests\",namespace=\"$broker\"}, vhost)",
            "refresh": 2,
            "sort": 1,
            "current": {}
          }
        ]
      },
      "panels": [
        {
          "id": 1,
          "gridPos": {"x": 0, "y": 0, "w": 12, "h": 8},
          "type": "timeseries",
          "title": "Commands and queries per second",
          "description": "By verified login. Messages without user_id are counted as unknown.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {"defaults": {"unit": "ops", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}}, "overrides": []},
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum by (publisher) (rate(caramelo_publisher_messages_total{namespace=\"$namespace\"}[$__rate_interval]))",
              "legendFormat": "{{publisher}}"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 2,
          "gridPos": {"x": 12, "y": 0, "w": 12, "h": 8},
          "type": "timeseries",
          "title": "Commands and queries per second, by routing key",
          "description": "The ten highest rates.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {"defaults": {"unit": "ops", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}}, "overrides": []},
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "topk(10, sum by (publisher, routing_key) (rate(caramelo_publisher_messages_total{namespace=\"$namespace\"}[$__rate_interval])))",
              "legendFormat": "{{publisher}}: {{routing_key}}"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 3,
          "gridPos": {"x": 0, "y": 8, "w": 12, "h": 8},
          "type": "timeseries",
          "title": "Refusals in 15 min",
          "description": "Commands and queries that a service refused. Messages that the broker refused are not included.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {"defaults": {"unit": "short", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}}, "overrides": []},
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum by (publisher, reason) (caramelo_publisher_refusals_total{namespace=\"$namespace\"} unless caramelo_publisher_refusals_total{namespace=\"$namespace\"} offset 15m or increase(caramelo_publisher_refusals_total{namespace=\"$namespace\"}[15m])) > 0",
              "legendFormat": "{{publisher}}: {{reason}}"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 4,
          "gridPos": {"x": 12, "y": 8, "w": 12, "h": 8},
          "type": "timeseries",
          "title": "Rejected bookings in 15 min",
          "description": "Requests whose outcome is a rejection.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {"defaults": {"unit": "short", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}}, "overrides": []},
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum by (publisher, reason) (caramelo_publisher_rejections_total{namespace=\"$namespace\"} unless caramelo_publisher_rejections_total{namespace=\"$namespace\"} offset 15m or increase(caramelo_publisher_rejections_total{namespace=\"$namespace\"}[15m])) > 0",
              "legendFormat": "{{publisher}}: {{reason}}"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 5,
          "gridPos": {"x": 0, "y": 16, "w": 8, "h": 8},
          "type": "timeseries",
          "title": "Unread outcomes",
          "description": "Ready and unacknowledged messages. Each message is dropped after 7 days.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {"defaults": {"unit": "short", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}}, "overrides": []},
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "max by (queue) (rabbitmq_detailed_queue_messages{namespace=\"$broker\",vhost=\"$vhost\",queue=~\"[^.]+\\\\.outcomes\"})",
              "legendFormat": "{{queue}}"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 6,
          "gridPos": {"x": 8, "y": 16, "w": 8, "h": 8},
          "type": "timeseries",
          "title": "Size of unread outcomes",
          "description": "Ready messages. Above 64 MiB, the oldest messages are dropped.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {"defaults": {"unit": "bytes", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}}, "overrides": []},
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "max by (queue) (rabbitmq_detailed_queue_messages_ready_bytes{namespace=\"$broker\",vhost=\"$vhost\",queue=~\"[^.]+\\\\.outcomes\"})",
              "legendFormat": "{{queue}}"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 7,
          "gridPos": {"x": 16, "y": 16, "w": 8, "h": 8},
          "type": "timeseries",
          "title": "Consumers of outcomes",
          "description": "0 means that the publisher is not listening.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {"defaults": {"unit": "short", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}}, "overrides": []},
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "max by (queue) (rabbitmq_detailed_queue_consumers{namespace=\"$broker\",vhost=\"$vhost\",queue=~\"[^.]+\\\\.outcomes\"})",
              "legendFormat": "{{queue}}"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        }
      ]
    }
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: caramelo-reliability
  namespace: caramelo
  labels:
    app.kubernetes.io/instance: caramelo
    app.kubernetes.io/name: caramelo
    app.kubernetes.io/part-of: caramelo
    app.kubernetes.io/version: 2.1.0
    grafana_dashboard: '1'
data:
  caramelo-reliability.json: |
    {
      "uid": "caramelo-reliability",
      "title": "Caramelo: Reliability",
      "description": "What fails, and what becomes of it.",
      "tags": ["caramelo"],
      "schemaVersion": 39,
      "version": 1,
      "editable": true,
      "timezone": "",
      "refresh": "30s",
      "time": {"from": "now-1h", "to": "now"},
      "graphTooltip": 1,
      "annotations": {"list": []},
      "links": [
        {
          "type": "dashboards",
          "title": "Caramelo",
          "tags": ["caramelo"],
          "asDropdown": false,
          "includeVars": true,
          "keepTime": true
        }
      ],
      "templating": {
        "list": [
          {"name": "datasource", "label": "Prometheus", "type": "datasource", "query": "prometheus", "current": {}},
          {
            "name": "namespace",
            "label": "Namespace",
            "type": "query",
            "datasource": {"type": "prometheus", "uid": "${datasource}"},
            "query": "label_values(up{service=\"booking-intake\"}, namespace)",
            "refresh": 2,
            "sort": 1,
            "current": {}
          },
          {
            "name": "broker",
            "label": "Broker namespace",
            "type": "query",
            "datasource": {"type": "prometheus", "uid": "${datasource}"},
            "query": "query_result(group by (namespace) (rabbitmq_detailed_queue_consumers{queue=\"booking-intake.requests\",namespace=\"$namespace\"} or on () (rabbitmq_detailed_queue_consumers{queue=\"booking-intake.requests\"} unless on (namespace) up{service=\"booking-intake\"})))",
            "regex": "/namespace=\"([^\"]+)\"/",
            "description": "The namespace of the services if it has a broker. Otherwise the namespaces that have only a broker.",
            "refresh": 2,
            "sort": 1,
            "current": {}
          },
          {
            "name": "vhost",
            "label": "Virtual host",
            "type": "query",
            "datasource": {"type": "prometheus", "uid": "${datasource}"},
            "query": "label_values(rabbitmq_detailed_queue_consumers{queue=\"booking-intake.requests\",namespace=\"$broker\"}, vhost)",
            "refresh": 2,
            "sort": 1,
            "current": {}
          }
        ]
      },
      "panels": [
        {
          "id": 1,
          "gridPos": {"x": 0, "y": 0, "w": 8, "h": 8},
          "type": "timeseries",
          "title": "Tried again a second",
          "description": "Messages that failed and go into a retry queue. Mails that their server puts off are tried for days.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {"defaults": {"unit": "ops", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}}, "overrides": []},
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum by (queue) (rate(caramelo_retried_messages_total{namespace=\"$namespace\"}[$__rate_interval]))",
              "legendFormat": "{{queue}}"
            },
            {
              "refId": "B",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum by (queue) (rate(caramelo_put_off_messages_total{namespace=\"$namespace\"}[$__rate_interval]))",
              "legendFormat": "{{queue}}, for days"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 2,
          "gridPos": {"x": 8, "y": 0, "w": 8, "h": 8},
          "type": "timeseries",
          "title": "Waiting to be tried again",
          "description": "By delay.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {
            "defaults": {"unit": "short", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}},
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "max by (queue) (rabbitmq_detailed_queue_messages{queue=~\"retry\\\\..*\",namespace=\"$broker\",vhost=\"$vhost\"})",
              "legendFormat": "{{queue}}"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 3,
          "gridPos": {"x": 16, "y": 0, "w": 8, "h": 8},
          "type": "timeseries",
          "title": "Dead letters in 15 min",
          "description": "",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {
            "defaults": {"unit": "short", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}},
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum by (queue, reason) (caramelo_dead_letters_total{namespace=\"$namespace\"} unless caramelo_dead_letters_total{namespace=\"$namespace\"} offset 15m or increase(caramelo_dead_letters_total{namespace=\"$namespace\"}[15m]))",
              "legendFormat": "{{queue}}: {{reason}}"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 4,
          "gridPos": {"x": 0, "y": 8, "w": 8, "h": 8},
          "type": "timeseries",
          "title": "New dead letters a second",
          "description": "By the service that dead-lettered the message.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {"defaults": {"unit": "ops", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}}, "overrides": []},
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum by (queue, reason) (rate(caramelo_dead_lettered_messages_total{namespace=\"$namespace\"}[$__rate_interval]))",
              "legendFormat": "{{queue}}: {{reason}}"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 5,
          "gridPos": {"x": 8, "y": 8, "w": 8, "h": 8},
          "type": "timeseries",
          "title": "Quarantined",
          "description": "Messages that came back three times and are handled in a separate process, in 15 min.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {
            "defaults": {"unit": "short", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}},
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum by (queue) (caramelo_quarantined_messages_total{namespace=\"$namespace\"} unless caramelo_quarantined_messages_total{namespace=\"$namespace\"} offset 15m or increase(caramelo_quarantined_messages_total{namespace=\"$namespace\"}[15m]))",
              "legendFormat": "{{queue}}"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 6,
          "gridPos": {"x": 16, "y": 8, "w": 8, "h": 8},
          "type": "timeseries",
          "title": "Quarantine processes that died",
          "description": "In 15 min, by service.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {
            "defaults": {"unit": "short", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}},
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum by (service) (caramelo_quarantine_ended_processes_total{namespace=\"$namespace\"} unless caramelo_quarantine_ended_processes_total{namespace=\"$namespace\"} offset 15m or increase(caramelo_quarantine_ended_processes_total{namespace=\"$namespace\"}[15m]))",
              "legendFormat": "{{service}}"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 7,
          "gridPos": {"x": 0, "y": 16, "w": 8, "h": 8},
          "type": "timeseries",
          "title": "Reconnections",
          "description": "In 15 min.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {
            "defaults": {"unit": "short", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}},
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum by (service, connection) (caramelo_reconnects_total{namespace=\"$namespace\"} unless caramelo_reconnects_total{namespace=\"$namespace\"} offset 15m or increase(caramelo_reconnects_total{namespace=\"$namespace\"}[15m]))",
              "legendFormat": "{{service}} {{connection}}"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 8,
          "gridPos": {"x": 8, "y": 16, "w": 8, "h": 8},
          "type": "timeseries",
          "title": "Answers dropped a second",
          "description": "Nobody waited for them any more, or there were too many.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {"defaults": {"unit": "ops", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}}, "overrides": []},
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum by (service, why) (rate(caramelo_dropped_replies_total{namespace=\"$namespace\"}[$__rate_interval]))",
              "legendFormat": "{{service}}: {{why}}"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 9,
          "gridPos": {"x": 16, "y": 16, "w": 8, "h": 8},
          "type": "timeseries",
          "title": "Broker alarms",
          "description": "1: RabbitMQ takes no messages.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {
            "defaults": {"unit": "short", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}},
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "max(rabbitmq_alarms_memory_used_watermark{namespace=\"$broker\"})",
              "legendFormat": "memory"
            },
            {
              "refId": "B",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "max(rabbitmq_alarms_free_disk_space_watermark{namespace=\"$broker\"})",
              "legendFormat": "disk"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 10,
          "gridPos": {"x": 0, "y": 24, "w": 8, "h": 8},
          "type": "timeseries",
          "title": "Tried again, by how often it has failed",
          "description": "The fifth is the last.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {"defaults": {"unit": "ops", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}}, "overrides": []},
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum by (attempt) (rate(caramelo_retried_messages_total{namespace=\"$namespace\"}[$__rate_interval]))",
              "legendFormat": "{{attempt}}"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 11,
          "gridPos": {"x": 8, "y": 24, "w": 8, "h": 8},
          "type": "timeseries",
          "title": "Spans dropped a second",
          "description": "Tracing only: the collector is away, too slow (full), or refuses them. Bookings don't wait for it.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {"defaults": {"unit": "ops", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}}, "overrides": []},
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum by (service, why) (rate(caramelo_dropped_spans_total{namespace=\"$namespace\"}[$__rate_interval]))",
              "legendFormat": "{{service}}: {{why}}"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        },
        {
          "id": 12,
          "gridPos": {"x": 16, "y": 24, "w": 8, "h": 8},
          "type": "timeseries",
          "title": "Refused publishes in 15 min",
          "description": "The broker refused these messages, usually because a listener's queue is full.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "fieldConfig": {"defaults": {"unit": "short", "min": 0, "custom": {"fillOpacity": 10, "showPoints": "never"}}, "overrides": []},
          "targets": [
            {
              "refId": "A",
              "datasource": {"type": "prometheus", "uid": "${datasource}"},
              "expr": "sum by (exchange, routing_key) (caramelo_publishes_refused_total{namespace=\"$namespace\"} unless caramelo_publishes_refused_total{namespace=\"$namespace\"} offset 15m or increase(caramelo_publishes_refused_total{namespace=\"$namespace\"}[15m]))",
              "legendFormat": "{{exchange}}: {{routing_key}}"
            }
          ],
          "options": {
            "legend": {"displayMode": "table", "placement": "bottom", "calcs": ["lastNotNull", "max"]},
            "tooltip": {"mode": "multi", "sort": "desc"}
          }
        }
      ]
    }

# Prometheus rules, for the chart's PrometheusRule and docker-compose.yml. `rabbitmq_…` is the broker's own
# (rabbitmq_prometheus; the detailed ones from /metrics/detailed with the families queue_coarse_metrics and
# queue_metrics), the rest the services'. Of a cluster, the node that leads a queue knows it best: hence max.
# Every rule keeps the label `namespace`, so that installations can share a Prometheus. The label may be missing, and the
# broker's namespace may differ from that of the services.
# Gauges that fluctuate under load are read over a minute, so that a single sample makes no alert pending.
groups:
  - name: caramelo.outcomes
    rules:
      # The share of bookings whose outcome took longer than 5 s; the objective is 1 % at most. Prometheus 2 stores the
      # bucket as 5, Prometheus 3 as 5.0.
      - record: caramelo:slow_outcomes:ratio5m
        expr: >-
          1 - sum by (namespace) (rate(caramelo_booking_duration_seconds_bucket{le=~"5|5[.]0"}[5m]))
          / sum by (namespace) (rate(caramelo_booking_duration_seconds_count[5m]))
      - record: caramelo:slow_outcomes:ratio30m
        expr: >-
          1 - sum by (namespace) (rate(caramelo_booking_duration_seconds_bucket{le=~"5|5[.]0"}[30m]))
          / sum by (namespace) (rate(caramelo_booking_duration_seconds_count[30m]))
      - record: caramelo:slow_outcomes:ratio1h
        expr: >-
          1 - sum by (namespace) (rate(caramelo_booking_duration_seconds_bucket{le=~"5|5[.]0"}[1h]))
          / sum by (namespace) (rate(caramelo_booking_duration_seconds_count[1h]))
      - record: caramelo:slow_outcomes:ratio6h
        expr: >-
          1 - sum by (namespace) (rate(caramelo_booking_duration_seconds_bucket{le=~"5|5[.]0"}[6h]))
          / sum by (namespace) (rate(caramelo_booking_duration_seconds_count[6h]))
      - alert: CarameloOutcomesSlow
        # At this rate a month's budget is gone in two days.
        expr: caramelo:slow_outcomes:ratio5m > 14.4 * 0.01 and caramelo:slow_outcomes:ratio1h > 14.4 * 0.01
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: '{{ $value | humanizePercentage }} of the outcomes take longer than 5 s'
          description: The objective is 99 % within 5 s; at this rate its monthly budget is gone in two days.
          runbook_url: helm/README.md#caramelooutcomesslow
      - alert: CarameloOutcomesSlowly
        expr: caramelo:slow_outcomes:ratio30m > 6 * 0.01 and caramelo:slow_outcomes:ratio6h > 6 * 0.01
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: '{{ $value | humanizePercentage }} of the outcomes take longer than 5 s, for hours'
          description: The objective is 99 % within 5 s; at this rate its monthly budget is gone in five days.
          runbook_url: helm/README.md#caramelooutcomesslow
      - alert: CarameloBookingsStuck
        expr: max by (namespace) (caramelo_stuck_bookings) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: '{{ $value }} bookings are pending although nothing waits for them'
          description: booking-intake sends such bookings again, up to five times. That has not helped so far.
          runbook_url: helm/README.md#caramelobookingsstuck
      - alert: CarameloNoConfirmations
        expr: >-
          max by (namespace) (delta(caramelo_stuck_bookings[5m])) > 0
          unless sum by (namespace) (rate(caramelo_booking_duration_seconds_count[5m])) > 0
        for: 6m
        labels: {severity: critical}
        annotations:
          summary: More and more bookings are stuck, and none is confirmed
          description: The messages between booking-intake and pricing are lost or become dead letters.
          runbook_url: helm/README.md#caramelonoconfirmations
      - alert: CarameloBookingsStalled
        # The metric can be 0 for a moment between two attempts.
        expr: >-
          max by (namespace, queue) (avg_over_time(caramelo_stalled{
          queue=~"booking-intake[.](requests|groups|holds|priced|aftersales|changes)|pricing[.]accepted"}[1m])) > 0.5
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: Messages of {{ $labels.queue }} make no progress or fail repeatedly
          description: Their senders receive no outcome. Run `bookings health` to see the cause.
          runbook_url: helm/README.md#caramelobookingsstalled
      - alert: CarameloWorkStalled
        expr: >-
          max by (namespace, queue) (avg_over_time(caramelo_stalled{
          queue!~"booking-intake[.](requests|groups|holds|priced|aftersales|changes)|pricing[.]accepted"}[1m])) > 0.5
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: Messages of {{ $labels.queue }} make no progress or fail repeatedly
          description: Bookings continue, but mails, statistics or queries may not. Run `bookings health` to see the cause.
          runbook_url: helm/README.md#carameloworkstalled

      # Both metrics are times, and 0 if it has never happened. Whoever has evidence of a loss sets the first.
      - alert: CarameloDatabaseWentBack
        expr: time() - max by (namespace) (caramelo_database_went_back_seconds > 0) < 6 * 3600
        labels: {severity: critical}
        annotations:
          summary: PostgreSQL went back in time
          description: Confirmed bookings, cancellations or erasures may be missing. Their commands must be repeated.
          runbook_url: helm/README.md#caramelodatabasewentback

      - alert: CarameloDatabaseReplaced
        expr: >-
          time() - max by (namespace) (caramelo_database_replaced_seconds > 0) < 3600
          unless time() - max by (namespace) (caramelo_database_went_back_seconds > 0) < 3600
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: PostgreSQL was restored or has failed over, and no loss was seen
          description: Nothing is missing if the standby was synchronous, or the database was moved while it was idle.
          runbook_url: helm/README.md#caramelodatabasereplaced

      - alert: CarameloCommandsWait
        expr: max by (namespace) (caramelo_inbox_oldest_seconds) > 600
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: 'A command has waited for {{ $value | humanizeDuration }}'
          description: Its booking is pending, or its request may still be in a queue. Later commands about it wait, too.
          runbook_url: helm/README.md#caramelocommandswait

      - alert: CarameloOffersOutdated
        # A new tariff for 100,000 flights takes a minute or two.
        expr: max by (namespace) (caramelo_offers_outdated_seconds) > 300
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'Flights have waited for their new prices for {{ $value | humanizeDuration }}'
          description: Former prices stay on sale, new flights are not on sale, and the commands that changed them get no reply.
          runbook_url: helm/README.md#caramelooffersoutdated

      - alert: CarameloInboxFull
        # A full inbox takes more commands whenever it has executed some, so the metric alternates between 0 and 1.
        expr: max by (namespace) (max_over_time(caramelo_inbox_full[2m])) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The inbox of booking-intake is full
          description: Further changes, cancellations, fares and flight commands wait in the broker, in their order of arrival.
          runbook_url: helm/README.md#carameloinboxfull

      - alert: CarameloFiguresDiffer
        expr: max by (namespace) (caramelo_missing_parts) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: '{{ $value }} parts of the report differ from the bookings'
          description: stats counts them again by itself, but that does not end.
          runbook_url: helm/README.md#caramelofiguresdiffer

  - name: caramelo.queues
    rules:
      - alert: CarameloNoConsumer
        # ./dev generate writes this expression. The queue of an optional service exists even if the service is off,
        # so it counts only while Prometheus has a target of that service in the same namespace. On a broker in another
        # namespace it counts while more installations run the service than consume such a queue.
        expr: >-
          max by (namespace, vhost, queue) (max_over_time(rabbitmq_detailed_queue_consumers{queue=~"booking-intake\\.requests|booking-intake\\.groups|booking-intake\\.holds|booking-intake\\.lists|booking-intake\\.priced|booking-intake\\.records|booking-intake\\.changes|booking-intake\\.queries|booking-intake\\.aftersales|booking-intake\\.aftersales-queries|booking-intake\\.searches|booking-intake\\.mails|booking-intake\\.refused|booking-intake\\.replays|pricing\\.accepted|pricing\\.quotes|candy-accounting\\.confirmed|candy-accounting\\.checkpoints|stats\\.settled|stats\\.checkpoints|stats\\.queries|stats\\.forecasts|notifier\\.settled|notifier\\.changed|notifier\\.resends|notifier\\.welcomes|dead-letters|dead-letter\\.operations|dead-letter\\.replays"}[1m])) == 0
          or (max by (namespace, vhost, queue) (max_over_time(rabbitmq_detailed_queue_consumers{queue=~"assistant\\.questions"}[1m])) == 0 and on (namespace) up{service="assistant"})
          or (max by (namespace, vhost, queue) (max_over_time(rabbitmq_detailed_queue_consumers{queue=~"assistant\\.questions"}[1m])) == 0
          unless on (namespace) up{service=~"booking-intake|pricing|candy-accounting|stats|notifier|dead-letter|assistant"}
          and on () count(group by (namespace) (up{service="assistant"}))
          > sum(max by (namespace, vhost, queue) (max_over_time(rabbitmq_detailed_queue_consumers{queue=~"assistant\\.questions"}[1m])) > bool 0))
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Nobody consumes {{ $labels.queue }}
          description: What arrives there waits; nothing is lost.
          runbook_url: helm/README.md#caramelonoconsumer
      - alert: CarameloPhantomConsumer
        # A consumer holds nothing and gets nothing, although messages wait. That is normal for a stream, and may be
        # normal for other applications' queues. ./dev generate writes the lists of services and streams.
        expr: >-
          max by (namespace, vhost, queue) (min_over_time(rabbitmq_detailed_queue_messages_ready{
          queue=~"dead-letters|(booking-intake|pricing|candy-accounting|stats|notifier|dead-letter|assistant)[.].*",
          queue!~"booking-intake[.]database.*|dead-letter[.]store.*"}[1m])) > 0
          and max by (namespace, vhost, queue) (max_over_time(rabbitmq_detailed_queue_messages_unacked[1m])) == 0
          and max by (namespace, vhost, queue) (rabbitmq_detailed_queue_consumers) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.queue }} has a consumer that gets nothing, and {{ $value }} messages'
          description: The service has reconnected, which has not helped.
          runbook_url: helm/README.md#caramelophantomconsumer
      - record: caramelo:consumed_messages:rate5m
        expr: >-
          sum by (namespace, queue) (label_replace(rate(messaging_client_consumed_messages_total[5m]),
          "queue", "$1", "messaging_destination_name", "(.*)"))
      - alert: CarameloNoProgress
        # A broker in another namespace can't be matched to its services. Their own count of messages is used then, and
        # the broker's count only if no installation makes progress.
        expr: >-
          (max by (namespace, vhost, queue) (min_over_time(rabbitmq_detailed_queue_messages_unacked[1m])) > 0
          or on (namespace, queue) sum by (namespace, queue) (min_over_time(caramelo_in_flight[1m])) > 0)
          and on (namespace, queue) caramelo:consumed_messages:rate5m == 0
          or on (queue) (max by (namespace, vhost, queue) (min_over_time(rabbitmq_detailed_queue_messages_unacked[1m])) > 0
          and on (queue) sum by (queue) (caramelo:consumed_messages:rate5m) == 0)
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: The consumers of {{ $labels.queue }} hold {{ $value }} messages and finish none
          description: They wait for a server that is away, which /readyz names, or hang.
          runbook_url: helm/README.md#caramelonoprogress
      - alert: CarameloBacklogGrows
        expr: >-
          max by (namespace, vhost, queue) (rabbitmq_detailed_queue_messages_ready{queue!~"retry\\..*|booking-intake[.]database.*|dead-letter[.]store.*"}) > 1000
          and max by (namespace, vhost, queue) (deriv(rabbitmq_detailed_queue_messages_ready[10m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: '{{ $value }} messages wait in {{ $labels.queue }}, and their number grows'
          description: More messages arrive than the replicas of its service can handle.
          runbook_url: helm/README.md#caramelobackloggrows
      - alert: CarameloLongWait
        expr: max by (namespace, queue) (caramelo_oldest_message_age_seconds) > 60
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The oldest message of {{ $labels.queue }} is {{ $value | humanizeDuration }} old
          description: Measured from its publishing, by the publisher's clock; for a message that is tried again, from its return.
          runbook_url: helm/README.md#caramelolongwait
      - alert: CarameloRetryQueueStuck
        # Messages whose delay is over and that could not be handed back: they are neither ready nor unacknowledged.
        expr: >-
          max by (namespace, vhost, queue) (rabbitmq_detailed_queue_messages{queue=~"retry\\..*"}
          - rabbitmq_detailed_queue_messages_ready - rabbitmq_detailed_queue_messages_unacked) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: '{{ $value }} messages do not come back from {{ $labels.queue }}'
          description: Their queue is missing or full. The broker tries again every three minutes.
          runbook_url: helm/README.md#carameloretryqueuestuck

  # The queue NAME.outcomes of a publisher refuses messages above 64 MiB or a million messages, and drops them after 7 days.
  - name: caramelo.publishers
    rules:
      - alert: CarameloOutcomeQueueFills
        # The number of messages also covers a Prometheus that doesn't scrape the family queue_metrics, which has the size.
        expr: >-
          max by (namespace, vhost, queue) (rabbitmq_detailed_queue_messages_ready{queue=~"[^.]+\\.outcomes"}) > 20000
          or max by (namespace, vhost, queue) (rabbitmq_detailed_queue_messages_ready{queue=~"[^.]+\\.outcomes"})
          and max by (namespace, vhost, queue) (rabbitmq_detailed_queue_messages_ready_bytes) > 16 * 1024 * 1024
        labels: {severity: warning}
        annotations:
          summary: '{{ $value }} unread outcomes are filling {{ $labels.queue }}'
          description: The publisher reads too slowly or not at all. At 64 MiB, the queue refuses events, which are then kept for a week.
          runbook_url: helm/README.md#caramelooutcomequeuefills
      - record: caramelo:unread_outcomes
        expr: max by (namespace, vhost, queue) (rabbitmq_detailed_queue_messages{queue=~"[^.]+\\.outcomes"})
      - alert: CarameloOutcomesUnread
        # RabbitMQ doesn't report the age of a quorum queue's oldest message. That message can be 2 days old only if the
        # queue has not been empty since. A `for` clause would start again after each missed scrape, so the last
        # condition checks that the queue was observed before these 2 days.
        expr: >-
          caramelo:unread_outcomes and min_over_time(caramelo:unread_outcomes[2d]) > 0
          and count_over_time(caramelo:unread_outcomes[1d] offset 2d)
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.queue }} has not been empty for 2 days, and has {{ $value }} unread outcomes'
          description: The publisher has probably stopped reading. The queue drops each outcome after 7 days.
          runbook_url: helm/README.md#caramelooutcomesunread

  - name: caramelo.failures
    rules:
      - alert: CarameloDeadLetters
        # A counter that has just appeared has increased, too.
        expr: >-
          sum by (namespace, queue, reason) (caramelo_dead_letters_total unless caramelo_dead_letters_total offset 15m
          or increase(caramelo_dead_letters_total[15m])) > 0
        labels: {severity: warning}
        annotations:
          summary: '{{ $value | humanize }} dead letters from {{ $labels.queue }}: {{ $labels.reason }}'
          description: Each is kept whole, and has no effect until it is replayed.
          runbook_url: helm/README.md#caramelodeadletters
      - alert: CarameloMailsWait
        # Only a replica without a mail server exports this metric, so the alert needs no metrics of the broker.
        expr: max by (namespace) (caramelo_waiting_mails) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $value }} messages with mails wait, and a replica of notifier has no SMTP_URL'
          description: The passengers have not been told. The mails use the broker's disk until a mail server is set.
          runbook_url: helm/README.md#caramelomailswait
      - alert: CarameloPublishesRefused
        expr: >-
          sum by (namespace, service, exchange, routing_key) (
          caramelo_publishes_refused_total unless caramelo_publishes_refused_total offset 15m
          or increase(caramelo_publishes_refused_total[15m])) > 0
        labels: {severity: warning}
        annotations:
          summary: 'RabbitMQ refuses messages from {{ $labels.service }} to exchange "{{ $labels.exchange }}" with key "{{ $labels.routing_key }}"'
          description: A queue that is bound for this key is probably full. Its listener misses events until the queue has room.
          runbook_url: helm/README.md#caramelopublishesrefused
      - alert: CarameloRetries
        expr: >-
          sum by (namespace, queue) (rate(caramelo_retried_messages_total[10m]))
          / on (namespace, queue) sum by (namespace, queue) (label_replace(rate(messaging_client_consumed_messages_total[10m]),
          "queue", "$1", "messaging_destination_name", "(.*)")) > 0.05
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: '{{ $value | humanizePercentage }} of the messages of {{ $labels.queue }} fail and are tried again'
          description: After five tries, about 13 minutes, they become dead letters.
          runbook_url: helm/README.md#carameloretries
      - alert: CarameloQuarantineDies
        expr: >-
          sum by (namespace, service) (caramelo_quarantine_ended_processes_total unless caramelo_quarantine_ended_processes_total offset 15m
          or increase(caramelo_quarantine_ended_processes_total[15m])) > 0
        labels: {severity: warning}
        annotations:
          summary: A message kills {{ $labels.service }}
          description: It is handled in a separate process, and after four starts it becomes a dead letter (killed_consumer).
          runbook_url: helm/README.md#carameloquarantinedies
      - alert: CarameloBackgroundWorkFails
        expr: max by (namespace, service, work) (caramelo_background_failures) >= 3
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.service }} has failed {{ $value }} times in a row: {{ $labels.work }}'
          description: Bookings go on. What this work looks after piles up, or stays as it is.
          runbook_url: helm/README.md#caramelobackgroundworkfails

  - name: caramelo.connections
    rules:
      - alert: CarameloBrokerBlocked
        expr: >-
          max by (namespace) (rabbitmq_alarms_memory_used_watermark) > 0
          or max by (namespace) (rabbitmq_alarms_free_disk_space_watermark) > 0
          or max by (namespace) (caramelo_broker_blocked) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: RabbitMQ takes no messages
          description: Its memory or disk alarm is on. Publishers wait; nothing is lost.
          runbook_url: helm/README.md#caramelobrokerblocked
      - alert: CarameloReconnects
        expr: sum by (namespace, service) (increase(caramelo_reconnects_total[10m])) > 20
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.service }} has reconnected {{ $value | humanize }} times in 10 minutes'
          description: Connections are lost repeatedly. Unacknowledged messages are delayed and processed again, which is harmless.
          runbook_url: helm/README.md#carameloreconnects
      - alert: CarameloPoolExhausted
        expr: min_over_time(db_client_connection_pending_requests[1m]) > 0
        for: 4m
        labels: {severity: warning}
        annotations:
          summary: '{{ $value }} tasks of {{ $labels.service }} wait for a connection to PostgreSQL'
          description: All connections of its pool have been in use for five minutes.
          runbook_url: helm/README.md#caramelopoolexhausted
      - alert: CarameloReplicaWarning
        expr: max by (namespace, service, part) (caramelo_warning) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.service }} works, but needs attention: {{ $labels.part }}'
          description: Work can stop at the next reconnection, or data can be lost. Run `bookings health` to see the cause.
          runbook_url: helm/README.md#carameloreplicawarning
      - alert: CarameloServiceDown
        # ./dev generate writes this list. A service that is off has no targets, and so raises no alert.
        expr: sum by (namespace, service) (up{service=~"booking-intake|pricing|candy-accounting|stats|notifier|dead-letter|assistant"}) == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: No replica of {{ $labels.service }} answers
          description: Its queues fill; nothing is lost.
          runbook_url: helm/README.md#carameloservicedown
      - alert: CarameloServiceNotReady
        # The average covers replicas that are ready for a moment between two failures.
        expr: >-
          max by (namespace, service) (caramelo_ready) == 0
          or max by (namespace, service) (avg_over_time(caramelo_ready[1m])) < 0.5
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: No replica of {{ $labels.service }} is ready
          description: A server is unavailable, or a queue or a permission is missing. Run `bookings health` to see the error.
          runbook_url: helm/README.md#carameloservicenotready
      - record: caramelo:installations
        expr: group by (namespace) (last_over_time(caramelo_version[1h]))
      - alert: CarameloServiceMissing
        # ./dev generate writes this expression. Without a replica, service discovery yields no target that could be down.
        expr: >-
          label_replace(caramelo:installations unless on (namespace) up{service="booking-intake"}, "service", "booking-intake", "", "")
          or label_replace(caramelo:installations unless on (namespace) up{service="pricing"}, "service", "pricing", "", "")
          or label_replace(caramelo:installations unless on (namespace) up{service="candy-accounting"}, "service", "candy-accounting", "", "")
          or label_replace(caramelo:installations unless on (namespace) up{service="stats"}, "service", "stats", "", "")
          or label_replace(caramelo:installations unless on (namespace) up{service="notifier"}, "service", "notifier", "", "")
          or label_replace(caramelo:installations unless on (namespace) up{service="dead-letter"}, "service", "dead-letter", "", "")
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: Prometheus finds no replica of {{ $labels.service }}
          description: The service is scaled to zero, cannot be scheduled, or is not scraped.
          runbook_url: helm/README.md#carameloservicemissing
      - alert: CarameloBrokerNotScraped
        expr: >-
          group by (namespace) (caramelo_version) unless on () rabbitmq_detailed_queue_consumers
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Prometheus has no metrics of RabbitMQ's queues
          description: The alerts about backlogs, consumers and unread outcomes cannot fire.
          runbook_url: helm/README.md#caramelobrokernotscraped

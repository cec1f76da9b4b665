# `promtool test rules`: each alert fires for its cause, and none fires in normal operation.
rule_files: [../../../helm/caramelo/files/alerts.yaml]
evaluation_interval: 30s

tests:
  - name: all is well
    interval: 30s
    input_series:
      - {series: 'caramelo_booking_duration_seconds_bucket{pod="a",le="5"}', values: '0+995x800'}
      - {series: 'caramelo_booking_duration_seconds_count{pod="a"}', values: '0+1000x800'}
      - {series: 'caramelo_stuck_bookings{pod="a"}', values: '0x800'}
      - {series: 'caramelo_inbox_oldest_seconds{pod="a"}', values: '36x800'}
      - {series: 'caramelo_inbox_full{pod="a"}', values: '0x800'}
      - {series: 'caramelo_offers_outdated_seconds{pod="a"}', values: '0x800'}
      - {series: 'rabbitmq_detailed_queue_consumers{queue="pricing.accepted"}', values: '2x800'}
      - {series: 'rabbitmq_detailed_queue_messages_ready{queue="pricing.accepted"}', values: '0 900 0 1200 10x796'}
      - {series: 'rabbitmq_detailed_queue_messages_unacked{queue="pricing.accepted"}', values: '50x800'}
      - {series: 'rabbitmq_detailed_queue_messages{queue="retry.10min"}', values: '7x800'}
      - {series: 'rabbitmq_detailed_queue_messages_ready{queue="retry.10min"}', values: '7x800'}
      - {series: 'rabbitmq_detailed_queue_messages_unacked{queue="retry.10min"}', values: '0x800'}
      - {series: 'rabbitmq_detailed_queue_consumers{queue="retry.10min"}', values: '0x800'}
      - {series: 'rabbitmq_detailed_queue_consumers{queue="pricing.accepted.quarantine"}', values: '0x800'}
      - {series: 'messaging_client_consumed_messages_total{messaging_destination_name="pricing.accepted",pod="a"}', values: '0+1000x800'}
      - {series: 'caramelo_retried_messages_total{queue="pricing.accepted",pod="a"}', values: '0+10x800'}
      - {series: 'caramelo_dead_letters_total{queue="pricing.accepted",reason="not_json"}', values: '3x800'}
      - {series: 'caramelo_reconnects_total{service="pricing",connection="consume"}', values: '0+1x800'}
      - {series: 'caramelo_quarantine_ended_processes_total{service="pricing"}', values: '2x800'}
      # A burst, a single late message, and a series that ends because its queue has no consumer.
      - {series: 'caramelo_oldest_message_age_seconds{queue="pricing.accepted",pod="a"}', values: '0x10 90x5 0x385 3600 0x399'}
      - {series: 'caramelo_oldest_message_age_seconds{queue="stats.settled",pod="a"}', values: '0x10 _x790'}
      - {series: 'db_client_connection_pending_requests{service="booking-intake",pod="a"}', values: '0x3 4x8 0 9x5 0x783'}
      # Another vhost.
      - {series: 'rabbitmq_detailed_queue_messages_ready{vhost="old",queue="pricing.accepted"}', values: '9x800'}
      - {series: 'rabbitmq_detailed_queue_messages_unacked{vhost="old",queue="pricing.accepted"}', values: '0x800'}
      - {series: 'caramelo_missing_parts{pod="a"}', values: '3x20 0x780'}
      - {series: 'caramelo_broker_blocked{connection="publish",pod="a"}', values: '0x800'}
      - {series: 'rabbitmq_alarms_memory_used_watermark', values: '0x800'}
      - {series: 'rabbitmq_alarms_free_disk_space_watermark', values: '0x800'}
      - {series: 'up{service="pricing",pod="a"}', values: '1x800'}
      - {series: 'up{service="pricing",pod="b"}', values: '0x800'}
    promql_expr_test:
      # No alert fires, 15 minutes after the start, when counters no longer count as new.
      - expr: count(ALERTS{alertstate="firing"})
        eval_time: 6h
        exp_samples: []
      - expr: round(caramelo:slow_outcomes:ratio5m, 0.001)
        eval_time: 6h
        exp_samples: [{value: 0.005}]

  - name: outcomes are slow
    interval: 30s
    input_series:
      - {series: 'caramelo_booking_duration_seconds_bucket{pod="a",le="5"}', values: '0+800x800'}
      - {series: 'caramelo_booking_duration_seconds_count{pod="a"}', values: '0+1000x800'}
      - {series: 'caramelo_stuck_bookings{pod="a"}', values: '4x800'}
      - {series: 'caramelo_inbox_oldest_seconds{pod="a"}', values: '0+30x800'}
      - {series: 'caramelo_missing_parts{pod="a"}', values: '2x800'}
    alert_rule_test:
      - alertname: CarameloOutcomesSlow
        eval_time: 70m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: 20% of the outcomes take longer than 5 s
              description: The objective is 99 % within 5 s; at this rate its monthly budget is gone in two days.
              runbook_url: helm/README.md#caramelooutcomesslow
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 6h
        exp_samples:
          - {labels: 'ALERTS{alertname="CarameloOutcomesSlow",alertstate="firing",severity="critical"}', value: 1}
          - {labels: 'ALERTS{alertname="CarameloOutcomesSlowly",alertstate="firing",severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="CarameloBookingsStuck",alertstate="firing",severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="CarameloCommandsWait",alertstate="firing",severity="critical"}', value: 1}
          - {labels: 'ALERTS{alertname="CarameloFiguresDiffer",alertstate="firing",severity="warning"}', value: 1}

  - name: outcomes are a little slow, for hours
    interval: 1m
    input_series:
      # As Prometheus 3 stores it.
      - {series: 'caramelo_booking_duration_seconds_bucket{pod="a",le="5.0"}', values: '0+920x400'}
      - {series: 'caramelo_booking_duration_seconds_count{pod="a"}', values: '0+1000x400'}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 6h
        exp_samples:
          - {labels: 'ALERTS{alertname="CarameloOutcomesSlowly",alertstate="firing",severity="warning"}', value: 1}

  - name: a large repricing ends after four minutes, and the next one waits because pricing is down
    interval: 30s
    input_series:
      - {series: 'caramelo_offers_outdated_seconds{pod="a"}', values: '0+30x8 0x10 0+30x20'}
      - {series: 'caramelo_offers_outdated_seconds{pod="b"}', values: '0+30x8 0x10 0+30x20'}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 4m, exp_samples: []}
    alert_rule_test:
      - alertname: CarameloOffersOutdated
        eval_time: 17m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: Flights have waited for their new prices for 7m 0s
              description: Former prices stay on sale, new flights are not on sale, and the commands that changed them get no reply.
              runbook_url: helm/README.md#caramelooffersoutdated

  - name: the inbox is full, first briefly and then again and again
    interval: 30s
    input_series:
      - {series: 'caramelo_inbox_full{pod="a"}', values: '1 1 1 0x16 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 5m, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 16m
        exp_samples: [{labels: 'ALERTS{alertname="CarameloInboxFull",alertstate="firing",severity="warning"}', value: 1}]

  - name: a queue without consumers
    interval: 30s
    input_series:
      - {series: 'rabbitmq_detailed_queue_consumers{queue="stats.settled",node="a"}', values: '1x4 0x100'}
      - {series: 'rabbitmq_detailed_queue_consumers{queue="stats.settled",node="b"}', values: '0x104'}
      - {series: 'up{service="stats",pod="a"}', values: '1x4 0x100'}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 3m
        exp_samples: []
      - expr: ALERTS{alertstate="firing"}
        eval_time: 6m
        exp_samples:
          - {labels: 'ALERTS{alertname="CarameloNoConsumer",alertstate="firing",queue="stats.settled",severity="critical"}', value: 1}
          - {labels: 'ALERTS{alertname="CarameloServiceDown",alertstate="firing",service="stats",severity="critical"}', value: 1}

  - name: the queue of forecasts without consumers
    interval: 30s
    input_series:
      - {series: 'rabbitmq_detailed_queue_consumers{queue="stats.forecasts"}', values: '0x100'}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 6m
        exp_samples:
          - {labels: 'ALERTS{alertname="CarameloNoConsumer",alertstate="firing",queue="stats.forecasts",severity="critical"}', value: 1}

  - name: the assistant is off, and nobody has to consume its queue, the store of dead letters or health queries
    interval: 30s
    input_series:
      - {series: 'rabbitmq_detailed_queue_consumers{vhost="/",queue="assistant.questions"}', values: '0x100'}
      - {series: 'rabbitmq_detailed_queue_consumers{vhost="/",queue="dead-letter.store"}', values: '0x100'}
      - {series: 'rabbitmq_detailed_queue_consumers{vhost="/",queue="stats.health"}', values: '0x100'}
      - {series: 'up{service="stats",pod="a"}', values: '1x100'}
    promql_expr_test:
      - expr: ALERTS
        eval_time: 30m
        exp_samples: []

  - name: the assistant runs, fails, and is switched off
    interval: 30s
    input_series:
      - {series: 'rabbitmq_detailed_queue_consumers{vhost="/",queue="assistant.questions"}', values: '2x19 0x80'}
      - {series: 'up{service="assistant",pod="a"}', values: '1x19 0x19 stale'}
      - {series: 'up{service="assistant",pod="b"}', values: '1x19 0x19 stale'}
    promql_expr_test:
      - expr: ALERTS
        eval_time: 9m
        exp_samples: []
      - expr: ALERTS{alertstate="firing"}
        eval_time: 15m
        exp_samples:
          - {labels: 'ALERTS{alertname="CarameloNoConsumer",alertstate="firing",queue="assistant.questions",severity="critical",vhost="/"}', value: 1}
          - {labels: 'ALERTS{alertname="CarameloServiceDown",alertstate="firing",service="assistant",severity="critical"}', value: 1}
      - expr: ALERTS
        eval_time: 22m
        exp_samples: []

  - name: the streams keep the messages that their consumers have read
    interval: 30s
    input_series:
      - {series: 'rabbitmq_detailed_queue_consumers{vhost="/",queue="booking-intake.database"}', values: '2x100'}
      - {series: 'rabbitmq_detailed_queue_messages_ready{vhost="/",queue="booking-intake.database"}', values: '1000+1x100'}
      - {series: 'rabbitmq_detailed_queue_messages_unacked{vhost="/",queue="booking-intake.database"}', values: '0x100'}
      - {series: 'rabbitmq_detailed_queue_consumers{vhost="/",queue="dead-letter.store.0455ef92"}', values: '2x100'}
      - {series: 'rabbitmq_detailed_queue_messages_ready{vhost="/",queue="dead-letter.store.0455ef92"}', values: '1000+1x100'}
      - {series: 'rabbitmq_detailed_queue_messages_unacked{vhost="/",queue="dead-letter.store.0455ef92"}', values: '0x100'}
    promql_expr_test:
      - expr: ALERTS
        eval_time: 30m
        exp_samples: []

  - name: a lost consumer
    interval: 30s
    input_series:
      - {series: 'rabbitmq_detailed_queue_consumers{vhost="/",queue="stats.settled"}', values: '1x100'}
      - {series: 'rabbitmq_detailed_queue_messages_ready{vhost="/",queue="stats.settled"}', values: '12x100'}
      - {series: 'rabbitmq_detailed_queue_messages_unacked{vhost="/",queue="stats.settled"}', values: '0x100'}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 6m
        exp_samples:
          - {labels: 'ALERTS{alertname="CarameloPhantomConsumer",alertstate="firing",queue="stats.settled",severity="critical",vhost="/"}', value: 1}

  - name: a consumer that waits for its database, with a backlog
    interval: 30s
    input_series:
      - {series: 'rabbitmq_detailed_queue_consumers{queue="stats.settled"}', values: '1x100'}
      - {series: 'rabbitmq_detailed_queue_messages_ready{queue="stats.settled"}', values: '0+100x100'}
      - {series: 'rabbitmq_detailed_queue_messages_unacked{queue="stats.settled"}', values: '512x100'}
      - {series: 'caramelo_oldest_message_age_seconds{queue="stats.settled",pod="a"}', values: '0+30x100'}
      - {series: 'messaging_client_consumed_messages_total{messaging_destination_name="stats.settled",pod="a"}', values: '700x100'}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 30m
        exp_samples:
          - {labels: 'ALERTS{alertname="CarameloNoProgress",alertstate="firing",queue="stats.settled",severity="critical"}', value: 1}
          - {labels: 'ALERTS{alertname="CarameloBacklogGrows",alertstate="firing",queue="stats.settled",severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="CarameloLongWait",alertstate="firing",queue="stats.settled",severity="warning"}', value: 1}

  - name: one login stays refused, and another only during a change of its password
    interval: 30s
    input_series:
      - {series: 'caramelo_warning{service="pricing",part="RabbitMQ login",pod="a"}', values: '0x10 1x30'}
      - {series: 'caramelo_warning{service="pricing",part="RabbitMQ login",pod="b"}', values: '0x40'}
      - {series: 'caramelo_warning{service="stats",part="Redis login",pod="c"}', values: '0x25 1x6 0x9'}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 15m
        exp_samples:
          - {labels: 'ALERTS{alertname="CarameloReplicaWarning",alertstate="firing",service="pricing",part="RabbitMQ login",severity="warning"}', value: 1}

  - name: messages wait long although they are processed, and database connections run out
    interval: 30s
    input_series:
      - {series: 'caramelo_oldest_message_age_seconds{queue="pricing.accepted",pod="a"}', values: '90x100'}
      - {series: 'caramelo_oldest_message_age_seconds{queue="pricing.accepted",pod="b"}', values: '0x100'}
      - {series: 'db_client_connection_pending_requests{service="booking-intake",pod="a"}', values: '0x10 3x90'}
    alert_rule_test:
      - alertname: CarameloPoolExhausted
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, service: booking-intake, pod: a}
            exp_annotations:
              summary: 3 tasks of booking-intake wait for a connection to PostgreSQL
              description: All connections of its pool have been in use for five minutes.
              runbook_url: helm/README.md#caramelopoolexhausted
      - alertname: CarameloLongWait
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, queue: pricing.accepted}
            exp_annotations:
              summary: The oldest message of pricing.accepted is 1m 30s old
              description: Measured from its publishing, by the publisher's clock; for a message that is tried again, from its return.
              runbook_url: helm/README.md#caramelolongwait

  - name: dead letters, the first of a new counter among them, retries, and a message that kills
    interval: 30s
    input_series:
      - {series: 'caramelo_dead_letters_total{queue="pricing.accepted",reason="not_json"}', values: '_x20 1x80'}
      - {series: 'caramelo_dead_letters_total{queue="stats.settled",reason="not_json"}', values: '5x20 8x80'}
      - {series: 'caramelo_retried_messages_total{queue="pricing.accepted",pod="a"}', values: '0+10x100'}
      - {series: 'messaging_client_consumed_messages_total{messaging_destination_name="pricing.accepted",pod="a"}', values: '0+100x100'}
      - {series: 'caramelo_quarantine_ended_processes_total{service="pricing"}', values: '_x25 1x75'}
      - {series: 'caramelo_background_failures{service="booking-intake",work="old notes",pod="a"}', values: '0 1 2 3x100'}
      - {series: 'caramelo_background_failures{service="booking-intake",work="checkpoints",pod="a"}', values: '2x100'}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing",alertname="CarameloDeadLetters"}
        eval_time: 9m
        # A counter that exists at the first scrape may be old, so it fires no alert.
        exp_samples:
          - {labels: 'ALERTS{alertname="CarameloDeadLetters",alertstate="firing",queue="stats.settled",reason="not_json",severity="warning"}', value: 1}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 24m
        exp_samples:
          - {labels: 'ALERTS{alertname="CarameloDeadLetters",alertstate="firing",queue="pricing.accepted",reason="not_json",severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="CarameloDeadLetters",alertstate="firing",queue="stats.settled",reason="not_json",severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="CarameloRetries",alertstate="firing",queue="pricing.accepted",severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="CarameloQuarantineDies",alertstate="firing",service="pricing",severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="CarameloBackgroundWorkFails",alertstate="firing",service="booking-intake",work="old notes",severity="warning"}', value: 1}
      - expr: count(ALERTS{alertstate="firing",alertname="CarameloDeadLetters"})
        eval_time: 40m
        exp_samples: []

  - name: mails wait for a mail server, briefly during a rollout, and then until the setting is corrected
    interval: 30s
    input_series:
      - {series: 'caramelo_waiting_mails{pod="a"}', values: '0x30 7x3 0x25 1+1x40 stale'}
      - {series: 'caramelo_waiting_mails{pod="b"}', values: '_x61 1+1x40 stale'}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 22m
        exp_samples: []
      - expr: ALERTS{alertstate="firing"}
        eval_time: 40m
        exp_samples:
          - {labels: 'ALERTS{alertname="CarameloMailsWait",alertstate="firing",severity="warning"}', value: 1}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 53m
        exp_samples: []

  - name: a failover that loses nothing, and one whose loss only stats has seen
    interval: 1m
    input_series:
      - {series: 'caramelo_database_replaced_seconds{pod="intake"}', values: '0x9 600x109 7200x500'}
      - {series: 'caramelo_database_went_back_seconds{pod="intake"}', values: '0x620'}
      - {series: 'caramelo_database_went_back_seconds{pod="stats"}', values: '0x120 7260x499'}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 5m
        exp_samples: []
      - expr: ALERTS{alertstate="firing"}
        eval_time: 20m
        exp_samples:
          - {labels: 'ALERTS{alertname="CarameloDatabaseReplaced",alertstate="firing",severity="warning"}', value: 1}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 100m
        exp_samples: []
      - expr: ALERTS{alertstate="firing"}
        eval_time: 125m
        exp_samples:
          - {labels: 'ALERTS{alertname="CarameloDatabaseWentBack",alertstate="firing",severity="critical"}', value: 1}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 500m
        exp_samples: []

  - name: messages that do not come back from a retry queue
    interval: 30s
    input_series:
      - {series: 'rabbitmq_detailed_queue_messages{queue="retry.5s"}', values: '3x100'}
      - {series: 'rabbitmq_detailed_queue_messages_ready{queue="retry.5s"}', values: '0x100'}
      - {series: 'rabbitmq_detailed_queue_messages_unacked{queue="retry.5s"}', values: '0x100'}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 20m
        exp_samples:
          - {labels: 'ALERTS{alertname="CarameloRetryQueueStuck",alertstate="firing",queue="retry.5s",severity="warning"}', value: 1}

  - name: the broker blocks, and connections flap
    interval: 30s
    input_series:
      - {series: 'rabbitmq_alarms_memory_used_watermark{node="a"}', values: '0x10 1x90'}
      - {series: 'rabbitmq_alarms_free_disk_space_watermark{node="a"}', values: '0x100'}
      - {series: 'caramelo_reconnects_total{service="notifier",connection="publish",pod="a"}', values: '0+2x100'}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 20m
        exp_samples:
          - {labels: 'ALERTS{alertname="CarameloBrokerBlocked",alertstate="firing",severity="critical"}', value: 1}
          - {labels: 'ALERTS{alertname="CarameloReconnects",alertstate="firing",service="notifier",severity="warning"}', value: 1}

  - name: a listener refuses a single event
    interval: 30s
    input_series:
      - {series: 'caramelo_publishes_refused_total{service="booking-intake",exchange="booking_notifications",routing_key="shop-7.confirmed"}', values: '_x20 1x100'}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 20m
        exp_samples:
          - {labels: 'ALERTS{alertname="CarameloPublishesRefused",alertstate="firing",service="booking-intake",exchange="booking_notifications",routing_key="shop-7.confirmed",severity="warning"}', value: 1}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 40m
        exp_samples: []

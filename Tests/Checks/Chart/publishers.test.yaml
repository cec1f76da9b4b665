# `promtool test rules`: an alert fires before a publisher's queue drops outcomes. The interval is long, because days pass.
rule_files: [../../../helm/caramelo/files/alerts.yaml]
evaluation_interval: 5m

tests:
  - name: a queue fills
    interval: 5m
    input_series:
      # Few large messages, as reported by the queue's leader. Another node reports nothing but zeros.
      - {series: 'rabbitmq_detailed_queue_messages_ready{namespace="live",node="a",queue="large.outcomes"}', values: '0 200 300'}
      - {series: 'rabbitmq_detailed_queue_messages_ready{namespace="live",node="b",queue="large.outcomes"}', values: '0 0 0'}
      - {series: 'rabbitmq_detailed_queue_messages_ready_bytes{namespace="live",node="a",queue="large.outcomes"}', values: '0 12000000 18000000'}
      - {series: 'rabbitmq_detailed_queue_messages_ready{namespace="other",queue="large.outcomes"}', values: '5 5 5'}
      - {series: 'rabbitmq_detailed_queue_messages_ready_bytes{namespace="other",queue="large.outcomes"}', values: '4000 4000 4000'}
      # The size is not scraped.
      - {series: 'rabbitmq_detailed_queue_messages_ready{queue="many.outcomes"}', values: '0 15000 25000'}
      # Not a publisher's queue.
      - {series: 'rabbitmq_detailed_queue_messages_ready{queue="billing.eu.outcomes"}', values: '90000 90000 90000'}
      - {series: 'rabbitmq_detailed_queue_messages_ready_bytes{queue="billing.eu.outcomes"}', values: '90000000 90000000 90000000'}
    alert_rule_test:
      - {alertname: CarameloOutcomeQueueFills, eval_time: 5m, exp_alerts: []}
      - alertname: CarameloOutcomeQueueFills
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, namespace: live, queue: large.outcomes}
            exp_annotations:
              summary: 300 unread outcomes are filling large.outcomes
              description: The publisher reads too slowly or not at all. At 64 MiB, the queue refuses events, which are then kept for a week.
              runbook_url: helm/README.md#caramelooutcomequeuefills
          - exp_labels: {severity: warning, queue: many.outcomes}
            exp_annotations:
              summary: 25000 unread outcomes are filling many.outcomes
              description: The publisher reads too slowly or not at all. At 64 MiB, the queue refuses events, which are then kept for a week.
              runbook_url: helm/README.md#caramelooutcomequeuefills

  - name: a single outcome stays unread
    interval: 5m
    input_series:
      # After a day the broker is away for an hour, and another node becomes the leader. The outcome is read after 51 hours.
      - {series: 'rabbitmq_detailed_queue_messages{node="a",queue="stopped.outcomes"}', values: '0x11 1x276 stale'}
      - {series: 'rabbitmq_detailed_queue_messages{node="b",queue="stopped.outcomes"}', values: '_x300 1x311 0x20'}
      # Read once a day.
      - {series: 'rabbitmq_detailed_queue_messages{queue="nightly.outcomes"}', values: '1+1x286 0 1+1x286 0 1+1x60'}
      # Prometheus has only just begun to scrape this queue.
      - {series: 'rabbitmq_detailed_queue_messages{queue="new.outcomes"}', values: '_x560 7x80'}
    alert_rule_test:
      - {alertname: CarameloOutcomesUnread, eval_time: 48h30m, exp_alerts: []}
      - alertname: CarameloOutcomesUnread
        eval_time: 50h
        exp_alerts:
          - exp_labels: {severity: warning, queue: stopped.outcomes}
            exp_annotations:
              summary: stopped.outcomes has not been empty for 2 days, and has 1 unread outcomes
              description: The publisher has probably stopped reading. The queue drops each outcome after 7 days.
              runbook_url: helm/README.md#caramelooutcomesunread
      - {alertname: CarameloOutcomesUnread, eval_time: 52h, exp_alerts: []}

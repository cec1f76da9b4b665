# `promtool test rules`: installations that share a Prometheus neither hide nor cause each other's alerts.
# monitoring.py also runs every test of alerts.test.yaml in a namespace, beside a healthy installation.
rule_files: [../../../helm/caramelo/files/alerts.yaml]
evaluation_interval: 30s

tests:
  - name: pricing is down in one namespace, and only the other runs the assistant
    interval: 30s
    input_series:
      - {series: 'up{namespace="live",service="pricing"}', values: '0x40'}
      - {series: 'up{namespace="test",service="pricing"}', values: '1x40'}
      - {series: 'up{namespace="test",service="assistant"}', values: '1x40'}
      - {series: 'rabbitmq_detailed_queue_consumers{namespace="live",queue="pricing.accepted"}', values: '0x40'}
      - {series: 'rabbitmq_detailed_queue_consumers{namespace="test",queue="pricing.accepted"}', values: '1x40'}
      - {series: 'rabbitmq_detailed_queue_consumers{namespace="live",queue="assistant.questions"}', values: '0x40'}
      - {series: 'rabbitmq_detailed_queue_consumers{namespace="test",queue="assistant.questions"}', values: '0x40'}
    promql_expr_test:
      - expr: &firing count by (alertname, namespace, queue) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="CarameloServiceDown",namespace="live"}', value: 1}
          - {labels: '{alertname="CarameloNoConsumer",namespace="live",queue="pricing.accepted"}', value: 1}
          - {labels: '{alertname="CarameloNoConsumer",namespace="test",queue="assistant.questions"}', value: 1}

  - name: brokers in other namespaces; one installation is busy, and the other is idle and later stuck
    interval: 30s
    input_series:
      - {series: 'rabbitmq_detailed_queue_messages_unacked{namespace="mq-live",queue="stats.settled"}', values: '0x40 5x40'}
      - {series: 'rabbitmq_detailed_queue_messages_unacked{namespace="mq-test",queue="stats.settled"}', values: '5x80'}
      - {series: 'caramelo_in_flight{namespace="live",queue="stats.settled"}', values: '0x40 5x40'}
      - {series: 'caramelo_in_flight{namespace="test",queue="stats.settled"}', values: '5x80'}
      - {series: 'messaging_client_consumed_messages_total{namespace="live",messaging_destination_name="stats.settled"}', values: '7x80'}
      - {series: 'messaging_client_consumed_messages_total{namespace="test",messaging_destination_name="stats.settled"}', values: '0+9x80'}
      - {series: 'up{namespace="test",service="assistant"}', values: '1x80'}
      - {series: 'rabbitmq_detailed_queue_consumers{namespace="mq-live",queue="assistant.questions"}', values: '0x80'}
      - {series: 'rabbitmq_detailed_queue_consumers{namespace="mq-test",queue="assistant.questions"}', values: '2x80'}
    promql_expr_test:
      - {expr: *firing, eval_time: 15m, exp_samples: []}
      - expr: *firing
        eval_time: 35m
        exp_samples:
          - {labels: '{alertname="CarameloNoProgress",namespace="live",queue="stats.settled"}', value: 1}

  - name: a broker outside Kubernetes, with one alert for each fault
    interval: 30s
    input_series:
      - {series: 'rabbitmq_detailed_queue_messages_unacked{vhost="/",queue="stats.settled"}', values: '5x40'}
      - {series: 'rabbitmq_detailed_queue_messages_unacked{vhost="/",queue="pricing.accepted"}', values: '5x40'}
      - {series: 'caramelo_in_flight{namespace="live",queue="stats.settled"}', values: '5x40'}
      - {series: 'caramelo_in_flight{namespace="live",queue="pricing.accepted"}', values: '0x40'}
      - {series: 'messaging_client_consumed_messages_total{namespace="live",messaging_destination_name="stats.settled"}', values: '7x40'}
      - {series: 'messaging_client_consumed_messages_total{namespace="live",messaging_destination_name="pricing.accepted"}', values: '7x40'}
      - {series: 'up{namespace="live",service="assistant"}', values: '1x40'}
      - {series: 'rabbitmq_detailed_queue_consumers{vhost="/",queue="assistant.questions"}', values: '0x40'}
    promql_expr_test:
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="CarameloNoProgress",namespace="live",queue="stats.settled"}', value: 1}
          - {labels: '{alertname="CarameloNoProgress",queue="pricing.accepted"}', value: 1}
          - {labels: '{alertname="CarameloNoConsumer",queue="assistant.questions"}', value: 1}

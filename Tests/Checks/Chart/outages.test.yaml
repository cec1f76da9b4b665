# `promtool test rules`: the outages that Tests/Checks/Alerts does not cause.
rule_files: [../../../helm/caramelo/files/alerts.yaml]
evaluation_interval: 30s

tests:
  - name: one ready replica is enough, but a moment of readiness is not
    interval: 15s
    input_series:
      - {series: 'caramelo_ready{namespace="test",service="pricing",pod="a"}', values: '0x20'}
      - {series: 'caramelo_ready{namespace="test",service="pricing",pod="b"}', values: '1x20'}
      - {series: 'caramelo_ready{namespace="live",service="pricing",pod="a"}', values: '0x5 1 0x4 1 0x8'}
    promql_expr_test:
      - expr: count by (namespace, alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples: [{labels: '{namespace="live",alertname="CarameloServiceNotReady"}', value: 1}]

  - name: every booking gets stuck, unlike a single booking on an idle system
    interval: 1m
    input_series:
      - {series: 'caramelo_stuck_bookings{namespace="live"}', values: '0+3x10'}
      - {series: 'caramelo_stuck_bookings{namespace="test"}', values: '0 1x10'}
    promql_expr_test:
      - expr: count by (namespace, alertname) (max_over_time(ALERTS{alertstate="firing"}[10m]))
        eval_time: 10m
        exp_samples: [{labels: '{namespace="live",alertname="CarameloNoConfirmations"}', value: 1}]

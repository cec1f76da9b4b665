# What the other cases leave off.
image: {repository: registry.example.com/caramelo, digest: "sha256:0000000000000000000000000000000000000000000000000000000000000000"}
imagePullSecrets: [registry]
defaults:
  autoscaling: {type: hpa, max: 4}
  env: {LOG_LEVEL: debug}
  podLabels: {example.com/cost-centre: "42"}
  podAnnotations: {example.com/team: bookings}
  nodeSelector: {kubernetes.io/os: linux}
  tolerations: [{key: batch, operator: Exists, effect: NoSchedule}]
  priorityClassName: high
services:
  booking-intake:
    autoscaling: {type: keda, min: 3, max: 20, messagesPerReplica: 500}
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms: [{matchExpressions: [{key: pool, operator: In, values: [work]}]}]
  candy-accounting:
    env: {CANDY_MAX_AGE: 11}
  stats:
    extraVolumes: [{name: scratch, emptyDir: {}}]
    extraVolumeMounts: [{name: scratch, mountPath: /scratch}]
    initContainers:
      - name: prepare
        command: [sh, -c, echo prepared >/scratch/state]
        volumeMounts: [{name: scratch, mountPath: /scratch}]
        resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {memory: 16Mi}}
  dead-letter:
    autoscaling: {type: none}
doctor: {enabled: true, schedule: "@hourly"}
jobs:
  podLabels: {example.com/cost-centre: "42"}
  podAnnotations: {example.com/team: bookings}
  nodeSelector: {kubernetes.io/os: linux}
  tolerations: [{key: batch, operator: Exists, effect: NoSchedule}]
redis:
  bundled: false
  urlSecret: cache
  tls: {host: redis.example.com, image: registry.example.com/stunnel:5.68}
postgresql: {storageClassName: fast}
smtp: {urlSecret: mail, from: Caramelo <bookings@example.com>}
caSecret: authorities
clientSecret: certificate
networkPolicy:
  metricsFrom: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}}]
  kedaFrom: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: keda}}}]
  upstreamFrom: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: sales}}}]
  egress:
    smtp: {to: [{ipBlock: {cidr: 192.0.2.25/32}}], ports: [587]}
    collector: {to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: observability}}}], ports: [4318]}
monitoring:
  enabled: true
  labels: {release: prometheus}
  runbookURL: https://git.example.com/caramelo/helm/README.md
tracing: {endpoint: 'http://collector.observability:4318', ratio: 0.05}
deadLetterPage: {tokenSecret: dead-letter-page, trustedProxies: [10.1.0.0/16, 'fd00::/8']}
assistant: {enabled: true, model: {url: 'https://llm.example.com/v1', name: some-model, keySecret: llm}}
figuresPage: {tokenSecret: figures-page}
figuresIngress: {enabled: true, host: figures.example.com, tlsSecret: figures-tls}
deadLetterIngress:
  enabled: true
  className: nginx
  annotations: {example.com/login: required}
  host: letters.example.com
  tlsSecret: letters-tls
  from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: ingress}}}]

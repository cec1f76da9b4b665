# The whole system in containers:
#   MAIL_WITHOUT_SERVER=log docker compose up --wait         # a trial; in a clone, this first builds the image
#   docker compose run --rm bookings --help                  # docs/integrating/first-booking.md books a seat
#   docker compose up --wait --scale pricing=3
#   docker compose run --rm chaos                            # verifies the guarantees while you kill services
#   docker compose --profile assistant up --wait             # answers questions: docker compose run --rm bookings ask "…"
#   STATS_TOKEN='16 characters or more' docker compose up --wait   # with the statistics page: http://127.0.0.1:8084
#   docker compose --profile observability up --wait         # Grafana at http://127.0.0.1:3000, Prometheus at :9090
#   OTEL_EXPORTER_OTLP_ENDPOINT=http://jaeger:4318 docker compose --profile observability up --wait   # traces: http://127.0.0.1:16686
#   SMTP_URL='smtp://mail:1025?starttls=never' MAIL_FROM=trial@example.com docker compose --profile mail up --wait   # mails: http://127.0.0.1:8025
# For a real installation, follow docs/operating/compose.md, which generates the passwords and tokens.
# It needs Docker Compose 2.23.1 or newer. Variables in .env replace images. docs/operating/servers.md lists the
# supported versions, and docs/operating/move-servers.md explains how to move the data of older servers.
# By default, Docker never rotates logs, which share their disk with the servers' data.
x-logging: &logging
  driver: json-file
  options: {max-size: 20m, max-file: "5"}

x-service: &service
  image: ${CARAMELO_IMAGE:-caramelo:2.1.0}
  restart: unless-stopped
  logging: *logging
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  # A service stops within 8 s.
  stop_grace_period: 30s
  mem_limit: 512m

x-environment: &environment
  AMQP_URL: amqp://guest:${RABBITMQ_PASSWORD:-guest}@rabbitmq:5672/
  # Choose both before the first start. Empty: COP, and with COP America/Bogota (docs/operating/currency.md).
  CURRENCY: ${CURRENCY:-}
  REPORT_TIME_ZONE: ${REPORT_TIME_ZONE:-}
  LOG_LEVEL: ${LOG_LEVEL:-info}
  FAST_RETRY: ${FAST_RETRY:-0}
  OTEL_EXPORTER_OTLP_ENDPOINT: ${OTEL_EXPORTER_OTLP_ENDPOINT:-}

# A command that runs only on request, with `docker compose run --rm`.
x-command: &command
  <<: *service
  profiles: [commands]
  restart: "no"
  healthcheck: {disable: true}
  environment: *environment

x-check-volume: &check-volume ./helm/caramelo/files/check-volume.sh:/check-volume.sh:ro

services:
  # Each server starts through check-volume.sh, which refuses a volume that another version has written.
  rabbitmq:
    image: ${RABBITMQ_IMAGE:-rabbitmq:4.3-management}
    entrypoint: [sh, /check-volume.sh, rabbitmq, /var/lib/rabbitmq, RABBITMQ_IMAGE, docker-entrypoint.sh]
    command: [rabbitmq-server]
    # Also for the health check. As root it could write .erlang.cookie first, which the broker then can't read.
    user: rabbitmq
    restart: unless-stopped
    logging: *logging
    environment:
      # The broker reads the password only at its first start.
      RABBITMQ_DEFAULT_USER: guest
      RABBITMQ_DEFAULT_PASS: ${RABBITMQ_PASSWORD:-guest}
      # RabbitMQ 4 drops a message after 20 deliveries by default. Its default disk limit is too low to flush its log.
      RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: >-
        -rabbit disk_free_limit 1000000000
        -rabbit default_policies [{operator,[{<<"delivery">>,[{<<"delivery_limit">>,1000000}]}]}]
    ports: ["127.0.0.1:${AMQP_PORT:-5672}:5672", "127.0.0.1:${ADMIN_PORT:-15672}:15672"]
    volumes: ["rabbitmq:/var/lib/rabbitmq", *check-volume, "./helm/caramelo/files:/caramelo:ro"]
    hostname: rabbitmq # part of the node's name, on which the place of its data depends
    healthcheck:
      # Checks only the port, because RabbitMQ's commands start Erlang, which costs more than a second of CPU time.
      # Also imports the policies when they are new. A broker that imports definitions at boot creates no default user.
      test: >-
        bash -c ': </dev/tcp/127.0.0.1/5672' && { cmp -s /caramelo/policies.json /tmp/policies.json ||
        { rabbitmqctl -q import_definitions /caramelo/policies.json && cp -f /caramelo/policies.json /tmp; }; }
      interval: 5s
      timeout: 60s # the import takes many seconds on a busy machine
      start_period: 5m
      retries: 20
  # PostgreSQL and Redis publish no port, but on Linux every user of the host can reach a container's address.
  postgres:
    image: ${POSTGRES_IMAGE:-postgres:18}
    entrypoint: [sh, /check-volume.sh, postgresql, /var/lib/postgresql/data, POSTGRES_IMAGE, docker-entrypoint.sh]
    command: [postgres, -c, hba_file=/etc/pg_hba.conf]
    configs: [{source: postgres, target: /etc/pg_hba.conf}]
    restart: unless-stopped
    logging: *logging
    environment:
      POSTGRES_DB: bookings
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:-}
      # Lets the image create a database without a password. The server follows hba_file instead.
      POSTGRES_HOST_AUTH_METHOD: trust
      # The images of PostgreSQL 18 and later expect the volume elsewhere unless this is set.
      PGDATA: /var/lib/postgresql/data
    volumes: ["postgres:/var/lib/postgresql/data", *check-volume]
    healthcheck:
      # By TCP, because during the first setup PostgreSQL already answers at its socket. The image sets the password
      # only in a new volume, so the first check of each container sets it, and verifies that it is required.
      test: |
        set -e
        pg_isready -h 127.0.0.1 -U postgres -d bookings
        if [ -z "$$POSTGRES_PASSWORD" ] || [ -e /tmp/has-password ]; then exit; fi
        echo "ALTER ROLE postgres PASSWORD '$$POSTGRES_PASSWORD'" | psql -Xq -v ON_ERROR_STOP=1 -U postgres
        if psql -Xw -h 127.0.0.1 -U postgres -c ''; then echo "The server's command lacks hba_file." && exit 1; fi
        touch /tmp/has-password
      interval: 2s
      timeout: 5s
      start_period: 5m
      retries: 20
  redis:
    image: ${REDIS_IMAGE:-redis:8}
    entrypoint: [sh, /check-volume.sh, redis, /data, REDIS_IMAGE, docker-entrypoint.sh]
    command: [redis-server, /etc/redis.conf, --appendonly, "yes", --appendfsync, always, --maxmemory-policy, noeviction]
    configs: [{source: redis, target: /etc/redis.conf}]
    # For redis-cli, which would also send an empty password. A name without `=` leaves the variable unset.
    environment: ["REDISCLI_AUTH${REDIS_PASSWORD:+=$REDIS_PASSWORD}"]
    restart: unless-stopped
    logging: *logging
    volumes: ["redis:/data", *check-volume]
    healthcheck:
      test: ["CMD", "redis-cli", "-e", "ping"]
      interval: 2s
      timeout: 5s
      start_period: 5m
      retries: 20

  booking-intake:
    <<: *service
    command: ["booking-intake"]
    environment:
      <<: *environment
      DATABASE_URL: postgres://postgres${POSTGRES_PASSWORD:+:$POSTGRES_PASSWORD}@postgres:5432/bookings
      SAMPLE_DESTINATIONS: ${SAMPLE_DESTINATIONS:-}
      LOYALTY_POINT_AMOUNT: ${LOYALTY_POINT_AMOUNT:-}
      REQUIRE_FLIGHT: ${REQUIRE_FLIGHT:-}
      HOLD_MAX_SECONDS: ${HOLD_MAX_SECONDS:-1800}
      HOLD_MAX_SEATS: ${HOLD_MAX_SEATS:-2000}
    depends_on: {rabbitmq: {condition: service_healthy}, postgres: {condition: service_healthy}}
  pricing:
    <<: *service
    # Builds the image for all services. Several builds of one tag collide when they export it.
    build: {context: ., dockerfile: Services/Dockerfile}
    command: ["pricing"]
    environment: *environment
    depends_on: {rabbitmq: {condition: service_healthy}}
  candy-accounting:
    <<: *service
    command: ["candy-accounting"]
    environment: *environment
    depends_on: {rabbitmq: {condition: service_healthy}}
  stats:
    <<: *service
    command: ["stats"]
    environment:
      <<: *environment
      REDIS_URL: redis://${REDIS_PASSWORD:+:$REDIS_PASSWORD@}redis:6379/0
      HTTP_ADMIN_TOKEN: ${STATS_TOKEN:-${HTTP_ADMIN_TOKEN:-}}
      LETTERS_PAGE_URL: http://127.0.0.1:${PAGE_PORT:-8086}/
    ports: ["127.0.0.1:${FIGURES_PORT:-8084}:8080"]
    depends_on: {rabbitmq: {condition: service_healthy}, redis: {condition: service_healthy}}
  notifier:
    <<: *service
    command: ["notifier"]
    environment:
      <<: *environment
      NOTIFY_LOCALE: ${NOTIFY_LOCALE:-es}
      SMTP_URL: ${SMTP_URL:-}
      MAIL_FROM: ${MAIL_FROM:-}
      # Without SMTP_URL, mails wait in their queue. `log` logs them instead, for trials.
      MAIL_WITHOUT_SERVER: ${MAIL_WITHOUT_SERVER:-}
      MAIL_CONTACT: ${MAIL_CONTACT:-}
      MAIL_TEST_BOOKINGS: ${MAIL_TEST_BOOKINGS:-0}
      MAIL_FOOTER: ${MAIL_FOOTER:-}
      MAIL_FOOTER_ES: ${MAIL_FOOTER_ES:-}
      MAIL_FOOTER_EN: ${MAIL_FOOTER_EN:-}
      # Mount the token's folder in docker-compose.override.yml.
      SMTP_TOKEN_FILE: ${SMTP_TOKEN_FILE:-}
    depends_on: {rabbitmq: {condition: service_healthy}}
  dead-letter:
    <<: *service
    command: ["dead-letter"]
    environment:
      <<: *environment
      HTTP_ADMIN_TOKEN: ${DEAD_LETTER_TOKEN:-${HTTP_ADMIN_TOKEN:-}}
      FIGURES_PAGE_URL: http://127.0.0.1:${FIGURES_PORT:-8084}/
    ports: ["127.0.0.1:${PAGE_PORT:-8086}:8080"]
    depends_on: {rabbitmq: {condition: service_healthy}}
  # Answers questions in people's own words.
  assistant:
    <<: *service
    profiles: [assistant]
    command: ["assistant"]
    environment:
      <<: *environment
      LLM_URL: ${LLM_URL:-}
      LLM_MODEL: ${LLM_MODEL:-}
      LLM_API_KEY: ${LLM_API_KEY:-}
    depends_on: {rabbitmq: {condition: service_healthy}}

  # The command-line client. `docker compose run --rm bookings --help` lists its commands.
  bookings:
    <<: *command
    entrypoint: [bookings]
    command: [--help]
    environment:
      <<: *environment
      BROKER_ADMIN_URL: http://guest:${RABBITMQ_PASSWORD:-guest}@rabbitmq:15672
  # The verifier, which sends a load and checks its results. Arguments of `docker compose run` replace `command`.
  chaos:
    <<: *command
    entrypoint:
      - sh
      - -c
      - |
        exec caramelo-chaos --amqp-url - --yes --report /tmp "$$@" <<END
        $$AMQP_URL
        END
      - chaos
    command: [--seconds, "60", --rate, "50"]
    volumes: ["chaos-report:/tmp"]

  prometheus:
    profiles: [observability]
    image: ${PROMETHEUS_IMAGE:-prom/prometheus:v3.5.3}
    command: ["--config.file=/etc/prometheus/prometheus.yml", "--storage.tsdb.path=/prometheus"]
    ports: ["127.0.0.1:9090:9090"]
    configs: [{source: prometheus, target: /etc/prometheus/prometheus.yml}]
    volumes: ["prometheus:/prometheus", "./helm/caramelo/files/alerts.yaml:/etc/prometheus/alerts.yaml:ro"]
    restart: unless-stopped
    logging: *logging
  grafana:
    profiles: [observability]
    image: ${GRAFANA_IMAGE:-grafana/grafana-oss:11.4.0}
    environment:
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_ANONYMOUS_ORG_ROLE: Viewer
      # Otherwise Grafana creates the user admin with the password admin.
      GF_SECURITY_DISABLE_INITIAL_ADMIN_CREATION: "true"
      GF_ANALYTICS_REPORTING_ENABLED: "false"
    ports: ["127.0.0.1:3000:3000"]
    configs:
      - {source: datasources, target: /etc/grafana/provisioning/datasources/caramelo.yaml}
      - {source: dashboards, target: /etc/grafana/provisioning/dashboards/caramelo.yaml}
    volumes: ["./helm/caramelo/files/dashboards:/var/lib/grafana/dashboards:ro"]
    restart: unless-stopped
    logging: *logging
  jaeger: # collects and shows traces
    profiles: [observability]
    image: ${JAEGER_IMAGE:-jaegertracing/all-in-one:1.62.0}
    # By default, Jaeger keeps all traces in memory.
    environment: {MEMORY_MAX_TRACES: "10000"}
    mem_limit: 1g
    ports: ["127.0.0.1:16686:16686"]
    restart: unless-stopped
    logging: *logging
  mail: # accepts all mails, shows them, and delivers none
    profiles: [mail]
    image: ${MAIL_IMAGE:-axllent/mailpit:v1.21}
    ports: ["127.0.0.1:8025:8025"]
    restart: unless-stopped
    logging: *logging

configs:
  postgres:
    # The first matching line applies, so only an installation without a password reaches the last line.
    content: |
      local all all trust
      local replication all trust
      ${POSTGRES_PASSWORD:+host all all all scram-sha-256}
      host all all all trust
  redis:
    # In a file, because every user of the host can read a command's arguments.
    content: |
      requirepass "${REDIS_PASSWORD:-}"
  prometheus:
    content: |
      global: {scrape_interval: 5s, evaluation_interval: 15s}
      rule_files: [/etc/prometheus/alerts.yaml]
      scrape_configs:
        - job_name: caramelo
          # Finds every replica; rules and dashboards use its service's name. ./dev generate writes the list.
          # A service that is off has no address, and so no target.
          dns_sd_configs:
            - names: [booking-intake, pricing, candy-accounting, stats, notifier, dead-letter, assistant]
              type: A
              port: 8080
              refresh_interval: 5s
          relabel_configs: [{source_labels: [__meta_dns_name], target_label: service}]
        - job_name: rabbitmq
          static_configs: [{targets: ['rabbitmq:15692']}]
        - job_name: rabbitmq-queues
          metrics_path: /metrics/detailed
          params: {family: [queue_coarse_metrics, queue_metrics]}
          static_configs: [{targets: ['rabbitmq:15692']}]
  datasources:
    content: |
      apiVersion: 1
      datasources: [{name: Prometheus, type: prometheus, url: 'http://prometheus:9090', isDefault: true}]
  dashboards:
    content: |
      apiVersion: 1
      providers: [{name: Caramelo, type: file, options: {path: /var/lib/grafana/dashboards}}]

volumes:
  rabbitmq:
  postgres:
  redis:
  chaos-report:
  prometheus:

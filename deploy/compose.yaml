# A production site in containers on one host; see docs/deployment.md. `entreprenorportalen site` runs it.
#
# A small site leaves out some of the services, with an override file in its folder (images/site_size.py).
#
# The TLS proxy is the only entry point. The portal's containers have a read-only root and no capabilities; persistent data is in
# named volumes. Requires `docker compose` 2.30 or newer, for env files in `raw` format.
#
# Compose recreates a container when its environment changes, but not when a mounted file does; checksums/ bridges the two.
# The portal's images are named under `.invalid`, which no registry can have.

name: entreprenorportalen

# Docker rotates no logs by default, and Engine 29 allows a container only 1,024 open files.
x-container: &container
  logging: { driver: json-file, options: { max-size: 10m, max-file: "5" } }
  ulimits: { nofile: { soft: 16384, hard: 16384 } }

x-process: &process
  <<: *container
  pull_policy: never
  restart: unless-stopped
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  stop_grace_period: 35s
  networks: [inside, outside]

x-task: &task
  <<: *container
  pull_policy: never
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  restart: "no"
  networks: [inside]

# `site up` builds the tools. A build asks the registry about its base image, so running a tool must not start one.
x-tool: &tool
  <<: *task
  profiles: [tools]

services:
  # Caddy obtains certificates automatically, for which ports 80 and 443 must be reachable.
  proxy:
    <<: *container
    image: caddy:2.11.4
    env_file: [{ path: "${SITE:?}/checksums/proxy.env", required: false }]
    ports: ["80:80", "443:443"]
    volumes:
      - ./proxy/Caddyfile:/etc/caddy/Caddyfile:ro
      - certificates:/data
      - lifeline:/srv/lifeline:ro
    # The gateway must be created first, because a volume takes its owner from the first container that mounts it.
    depends_on: [gateway]
    restart: unless-stopped
    networks: { edge: {}, outside: { ipv4_address: 172.30.78.2 } }

  # The same major version as Debian 13, whose pg_dump is in the tools image. Each major version has its own folder in the volume.
  postgres:
    <<: *container
    image: postgres:17.12-trixie
    env_file: [{ path: "${SITE:?}/checksums/postgres.env", required: false }]
    entrypoint: [sh, /etc/postgres-start.sh, docker-entrypoint.sh]
    command: [postgres, -c, max_connections=120, -c, log_min_duration_statement=2s, -c, shared_buffers=256MB]
    environment:
      PGDATA: /var/lib/postgresql/data/17
      POSTGRES_PASSWORD_FILE: /run/site/password
      POSTGRES_INITDB_ARGS: >-
        --auth=scram-sha-256 --encoding=UTF8 --locale=C.UTF-8
        --locale-provider=icu --icu-locale=nb-NO --data-checksums
    volumes:
      - databases:/var/lib/postgresql/data
      - ./postgres/start.sh:/etc/postgres-start.sh:ro
      - ${SITE:?}/postgres/password:/run/site/password:ro
      - ${SITE:?}/postgres/databases.sql:/docker-entrypoint-initdb.d/databases.sql:ro
    healthcheck:
      test: [CMD-SHELL, "pg_isready -h 127.0.0.1 -U postgres -d notify"]
      interval: 2s
      retries: 60
    restart: unless-stopped
    stop_signal: SIGINT
    stop_grace_period: 60s
    networks: [inside]

  # RABBITMQ_TAG is for a site whose volume is newer than the tested version; start.sh refuses to downgrade it.
  rabbitmq:
    <<: *container
    image: rabbitmq:${RABBITMQ_TAG:-4.3.6}
    env_file: [{ path: "${SITE:?}/checksums/rabbitmq.env", required: false }]
    entrypoint: [sh, /etc/rabbitmq/start.sh, /var/lib/rabbitmq/mnesia, docker-entrypoint.sh]
    command: [rabbitmq-server]
    environment: { RABBITMQ_MNESIA_BASE: /var/lib/rabbitmq/4.3 }
    hostname: rabbitmq
    volumes:
      - messages:/var/lib/rabbitmq
      - ./rabbitmq/start.sh:/etc/rabbitmq/start.sh:ro
      - ./rabbitmq/compose.conf:/etc/rabbitmq/conf.d/50-portal.conf:ro
      - ${SITE:?}/rabbitmq/definitions.json:/etc/rabbitmq/definitions.json:ro
    healthcheck:
      test: [CMD, rabbitmq-diagnostics, -q, check_port_connectivity]
      interval: 5s
      timeout: 10s
      retries: 30
    restart: unless-stopped
    stop_grace_period: 60s
    networks: [inside]

  # The store for OBJECT_STORE=own. Its master, volume and filer ports have no authentication, so they listen on loopback. The S3
  # gateway's gRPC port has none either and cannot be bound separately, so only the holders of the S3 key are on its network.
  s3:
    <<: *container
    image: chrislusf/seaweedfs:4.21
    env_file: [{ path: "${SITE:?}/checksums/s3.env", required: false }]
    command:
      - server
      - -dir=/data
      - -ip=127.0.0.1
      - -ip.bind=127.0.0.1
      - -s3
      - -s3.ip.bind=0.0.0.0
      - -s3.port.iceberg=0
      - -s3.config=/etc/seaweedfs/s3.json
    volumes:
      - objects:/data
      - ${SITE:?}/s3/s3.json:/etc/seaweedfs/s3.json:ro
    restart: unless-stopped
    networks: [storage]

  # ClamAV has no outbound network, and only the inspector and doctor can reach it. It restarts until freshclam has fetched signatures.
  clamav:
    <<: *process
    build: { context: .., dockerfile: deploy/images/Containerfile, target: clamav }
    image: entreprenorportalen.invalid/clamav
    command: [clamd, --config-file=/etc/clamav/clamd.conf]
    volumes:
      - signatures:/data/signatures
      - scanning:/data/scanning
    cpu_shares: 256
    networks: [scanning]

  freshclam:
    <<: *process
    image: entreprenorportalen.invalid/clamav
    command: [freshclam, --daemon, --config-file=/etc/clamav/freshclam.conf]
    volumes: [signatures:/data/signatures]
    networks: [outside]

  topology:
    <<: *task
    build: { context: .., dockerfile: deploy/images/Containerfile, target: topology }
    image: entreprenorportalen.invalid/topology
    env_file: [{ path: "${SITE:?}/env/topology.env", format: raw }]
    depends_on: { rabbitmq: { condition: service_healthy } }

  migrate-identity:
    <<: *task
    image: entreprenorportalen.invalid/identity
    command: [python, -m, services.chassis.db.migrate, identity]
    env_file: [{ path: "${SITE:?}/env/migrate-identity.env", format: raw }]
    depends_on:
      postgres: { condition: service_healthy }

  migrate-cases:
    <<: *task
    image: entreprenorportalen.invalid/cases
    command: [python, -m, services.chassis.db.migrate, cases]
    env_file: [{ path: "${SITE:?}/env/migrate-cases.env", format: raw }]
    depends_on:
      postgres: { condition: service_healthy }

  migrate-documents:
    <<: *task
    image: entreprenorportalen.invalid/documents
    command: [python, -m, services.chassis.db.migrate, documents]
    env_file: [{ path: "${SITE:?}/env/migrate-documents.env", format: raw }]
    depends_on:
      postgres: { condition: service_healthy }

  migrate-notify:
    <<: *task
    image: entreprenorportalen.invalid/notify
    command: [python, -m, services.chassis.db.migrate, notify]
    env_file: [{ path: "${SITE:?}/env/migrate-notify.env", format: raw }]
    depends_on:
      postgres: { condition: service_healthy }

  gateway:
    <<: *process
    build: { context: .., dockerfile: deploy/images/Containerfile, target: gateway }
    image: entreprenorportalen.invalid/gateway
    command: [python, -m, gateway]
    env_file:
      - { path: "${SITE:?}/env/gateway.env", format: raw }
      - { path: "${SITE:?}/checksums/gateway.env", required: false }
    volumes:
      - ${SITE:?}/keys/token-public.json:/data/keys/token-public.json:ro
      - ${SITE:?}/keys/seal-public.key:/data/keys/seal-public.key:ro
      - files:/data/objects
      - spool:/data/spool
      - lifeline:/data/lifeline
    networks: [inside, outside, storage]
    depends_on:
      topology: { condition: service_completed_successfully }

  identity:
    <<: *process
    build: { context: .., dockerfile: deploy/images/Containerfile, target: identity }
    image: entreprenorportalen.invalid/identity
    command: [python, -m, services.chassis.transport.run, identity]
    env_file:
      - { path: "${SITE:?}/env/identity.env", format: raw }
      - { path: "${SITE:?}/checksums/identity.env", required: false }
    volumes:
      - ${SITE:?}/keys/token-public.json:/data/keys/token-public.json:ro
      - ${SITE:?}/keys/seal-public.key:/data/keys/seal-public.key:ro
      - ${SITE:?}/keys/token-private.json:/data/keys/token-private.json:ro
    depends_on:
      migrate-identity: { condition: service_completed_successfully }
      topology: { condition: service_completed_successfully }

  cases:
    <<: *process
    build: { context: .., dockerfile: deploy/images/Containerfile, target: cases }
    image: entreprenorportalen.invalid/cases
    command: [python, -m, services.chassis.transport.run, cases]
    env_file:
      - { path: "${SITE:?}/env/cases.env", format: raw }
      - { path: "${SITE:?}/checksums/cases.env", required: false }
    volumes:
      - ${SITE:?}/keys/token-public.json:/data/keys/token-public.json:ro
      - ${SITE:?}/keys/seal-public.key:/data/keys/seal-public.key:ro
    depends_on:
      migrate-cases: { condition: service_completed_successfully }
      topology: { condition: service_completed_successfully }

  documents:
    <<: *process
    build: { context: .., dockerfile: deploy/images/Containerfile, target: documents }
    image: entreprenorportalen.invalid/documents
    command: [python, -m, services.chassis.transport.run, documents]
    env_file:
      - { path: "${SITE:?}/env/documents.env", format: raw }
      - { path: "${SITE:?}/checksums/documents.env", required: false }
    volumes:
      - ${SITE:?}/keys/token-public.json:/data/keys/token-public.json:ro
      - ${SITE:?}/keys/seal-public.key:/data/keys/seal-public.key:ro
      - files:/data/objects
      - staging:/data/staging
    networks: [inside, outside, storage]
    depends_on:
      migrate-documents: { condition: service_completed_successfully }
      topology: { condition: service_completed_successfully }

  notify:
    <<: *process
    build: { context: .., dockerfile: deploy/images/Containerfile, target: notify }
    image: entreprenorportalen.invalid/notify
    command: [python, -m, services.chassis.transport.run, notify]
    env_file:
      - { path: "${SITE:?}/env/notify.env", format: raw }
      - { path: "${SITE:?}/checksums/notify.env", required: false }
    volumes:
      - ${SITE:?}/keys/token-public.json:/data/keys/token-public.json:ro
      - ${SITE:?}/keys/seal-public.key:/data/keys/seal-public.key:ro
      - ${SITE:?}/keys/seal-private.key:/data/keys/seal-private.key:ro
    depends_on:
      migrate-notify: { condition: service_completed_successfully }
      topology: { condition: service_completed_successfully }

  identity-relay:
    <<: *process
    image: entreprenorportalen.invalid/identity
    command: [python, -m, services.chassis.relay, identity]
    env_file: [{ path: "${SITE:?}/env/identity-relay.env", format: raw }]
    depends_on:
      migrate-identity: { condition: service_completed_successfully }
      topology: { condition: service_completed_successfully }

  cases-relay:
    <<: *process
    image: entreprenorportalen.invalid/cases
    command: [python, -m, services.chassis.relay, cases]
    env_file: [{ path: "${SITE:?}/env/cases-relay.env", format: raw }]
    depends_on:
      migrate-cases: { condition: service_completed_successfully }
      topology: { condition: service_completed_successfully }

  documents-relay:
    <<: *process
    image: entreprenorportalen.invalid/documents
    command: [python, -m, services.chassis.relay, documents]
    env_file: [{ path: "${SITE:?}/env/documents-relay.env", format: raw }]
    depends_on:
      migrate-documents: { condition: service_completed_successfully }
      topology: { condition: service_completed_successfully }

  notify-relay:
    <<: *process
    image: entreprenorportalen.invalid/notify
    command: [python, -m, services.chassis.relay, notify]
    env_file: [{ path: "${SITE:?}/env/notify-relay.env", format: raw }]
    depends_on:
      migrate-notify: { condition: service_completed_successfully }
      topology: { condition: service_completed_successfully }

  documents-inspector:
    <<: *process
    image: entreprenorportalen.invalid/documents
    command: [python, -m, services.documents.inspector]
    env_file:
      - { path: "${SITE:?}/env/documents-inspector.env", format: raw }
      - { path: "${SITE:?}/checksums/documents-inspector.env", required: false }
    volumes:
      - ${SITE:?}/keys/token-public.json:/data/keys/token-public.json:ro
      - ${SITE:?}/keys/seal-public.key:/data/keys/seal-public.key:ro
      - files:/data/objects
      - staging:/data/staging
      - archive:/data/archive
    networks: [inside, outside, scanning, storage]
    depends_on:
      migrate-documents: { condition: service_completed_successfully }
      topology: { condition: service_completed_successfully }
      clamav: { condition: service_started }

  lifeline:
    <<: *process
    image: entreprenorportalen.invalid/notify
    command: [python, -m, services.notify.lifeline]
    env_file: [{ path: "${SITE:?}/env/lifeline.env", format: raw }]
    volumes:
      - spool:/data/spool
      - lifeline:/data/lifeline
    depends_on:
      topology: { condition: service_completed_successfully }

  # docker compose run --rm backup [check [NAME] | restore [NAME]]
  backup:
    <<: *tool
    build: { context: .., dockerfile: deploy/images/Containerfile, target: tools }
    image: entreprenorportalen.invalid/tools
    entrypoint: [python, -m, deploy.backup]
    command: [save]
    env_file: [{ path: "${SITE:?}/env/backup.env", format: raw }]
    volumes:
      - spool:/data/spool
      - lifeline:/data/lifeline
      - ${BACKUPS:-/var/backups/entreprenorportalen}:/data/backups
      - files:/data/objects
    networks: [inside, outside, storage]
    depends_on:
      postgres: { condition: service_healthy }

  # docker compose run --rm --no-deps follow VA-2026-000001
  follow:
    <<: *tool
    image: entreprenorportalen.invalid/tools
    entrypoint: [python, -m, deploy.follow]
    env_file: [{ path: "${SITE:?}/env/follow.env", format: raw }]
    depends_on:
      postgres: { condition: service_healthy }

  # docker compose run --rm doctor [--test-phone NUMBER]. It reads the settings of every process.
  doctor:
    <<: *tool
    build: { context: .., dockerfile: deploy/images/Containerfile, target: doctor }
    image: entreprenorportalen.invalid/doctor
    entrypoint: [python, -m, deploy.doctor, --folder, /site]
    volumes:
      - ${SITE:?}/env:/site/env:ro
      - files:/data/objects
      - lifeline:/data/lifeline:ro
    networks: [inside, outside, scanning, storage]

  # The second step of `site export`.
  export:
    <<: *tool
    image: entreprenorportalen.invalid/doctor
    entrypoint: [python, -m, deploy.export]
    env_file: [{ path: "${SITE:?}/env/backup.env", format: raw }]
    volumes: ["files:/data/objects:ro"]
    networks: [inside, outside, storage]

  prometheus:
    <<: *container
    image: prom/prometheus:v3.13.3
    env_file: [{ path: "${SITE:?}/checksums/prometheus.env", required: false }]
    volumes:
      - ./prometheus:/etc/prometheus:ro
      - numbers:/prometheus
    restart: unless-stopped
    networks: [inside]

  # Mails each alarm to ALARMS_TO.
  alertmanager:
    <<: *container
    image: prom/alertmanager:v0.33.1
    env_file: [{ path: "${SITE:?}/checksums/alertmanager.env", required: false }]
    command: [--config.file=/etc/alertmanager/site.json]
    volumes: ["${SITE:?}/alertmanager/site.json:/etc/alertmanager/site.json:ro"]
    restart: unless-stopped
    networks: [inside, outside]

  # The dashboard, reachable only from the host: http://127.0.0.1:3000, user admin.
  grafana:
    <<: *container
    image: grafana/grafana:13.2.3
    env_file: [{ path: "${SITE:?}/checksums/grafana.env", required: false }]
    environment:
      GF_SECURITY_ADMIN_PASSWORD__FILE: /run/site/password
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/grafana/dashboards/overview.json
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_ANALYTICS_CHECK_FOR_UPDATES: "false"
    volumes:
      - ./grafana/datasource.yaml:/etc/grafana/provisioning/datasources/portal.yaml:ro
      - ./grafana/dashboards.yaml:/etc/grafana/provisioning/dashboards/portal.yaml:ro
      - ./grafana/overview.json:/etc/grafana/dashboards/overview.json:ro
      - ${SITE:?}/grafana/password:/run/site/password:ro
    ports: ["127.0.0.1:3000:3000"]
    restart: unless-stopped
    networks: [inside, outside]

volumes:
  archive:
  certificates:
  databases:
  files:
  messages:
  numbers:
  objects:
  signatures:
  scanning:
  staging:
  spool:
  lifeline:

networks:
  # The internal network of the servers and services, with no outside access.
  inside:
    internal: true
  scanning:
    internal: true
  storage:
    internal: true
  # The proxy's published ports. Without IPv6 here, Docker relays all IPv6 visitors from one address, and they share a rate limit.
  edge:
    enable_ipv6: ${IPV6:-true}
  # Outbound access to Twilio, mail and the registers, and the link from the TLS proxy to the gateway. The proxy has a fixed
  # address, which TRUSTED_PROXIES names.
  outside:
    ipam:
      config: [{ subnet: 172.30.78.0/24, gateway: 172.30.78.1, ip_range: 172.30.78.128/25 }]

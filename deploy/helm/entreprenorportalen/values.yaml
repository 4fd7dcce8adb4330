# Default values. docs/kubernetes.md describes the installation.
#
# The portal's own settings and secrets are not values. They are in site.env, from which `python3 -m deploy.images` generates the
# Secrets and the values that are marked "generated" below.

# Generated.
site:
  # The release name for which the Secrets were written.
  release: ""
  # The hosts of PUBLIC_URL and OPERATOR_URL.
  hosts: []
  # A hash of each process's Secrets, so that an upgrade restarts the processes whose settings have changed.
  checksums: {}

image:
  # Required: where you pushed the images, such as registry.example/entreprenorportalen. The chart appends /gateway, /cases and so on.
  repository: ""
  # Required: their tag. Use a new one for each build.
  tag: ""
  # Optional digests by image name, such as `gateway: sha256:...`.
  digests: {}
  pullPolicy: IfNotPresent
  # Names of Secrets with registry credentials.
  pullSecrets: []

# Stops the processes that use a database, for a restore. The gateways keep accepting emergency reports.
maintenance: false

# `required` spreads the replicas of each process evenly over the nodes, and gives each PostgreSQL and RabbitMQ instance its own node.
# `preferred` also schedules pods when that is impossible. Spreading over zones is always a preference.
spread: required

# `env` sets the settings whose source is "default" in docs/configuration.md, such as `WORKERS: "24"`.
# `autoscaling` needs the metrics API and replaces `replicas`. Its target is a percentage of the CPU request.
# There are no CPU limits, because throttling would delay emergency calls.
processes:
  gateway:
    # With three, a report is still replicated while one gateway is down.
    replicas: 3
    autoscaling: { enabled: false, minReplicas: 3, maxReplicas: 6, targetCPU: 70 }
    resources:
      requests: { cpu: 500m, memory: 256Mi }
      limits: { memory: 1Gi }
    env: {}
    # Each replica's volume for emergency reports and the on-call roster. It cannot be changed by an upgrade.
    storage: { size: 1Gi, className: "" }
  # Runs in each gateway's pod.
  lifeline:
    resources:
      requests: { cpu: 50m, memory: 128Mi }
      limits: { memory: 384Mi }
    env: {}
  identity:
    replicas: 2
    autoscaling: { enabled: false, minReplicas: 2, maxReplicas: 4, targetCPU: 70 }
    resources:
      requests: { cpu: 250m, memory: 256Mi }
      limits: { memory: 768Mi }
    env: {}
  cases:
    replicas: 2
    autoscaling: { enabled: false, minReplicas: 2, maxReplicas: 4, targetCPU: 70 }
    resources:
      requests: { cpu: 500m, memory: 256Mi }
      limits: { memory: 1Gi }
    env: {}
  documents:
    replicas: 2
    autoscaling: { enabled: false, minReplicas: 2, maxReplicas: 4, targetCPU: 70 }
    resources:
      requests: { cpu: 250m, memory: 256Mi }
      limits: { memory: 1536Mi }
    env: {}
    # The size limit of the scratch folder, on the node's disk.
    staging: 8Gi
  notify:
    replicas: 2
    autoscaling: { enabled: false, minReplicas: 2, maxReplicas: 4, targetCPU: 70 }
    resources:
      requests: { cpu: 250m, memory: 256Mi }
      limits: { memory: 768Mi }
    env: {}
  # It inspects three files at once. Each can take 640 MiB of memory and 2 GiB of scratch space.
  inspector:
    replicas: 2
    autoscaling: { enabled: false, minReplicas: 2, maxReplicas: 4, targetCPU: 70 }
    resources:
      requests: { cpu: 500m, memory: 512Mi }
      limits: { memory: 4Gi }
    env: {}
    staging: 12Gi
    # An existing ReadWriteMany claim for ARCHIVE=folder:/data/archive, which the archive's import also mounts. Without
    # one the folder is read-only, and entries stay queued. Fiks IO needs none.
    archiveClaim: ""
  # Applies to each of the four relays. One replica publishes, and the others are standbys.
  relay:
    replicas: 2
    resources:
      requests: { cpu: 25m, memory: 96Mi }
      limits: { memory: 256Mi }
    env: {}

# The migration and topology jobs, backup, restore, doctor and follow.
jobs:
  resources:
    requests: { cpu: 100m, memory: 256Mi }
    limits: { memory: 1Gi }

# For every pod except those of PostgreSQL and RabbitMQ.
pods:
  annotations: {}
  labels: {}
  nodeSelector: {}
  tolerations: []
  priorityClassName: ""
  # The user and group. The images use 10001; set `null` where the platform assigns them.
  user: 10001
  # Further volumes for the portal's containers, such as a CA certificate.
  extraVolumes: []
  extraVolumeMounts: []

clusterDomain: cluster.local

ingress:
  enabled: true
  # If empty, the cluster's default class is used.
  className: ""
  # The hosts of utilities that were added with `set-up`.
  extraHosts: []
  # One Secret with a certificate for all hosts. If empty, each host has its own, named HOST-tls, which cert-manager can fill.
  tlsSecret: ""
  # docs/kubernetes.md sets up Traefik. The defaults serve sites that still run the retired ingress-nginx; other controllers ignore them.
  annotations:
    nginx.ingress.kubernetes.io/proxy-body-size: 101m
    nginx.ingress.kubernetes.io/proxy-request-buffering: "off"
    nginx.ingress.kubernetes.io/proxy-buffering: "off"
    nginx.ingress.kubernetes.io/proxy-buffer-size: 16k
    nginx.ingress.kubernetes.io/proxy-connect-timeout: "2"
    nginx.ingress.kubernetes.io/proxy-read-timeout: "330"

# Denies all traffic to and from the release's pods, except what each process needs. Peers are written as in a NetworkPolicy.
networkPolicy:
  enabled: true
  from:
    # Required: the ingress controller's pods. The gateway trusts their X-Forwarded-For header.
    ingress: []
    prometheus:
      - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } }
    postgresOperator:
      - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: cnpg-system } }
    rabbitmqOperator:
      - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: rabbitmq-system } }
  # An empty `to` allows any address on those ports. For a Service in the cluster, list the port of its pods.
  egress:
    dns: { to: [], ports: [53] }
    # CloudNativePG's instances use the Kubernetes API.
    kubernetesApi: { to: [], ports: [443, 6443] }
    # The object store to which CloudNativePG archives its write-ahead log, if postgres.extraSpec sets that up.
    walArchive: { to: [], ports: [] }
    # freshclam's downloads from database.clamav.net.
    signatures: { to: [], ports: [443] }
    # The ports of the rest are generated. `web` is the telephone and login providers, the registers and the heartbeat monitor.
    web: { to: [], ports: [443] }
    mail: { to: [], ports: [587] }
    # Notify's requests to webhook receivers: port 443, and the ports in WEBHOOK_TARGETS.
    webhooks: { to: [], ports: [443] }
    objectStore: { to: [], ports: [443] }
    # No ports unless site.env has OTEL_EXPORTER_OTLP_ENDPOINT.
    tracing: { to: [], ports: [] }
    # The inspector's connections to Maskinporten and Fiks IO. No ports unless site.env has their URLs.
    fiksIo: { to: [], ports: [] }
    # Used for existing servers only.
    postgres: { to: [], ports: [5432] }
    rabbitmq: { to: [], ports: [5672] }

# A CloudNativePG cluster with one synchronous standby. `helm uninstall` leaves it running.
postgres:
  # Generated: false if site.env has POSTGRES_SERVER.
  enabled: true
  # At least 3, or 1 for a trial without failover. With 2, losing either instance would block all writes.
  instances: 3
  # Not newer than pg_dump in the tools image.
  image: ghcr.io/cloudnative-pg/postgresql:17.12-standard-trixie
  storage: { size: 20Gi, className: "" }
  resources:
    requests: { cpu: "1", memory: 2Gi }
    limits: { memory: 2Gi }
  parameters:
    max_connections: "700"
    shared_buffers: 512MB
    effective_cache_size: 1GB
    random_page_cost: "1.1"
    timezone: UTC
  # Merged into the Cluster's spec, for example `plugins` for WAL archiving or `affinity.nodeSelector`.
  extraSpec: {}

# A RabbitMQ cluster. `helm uninstall` leaves it running.
rabbitmq:
  # Generated: false if site.env has RABBITMQ_SERVER.
  enabled: true
  # An odd number. The operator cannot reduce it. Above 1, the RPC queues are quorum queues, so set 1 for an existing single node.
  replicas: 3
  image: rabbitmq:4.3.6-management
  storage: { size: 10Gi, className: "" }
  resources:
    requests: { cpu: 500m, memory: 1Gi }
    limits: { memory: 1Gi }
  # Merged into the RabbitmqCluster's spec, for example `tolerations`.
  extraSpec: {}

clamav:
  replicas: 2
  # clamd uses 1.2 GiB, and twice that while it reloads signatures.
  resources:
    requests: { cpu: 100m, memory: 3Gi }
    limits: { memory: 3Gi }
  # freshclam loads new signatures to test them.
  freshclamResources:
    requests: { cpu: 10m, memory: 128Mi }
    limits: { memory: 2Gi }
  # Each replica's volume for signatures, because the download site limits repeated full downloads.
  storage: { size: 2Gi, className: "" }
  # The size limit of the folder in which files are unpacked, on the node's disk.
  staging: 20Gi

backup:
  enabled: true
  # Required: an existing PersistentVolumeClaim, preferably on storage outside the cluster.
  claim: ""
  schedule: "15 0 * * *"
  timeZone: Europe/Oslo
  # A backup that takes longer is stopped, so that it cannot block the following ones.
  deadlineSeconds: 43200

# PodMonitors and the alarm rules. Needs the Prometheus operator.
monitoring:
  enabled: false
  # The labels by which your Prometheus selects them, such as `release: kube-prometheus-stack`.
  labels: {}
  interval: 15s

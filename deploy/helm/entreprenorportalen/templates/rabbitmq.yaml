{{- define "portal.rabbitmqSpec" -}}
{{- $values := .Values.rabbitmq -}}
{{- $apart := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" (include "portal.podSelector" (list . "rabbitmq") | fromYaml) -}}
replicas: {{ $values.replicas }}
image: {{ $values.image | quote }}
secretBackend:
  externalSecret:
    name: {{ include "portal.name" (list . "rabbitmq-default-user") }}
rabbitmq:
  # With the default net_ticktime, a lost node is noticed only after a minute.
  # Reconciliation adds a node to the quorum queues that were declared before it joined.
  # Quorum queues hold their log in memory. Three times its size must fit below the memory alarm, at 48 % of the pod's limit.
  additionalConfig: |
    definitions.import_backend = local_filesystem
    definitions.local.path = /etc/portal/definitions.json
    heartbeat = 20
    net_ticktime = 8
    raft.wal_max_size_bytes = 64000000
    quorum_queue.continuous_membership_reconciliation.enabled = true
    quorum_queue.continuous_membership_reconciliation.target_group_size = {{ $values.replicas }}
persistence:
  storage: {{ $values.storage.size | quote }}
  {{- with $values.storage.className }}
  storageClassName: {{ . | quote }}
  {{- end }}
resources:
  {{- toYaml $values.resources | nindent 2 }}
affinity:
  podAntiAffinity:
    {{- if eq .Values.spread "required" }}
    requiredDuringSchedulingIgnoredDuringExecution: [{{ toJson $apart }}]
    {{- else }}
    preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm: {{ toJson $apart }} }]
    {{- end }}
override:
  statefulSet:
    spec:
      template:
        metadata:
          annotations:
            # A node imports the users when it starts.
            checksum/definitions: {{ get .Values.site.checksums "rabbitmq" | quote }}
        spec:
          containers:
            - name: rabbitmq
              volumeMounts:
                - { name: definitions, mountPath: /etc/portal, readOnly: true }
          volumes:
            {{- include "portal.secretVolume" (list . "definitions" "rabbitmq-definitions") | nindent 12 }}
{{- end }}

{{- if .Values.rabbitmq.enabled }}
apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata:
  {{- include "portal.metadata" (list . "rabbitmq") | nindent 2 }}
  annotations:
    # Deleting a RabbitmqCluster deletes its volumes, with the events that have not been consumed.
    helm.sh/resource-policy: keep
spec:
  {{- mergeOverwrite (include "portal.rabbitmqSpec" . | fromYaml) .Values.rabbitmq.extraSpec | toYaml | nindent 2 }}
{{- end }}

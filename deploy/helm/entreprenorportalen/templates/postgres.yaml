{{- define "portal.postgresSpec" -}}
{{- $values := .Values.postgres -}}
instances: {{ $values.instances }}
imageName: {{ $values.image | quote }}
# The migration job creates the databases and roles as the superuser, and backups use it too.
enableSuperuserAccess: true
superuserSecret:
  name: {{ include "portal.name" (list . "postgres-superuser") }}
bootstrap:
  initdb:
    encoding: UTF8
    localeCollate: C.UTF-8
    localeCType: C.UTF-8
    localeProvider: icu
    icuLocale: nb-NO
    dataChecksums: true
postgresql:
  parameters:
    {{- toYaml $values.parameters | nindent 4 }}
  {{- if gt (int $values.instances) 1 }}
  # A commit waits for one standby, and only a standby that is known to have every commit is promoted.
  synchronous:
    method: any
    number: 1
    dataDurability: required
    failoverQuorum: true
  {{- end }}
primaryUpdateMethod: {{ ternary "switchover" "restart" (gt (int $values.instances) 1) }}
# Pooled connections never end by themselves, and new ones are refused while the server waits for them.
smartShutdownTimeout: 5
affinity:
  topologyKey: kubernetes.io/hostname
  podAntiAffinityType: {{ .Values.spread }}
topologySpreadConstraints:
  - topologyKey: topology.kubernetes.io/zone
    maxSkew: 1
    whenUnsatisfiable: ScheduleAnyway
    labelSelector:
      {{- include "portal.podSelector" (list . "postgres") | nindent 6 }}
storage:
  size: {{ $values.storage.size | quote }}
  {{- with $values.storage.className }}
  storageClass: {{ . | quote }}
  {{- end }}
resources:
  {{- toYaml $values.resources | nindent 2 }}
{{- end }}

{{- if .Values.postgres.enabled }}
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  {{- include "portal.metadata" (list . "postgres") | nindent 2 }}
  annotations:
    # Deleting a Cluster deletes its volumes.
    helm.sh/resource-policy: keep
spec:
  {{- mergeOverwrite (include "portal.postgresSpec" . | fromYaml) .Values.postgres.extraSpec | toYaml | nindent 2 }}
{{- end }}

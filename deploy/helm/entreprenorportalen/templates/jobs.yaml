{{- /*
These Jobs are not hooks. A pre-install hook runs before the database cluster exists, a post-install hook deadlocks with `--wait`, and
a pre-upgrade hook blocks the upgrade that would repair a broken server. Instead each service's pod waits for its schema.

A Job's template is immutable, so its name includes a hash of the template and the revision.
*/}}

{{- define "portal.migratePod" -}}
{{- $services := list "identity" "cases" "documents" "notify" -}}
metadata:
  {{- include "portal.podMetadata" (list . "migrate" (list "databases")) | nindent 2 }}
spec:
  {{- include "portal.podSpec" . | nindent 2 }}
  restartPolicy: Never
  initContainers:
    - {{ include "portal.container" (list . "databases" "tools" .Values.jobs.resources) | indent 6 | trim }}
      command:
        - sh
        - -c
        - |
          trap 'exit 1' TERM
          until pg_isready; do sleep 3; done
          exec psql --no-psqlrc --quiet --set ON_ERROR_STOP=1 --set VERBOSITY=terse --file /site/databases.sql
      {{- include "portal.envFrom" (list . "databases") | nindent 6 }}
      {{- include "portal.mounts" (list . "tmp" (dict "script" "/site")) | nindent 6 }}
  containers:
    {{- range $services }}
    {{- $name := printf "migrate-%s" . }}
    - {{ include "portal.container" (list $ $name . $.Values.jobs.resources) | indent 6 | trim }}
      command: [python, -m, services.chassis.db.migrate, {{ . }}]
      {{- include "portal.envFrom" (list $ $name) | nindent 6 }}
      {{- include "portal.mounts" (list $ "tmp" dict) | nindent 6 }}
    {{- end }}
  volumes:
    {{- include "portal.volumes" . | nindent 4 }}
    {{- include "portal.secretVolume" (list . "script" "databases-script") | nindent 4 }}
{{- end }}

{{- define "portal.topologyPod" -}}
metadata:
  {{- include "portal.podMetadata" (list . "topology" (list "topology")) | nindent 2 }}
spec:
  {{- include "portal.podSpec" . | nindent 2 }}
  restartPolicy: Never
  containers:
    - {{ include "portal.container" (list . "topology" "topology" .Values.jobs.resources) | indent 6 | trim }}
      command: [python, -m, services.chassis.transport.declare]
      {{- include "portal.envFrom" (list . "topology") | nindent 6 }}
      env:
        - { name: BROKER_CLUSTERED, value: {{ include "portal.brokerClustered" . | quote }} }
      {{- include "portal.mounts" (list . "tmp" dict) | nindent 6 }}
  volumes:
    {{- include "portal.volumes" . | nindent 4 }}
{{- end }}

{{- range $job := list "migrate" "topology" }}
{{- $pod := include (printf "portal.%sPod" $job) $ }}
{{- $name := printf "%s-%s" $job (print $pod $.Release.Revision | sha256sum | trunc 8) }}
---
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "portal.metadata" (list $ $name $job) | nindent 2 }}
spec:
  backoffLimit: 10
  podReplacementPolicy: Failed
  podFailurePolicy:
    rules:
      - action: Ignore
        onPodConditions:
          - { type: DisruptionTarget, status: "True" }
  template:
    {{- $pod | nindent 4 }}
{{- end }}

{{- /* The four services, their relays and the inspector. They take work from the broker or the database, so they need no Service. */}}
{{- range $name, $process := include "portal.processes" . | fromYaml }}
{{- if $process.database }}
{{- $values := get $.Values.processes $process.values }}
{{- $mounts := dict }}
{{- if $process.keys }}{{ $_ := set $mounts "keys" "/data/keys" }}{{ end }}
{{- if $process.staging }}{{ $_ := set $mounts "staging" "/data/staging" }}{{ end }}
{{- if $values.archiveClaim }}{{ $_ := set $mounts "archive" "/data/archive" }}{{ end }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "portal.metadata" (list $ $name) | nindent 2 }}
spec:
  {{- if $.Values.maintenance }}
  replicas: 0
  {{- else }}
  {{- include "portal.replicas" (list $ "Deployment" $name $values) | nindent 2 }}
  {{- end }}
  selector:
    {{- include "portal.podSelector" (list $ $name) | nindent 4 }}
  # An old pod stops only after its replacement is ready, so a failed migration leaves the old release running.
  strategy:
    rollingUpdate: { maxUnavailable: 0, maxSurge: 1 }
  minReadySeconds: 5
  progressDeadlineSeconds: 1800
  revisionHistoryLimit: 3
  template:
    metadata:
      {{- include "portal.podMetadata" (list $ $name (list $name)) | nindent 6 }}
    spec:
      {{- include "portal.podSpec" $ | nindent 6 }}
      {{- include "portal.spread" (list $ $name "Deployment") | nindent 6 }}
      terminationGracePeriodSeconds: 35
      initContainers:
        - {{ include "portal.container" (list $ "await-schema" $process.image $values.resources) | indent 10 | trim }}
          command: [python, -m, services.chassis.db.await_schema, {{ $process.database }}]
          {{- include "portal.envFrom" (list $ $name) | nindent 10 }}
          {{- include "portal.mounts" (list $ "tmp" dict) | nindent 10 }}
      containers:
        - {{ include "portal.process" (list $ $name dict) | indent 10 | trim }}
          ports:
            - { name: metrics, containerPort: 9090 }
          {{- include "portal.liveness" (list "metrics" "/healthz") | nindent 10 }}
          readinessProbe:
            httpGet: { port: metrics, path: /readyz }
            periodSeconds: 10
            timeoutSeconds: 8
          {{- include "portal.mounts" (list $ "tmp" $mounts) | nindent 10 }}
      volumes:
        {{- include "portal.volumes" $ | nindent 8 }}
        {{- if $process.keys }}
        {{- include "portal.secretVolume" (list $ "keys" (printf "%s-keys" $name)) | nindent 8 }}
        {{- end }}
        {{- if $process.staging }}
        - name: staging
          emptyDir: { sizeLimit: {{ $values.staging | quote }} }
        {{- end }}
        {{- with $values.archiveClaim }}
        - name: archive
          persistentVolumeClaim: { claimName: {{ . | quote }} }
        {{- end }}
{{- end }}
{{- end }}

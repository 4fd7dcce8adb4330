{{/* (root, tool): the pod of backup, restore, doctor or follow. ARGS holds the arguments of a manual run. */}}
{{- define "portal.toolPod" -}}
{{- $ := first . -}}
{{- $tool := last . -}}
{{- $command := get (dict "backup" "deploy.backup save" "restore" "deploy.backup restore" "doctor" "deploy.doctor --folder /site" "follow" "deploy.follow") $tool -}}
{{- $hasBackups := has $tool (list "backup" "restore") -}}
metadata:
  {{- include "portal.podMetadata" (list $ $tool list) | nindent 2 }}
spec:
  {{- include "portal.podSpec" $ | nindent 2 }}
  restartPolicy: Never
  containers:
    - {{ include "portal.container" (list $ $tool (ternary "doctor" "tools" (eq $tool "doctor")) $.Values.jobs.resources) | indent 6 | trim }}
      command: [sh, -c, "exec python -m {{ $command }} $ARGS"]
      {{- if $hasBackups }}
      {{- include "portal.envFrom" (list $ "backup") | nindent 6 }}
      {{- include "portal.mounts" (list $ "tmp" (dict "backups" "/data/backups")) | nindent 6 }}
      {{- else if eq $tool "doctor" }}
      {{- include "portal.mounts" (list $ "tmp" (dict "settings" "/site/env")) | nindent 6 }}
      {{- else }}
      {{- include "portal.envFrom" (list $ $tool) | nindent 6 }}
      {{- include "portal.mounts" (list $ "tmp" dict) | nindent 6 }}
      {{- end }}
  volumes:
    {{- include "portal.volumes" $ | nindent 4 }}
    {{- if $hasBackups }}
    - name: backups
      persistentVolumeClaim:
        claimName: {{ $.Values.backup.claim | quote }}
    {{- else if eq $tool "doctor" }}
    {{- include "portal.secretVolume" (list $ "settings" "doctor") | nindent 4 }}
    {{- end }}
{{- end }}

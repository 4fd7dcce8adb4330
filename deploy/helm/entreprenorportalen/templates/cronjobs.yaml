{{- /* Only the backup runs on a schedule. The others are suspended, as templates for `kubectl create job --from`. */}}
{{- range $tool := concat (list "doctor" "follow") (ternary (list "backup" "restore") list .Values.backup.enabled) }}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  {{- include "portal.metadata" (list $ $tool) | nindent 2 }}
spec:
  {{- if eq $tool "backup" }}
  schedule: {{ $.Values.backup.schedule | quote }}
  timeZone: {{ $.Values.backup.timeZone | quote }}
  suspend: {{ $.Values.maintenance }}
  {{- else }}
  schedule: "0 0 31 2 *"
  suspend: true
  {{- end }}
  concurrencyPolicy: Forbid
  jobTemplate:
    metadata:
      labels:
        {{- include "portal.selectorLabels" (list $ $tool) | nindent 8 }}
    spec:
      {{- if eq $tool "backup" }}
      backoffLimit: 2
      activeDeadlineSeconds: {{ int $.Values.backup.deadlineSeconds }}
      {{- else }}
      backoffLimit: 0
      {{- end }}
      podReplacementPolicy: Failed
      ttlSecondsAfterFinished: 259200
      template:
        {{- include "portal.toolPod" (list $ $tool) | nindent 8 }}
{{- end }}

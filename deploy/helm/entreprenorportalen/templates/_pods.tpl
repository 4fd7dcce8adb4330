{{/* The parts that all pods and containers share. */}}

{{/* (root, component, names of the Secrets whose change restarts the pod) */}}
{{- define "portal.podMetadata" -}}
{{- $ := first . -}}
{{- $annotations := deepCopy $.Values.pods.annotations -}}
{{- if and $.Values.maintenance (eq (index . 1) "gateway") }}
{{- /* Its removal restarts the gateways, which look for a restore only when they start. */}}
{{- $_ := set $annotations "entreprenorportalen/maintenance" "true" }}
{{- end }}
{{- range last . }}
{{- $_ := set $annotations (printf "checksum/%s" .) (get $.Values.site.checksums .) }}
{{- end -}}
labels:
  {{- merge (include "portal.selectorLabels" (list $ (index . 1)) | fromYaml) $.Values.pods.labels | toYaml | nindent 2 }}
{{- with $annotations }}
annotations:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{- define "portal.podSpec" -}}
serviceAccountName: {{ .Release.Name | quote }}
automountServiceAccountToken: false
enableServiceLinks: false
securityContext:
  runAsNonRoot: true
  {{- with .Values.pods.user }}
  runAsUser: {{ int . }}
  runAsGroup: {{ int . }}
  fsGroup: {{ int . }}
  {{- end }}
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ . | quote }}
  {{- end }}
{{- end }}
{{- range $field := list "nodeSelector" "tolerations" "priorityClassName" }}
{{- with get $.Values.pods $field }}
{{ dict $field . | toYaml }}
{{- end }}
{{- end }}
{{- end }}

{{/* (root, component, kind of workload) */}}
{{- define "portal.spread" -}}
{{- $ := first . -}}
{{- $component := index . 1 -}}
{{- $kind := last . -}}
topologySpreadConstraints:
  {{- range $key, $required := dict "kubernetes.io/hostname" (eq $.Values.spread "required") "topology.kubernetes.io/zone" false }}
  - topologyKey: {{ $key }}
    maxSkew: 1
    whenUnsatisfiable: {{ ternary "DoNotSchedule" "ScheduleAnyway" $required }}
    {{- /* Otherwise a drained or lost node counts as empty, and blocks scheduling on the others. */}}
    nodeTaintsPolicy: Honor
    labelSelector:
      {{- include "portal.podSelector" (list $ $component) | nindent 6 }}
    {{- if eq $kind "Deployment" }}
    matchLabelKeys: [pod-template-hash]
    {{- end }}
  {{- end }}
{{- end }}

{{/* (root, container name, image, resources) */}}
{{- define "portal.container" -}}
{{- $ := first . -}}
name: {{ index . 1 }}
image: {{ include "portal.image" (list $ (index . 2)) | quote }}
imagePullPolicy: {{ $.Values.image.pullPolicy }}
terminationMessagePolicy: FallbackToLogsOnError
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]
resources:
  {{- toYaml (last .) | nindent 2 }}
{{- end }}

{{/* (root, process): the process's own Secret as its environment. */}}
{{- define "portal.envFrom" -}}
envFrom:
  - secretRef:
      name: {{ include "portal.name" . }}
{{- end }}

{{/* (root, volume name for /tmp, {further volume name: path}) */}}
{{- define "portal.mounts" -}}
volumeMounts:
  - { name: {{ index . 1 }}, mountPath: /tmp }
  {{- range $name, $path := last . }}
  - { name: {{ $name }}, mountPath: {{ $path }} }
  {{- end }}
  {{- with (first .).Values.pods.extraVolumeMounts }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}

{{/* The volumes that `portal.mounts` always needs, as list items. */}}
{{- define "portal.volumes" -}}
- name: tmp
  emptyDir: { sizeLimit: 4Gi }
{{- with .Values.pods.extraVolumes }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{/* (root, volume name, Secret's name without the release), as a list item. */}}
{{- define "portal.secretVolume" -}}
- name: {{ index . 1 }}
  secret:
    secretName: {{ include "portal.name" (list (first .) (last .)) }}
    defaultMode: 288 # 0440
{{- end }}

{{/* (root, process, variables that the chart sets): the container of a long-running process, without probes and mounts. */}}
{{- define "portal.process" -}}
{{- $ := first . -}}
{{- $name := index . 1 -}}
{{- $process := get (include "portal.processes" $ | fromYaml) $name -}}
{{- $values := get $.Values.processes $process.values -}}
{{- $env := merge (dict) (last .) $values.env -}}
{{ include "portal.container" (list $ $name $process.image $values.resources) }}
command: {{ concat (list "python" "-m") $process.module | toJson }}
{{ include "portal.envFrom" (list $ $name) }}
{{- with $env }}
env:
  {{- range $variable, $value := . }}
  - { name: {{ $variable }}, value: {{ $value | quote }} }
  {{- end }}
{{- end }}
{{- end }}

{{/* (port, path for liveness). A process gets three minutes to start, and is restarted after a minute without an answer. */}}
{{- define "portal.liveness" -}}
startupProbe:
  httpGet: { port: {{ first . }}, path: /healthz }
  periodSeconds: 2
  timeoutSeconds: 2
  failureThreshold: 90
livenessProbe:
  httpGet: { port: {{ first . }}, path: {{ last . }} }
  periodSeconds: 10
  timeoutSeconds: 8
  failureThreshold: 6
{{- end }}

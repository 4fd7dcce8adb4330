{{- /* Checks that values.schema.json cannot express. Required values are checked here too, so that `helm lint` passes without any. */}}
{{- $problems := list }}
{{- if not .Values.site.release }}
  {{- $problems = append $problems "The generated values are missing. Set HELM_RELEASE in site.env, run `python3 -m deploy.images site.env FOLDER`, and add `--values FOLDER/kubernetes/values.yaml`." }}
{{- else if ne .Values.site.release .Release.Name }}
  {{- $problems = append $problems (printf "The release is named %q, but the Secrets were generated for HELM_RELEASE=%s." .Release.Name .Values.site.release) }}
{{- end }}
{{- if not (and .Values.image.repository .Values.image.tag) }}
  {{- $problems = append $problems "image.repository and image.tag must name the images that you built." }}
{{- else if not (regexMatch "^([^/]*[.:]|localhost/)" .Values.image.repository) }}
  {{- $problems = append $problems "image.repository must begin with a registry's host. Without one, the images are pulled from Docker Hub." }}
{{- end }}
{{- if and .Values.networkPolicy.enabled (not .Values.networkPolicy.from.ingress) }}
  {{- $problems = append $problems "networkPolicy.from.ingress must select the ingress controller's pods, or no request reaches the gateway." }}
{{- end }}
{{- if and .Values.backup.enabled (not .Values.backup.claim) }}
  {{- $problems = append $problems "backup.claim must name a PersistentVolumeClaim for the backups." }}
{{- end }}
{{- range $name, $values := .Values.processes }}
  {{- if and (include "portal.autoscaled" $values) (gt (int $values.autoscaling.minReplicas) (int $values.autoscaling.maxReplicas)) }}
    {{- $problems = append $problems (printf "processes.%s.autoscaling.minReplicas is above maxReplicas." $name) }}
  {{- end }}
{{- end }}

{{- /* A pool has WORKERS + HANDLERS + 8 connections, and a process has up to two outside it. 20 are left for jobs and the operator. */}}
{{- $connections := 20 }}
{{- range $process := include "portal.processes" . | fromYaml }}
  {{- if $process.database }}
    {{- $values := get $.Values.processes $process.values }}
    {{- $each := ternary 3 (add (dig "WORKERS" 16 $values.env) (dig "HANDLERS" 4 $values.env) 10) (eq $process.values "relay") }}
    {{- $connections = add $connections (mul $each (include "portal.maxReplicas" $values)) }}
  {{- end }}
{{- end }}
{{- if and .Values.postgres.enabled (gt (int $connections) (int .Values.postgres.parameters.max_connections)) }}
  {{- $problems = append $problems (printf "postgres.parameters.max_connections must be at least %d for this many replicas." $connections) }}
{{- end }}

{{- if $problems }}
  {{- fail (printf "\n- %s" (join "\n- " $problems)) }}
{{- end }}

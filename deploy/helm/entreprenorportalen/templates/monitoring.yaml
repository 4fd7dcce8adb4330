{{- /* (root, name): metadata with the labels that Prometheus selects. */}}
{{- define "portal.monitoringMetadata" -}}
{{- $metadata := include "portal.metadata" (list (first .) (last .) "monitoring") | fromYaml -}}
{{- $_ := merge $metadata.labels (first .).Values.monitoring.labels -}}
{{ toYaml $metadata }}
{{- end }}

{{- if .Values.monitoring.enabled }}
{{- $monitors := dict "processes" (list "metrics" "lifeline") }}
{{- if .Values.postgres.enabled }}{{ $_ := set $monitors "postgres" (list "metrics") }}{{ end }}
{{- if .Values.rabbitmq.enabled }}{{ $_ := set $monitors "rabbitmq" (list "prometheus") }}{{ end }}
{{- range $name, $ports := $monitors }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  {{- include "portal.monitoringMetadata" (list $ $name) | nindent 2 }}
spec:
  selector:
    {{- if eq $name "processes" }}
    matchLabels:
      {{- include "portal.releaseLabels" $ | nindent 6 }}
    {{- else }}
    {{- include "portal.podSelector" (list $ $name) | nindent 4 }}
    {{- end }}
  podMetricsEndpoints:
    {{- range $ports }}
    - port: {{ . }}
      interval: {{ $.Values.monitoring.interval }}
      # Each container is named after its process.
      relabelings:
        - { action: replace, sourceLabels: [__meta_kubernetes_pod_container_name], targetLabel: job }
        - { action: replace, sourceLabels: [__meta_kubernetes_pod_container_name], targetLabel: process }
    {{- end }}
{{- end }}

{{- /*
The rules are those of Compose. A cluster's Prometheus also has other applications' `up` and `http_requests_total`, so each metric
gets a namespace matcher. A metric is `up` or a name with an underscore, unless it is a function or a label.
*/}}
{{- $own := printf "namespace=%q" .Release.Namespace }}
{{- $groups := (.Files.Get "files/alerts.yml" | fromYaml).groups }}
{{- $token := `\b(?:by|on|without|ignoring|group_left|group_right) ?\([^)]*\)|\w+\(|\w+(?:\{[^}]*\})?|\W` }}
{{- range $group := $groups }}
  {{- range $rule := $group.rules }}
    {{- $expr := "" }}
    {{- range regexFindAll $token $rule.expr -1 }}
      {{- if regexMatch `^\w+\{` . }}
        {{- $expr = print $expr (regexReplaceAll `^(\w+)\{` . (printf "${1}{%s," $own)) }}
      {{- else if regexMatch `^(up|\w+_\w+)$` . }}
        {{- $expr = printf "%s%s{%s}" $expr . $own }}
      {{- else }}
        {{- $expr = print $expr . }}
      {{- end }}
    {{- end }}
    {{- $_ := set $rule "expr" $expr }}
    {{- $_ := set $rule.labels "namespace" $.Release.Namespace }}
  {{- end }}
{{- end }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  {{- include "portal.monitoringMetadata" (list . "alarms") | nindent 2 }}
spec:
  groups:
    {{- toYaml $groups | nindent 4 }}
{{- end }}

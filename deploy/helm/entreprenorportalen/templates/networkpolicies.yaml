{{- /* ({to or from: peers}, ports): one rule. */}}
{{- define "portal.rule" -}}
- ports:
    {{- range last . }}
    - { port: {{ int . }}, protocol: TCP }
    {{- end }}
  {{- range $direction, $peers := first . }}
  {{- with $peers }}
  {{ $direction }}:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- end }}
{{- end }}

{{- /* (root, components): their pods, as peers. */}}
{{- define "portal.peers" -}}
{{- $ := first . -}}
{{- range last . }}
- podSelector:
    {{- include "portal.podSelector" (list $ .) | nindent 4 }}
{{- end }}
{{- end }}

{{- if .Values.networkPolicy.enabled }}
{{- $policy := .Values.networkPolicy }}

{{- /* The release's own servers, with the port on which their clients connect. */}}
{{- $servers := dict "gateway" 8001 "clamav" 3310 }}
{{- if .Values.postgres.enabled }}{{ $_ := set $servers "postgres" 5432 }}{{ end }}
{{- if .Values.rabbitmq.enabled }}{{ $_ := set $servers "rabbitmq" 5672 }}{{ end }}

{{- /* What each component connects to: one of $servers, or else a key of networkPolicy.egress. */}}
{{- $needs := dict
  "migrate" (list "postgres")
  "topology" (list "rabbitmq")
  "backup" (list "postgres" "objectStore")
  "restore" (list "postgres" "objectStore")
  "follow" (list "postgres")
  "doctor" (list "postgres" "rabbitmq" "clamav" "objectStore" "web" "mail")
  "clamav" (list "signatures")
}}
{{- $scraped := dict }}
{{- range $name, $process := include "portal.processes" . | fromYaml }}
  {{- $pod := ternary "gateway" $name (eq $name "lifeline") }}
  {{- $all := concat (get $needs $pod | default list) $process.egress (list "rabbitmq" (ternary "gateway" "postgres" (empty $process.database))) }}
  {{- if $policy.egress.tracing.ports }}{{ $all = append $all "tracing" }}{{ end }}
  {{- /* A rule without ports would allow every port. */}}
  {{- if and (eq $name "documents-inspector") $policy.egress.fiksIo.ports }}{{ $all = append $all "fiksIo" }}{{ end }}
  {{- if eq $name "notify" }}{{ $all = append $all "webhooks" }}{{ end }}
  {{- $_ := set $needs $pod (uniq $all) }}
  {{- $_ := set $scraped $pod (ternary (list 9090 9091) (list 9090) (eq $pod "gateway")) }}
{{- end }}
{{- if .Values.postgres.enabled }}
  {{- $_ := set $needs "postgres" (list "kubernetesApi") }}
  {{- if dig "walArchive" "ports" list $policy.egress }}{{ $_ := set $needs "postgres" (list "kubernetesApi" "walArchive") }}{{ end }}
  {{- $_ := set $scraped "postgres" (list 9187) }}
{{- end }}
{{- if .Values.rabbitmq.enabled }}
  {{- $_ := set $needs "rabbitmq" list }}
  {{- $_ := set $scraped "rabbitmq" (list 15692) }}
{{- end }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "portal.metadata" (list . "default-deny" "portal") | nindent 2 }}
spec:
  # Not the whole namespace, where cert-manager starts pods that the ingress controller must reach.
  podSelector:
    matchLabels:
      {{- include "portal.releaseLabels" . | nindent 6 }}
  policyTypes: [Ingress, Egress]

{{- range $component, $destinations := $needs }}
{{- $self := include "portal.peers" (list $ (list $component)) | fromYamlArray }}
{{- $operator := get $policy.from (printf "%sOperator" $component) }}
{{- $isCluster := has $component (list "postgres" "rabbitmq") }}
{{- $clients := list }}
{{- range $client, $wanted := $needs }}
  {{- if has $component $wanted }}{{ $clients = append $clients $client }}{{ end }}
{{- end }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "portal.metadata" (list $ $component) | nindent 2 }}
spec:
  podSelector:
    {{- include "portal.podSelector" (list $ $component) | nindent 4 }}
  policyTypes: [Ingress, Egress]
  {{- if or $clients (and (hasKey $scraped $component) $policy.from.prometheus) }}
  ingress:
    {{- if $clients }}
    {{- include "portal.rule" (list (dict "from" (include "portal.peers" (list $ $clients) | fromYamlArray)) (list (get $servers $component))) | nindent 4 }}
    {{- end }}
    {{- if eq $component "gateway" }}
    {{- include "portal.rule" (list (dict "from" $policy.from.ingress) (list 8000 8002)) | nindent 4 }}
    {{- end }}
    {{- if and (hasKey $scraped $component) $policy.from.prometheus }}
    {{- include "portal.rule" (list (dict "from" $policy.from.prometheus) (get $scraped $component)) | nindent 4 }}
    {{- end }}
    {{- if $isCluster }}
    {{- include "portal.rule" (list (dict "from" $operator) (ternary (list 5432 8000) (list 15672) (eq $component "postgres"))) | nindent 4 }}
    - from: {{ toJson $self }}
    {{- end }}
  {{- end }}
  egress:
    - ports:
        {{- range $policy.egress.dns.ports }}
        - { port: {{ int . }}, protocol: UDP }
        - { port: {{ int . }}, protocol: TCP }
        {{- end }}
      {{- with $policy.egress.dns.to }}
      to:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    {{- range $destinations }}
    {{- if hasKey $servers . }}
    {{- include "portal.rule" (list (dict "to" (include "portal.peers" (list $ (list .)) | fromYamlArray)) (list (get $servers .))) | nindent 4 }}
    {{- else }}
    {{- $outside := get $policy.egress . }}
    {{- include "portal.rule" (list (dict "to" $outside.to) $outside.ports) | nindent 4 }}
    {{- end }}
    {{- end }}
    {{- if $isCluster }}
    - to: {{ toJson $self }}
    {{- end }}
    {{- if and (eq $component "doctor") $policy.from.ingress }}
    # It fetches the fallback document from PUBLIC_URL, which may resolve to the controller's own port.
    - to: {{ toJson $policy.from.ingress }}
    {{- end }}
{{- end }}
{{- end }}

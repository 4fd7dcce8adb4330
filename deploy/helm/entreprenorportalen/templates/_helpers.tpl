{{/* Names, labels and images. A template that takes a list takes the root context first. */}}

{{/* (root, component). The Secrets from site.env use the same names. */}}
{{- define "portal.name" -}}
{{ (first .).Release.Name }}-{{ last . }}
{{- end }}

{{- define "portal.releaseLabels" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{/* (root, component) */}}
{{- define "portal.selectorLabels" -}}
{{ include "portal.releaseLabels" (first .) }}
app.kubernetes.io/component: {{ last . }}
{{- end }}

{{/* (root, component) */}}
{{- define "portal.labels" -}}
{{- $ := first . -}}
{{ include "portal.selectorLabels" . }}
app.kubernetes.io/version: {{ $.Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ $.Release.Service }}
helm.sh/chart: {{ $.Chart.Name }}-{{ $.Chart.Version | replace "+" "_" }}
{{- end }}

{{/* (root, name, component) or (root, component) */}}
{{- define "portal.metadata" -}}
{{- $ := first . -}}
name: {{ include "portal.name" (list $ (index . 1)) }}
namespace: {{ $.Release.Namespace | quote }}
labels:
  {{- include "portal.labels" (list $ (last .)) | nindent 2 }}
{{- end }}

{{/* (root, component): the labels that select its pods, including those that an operator creates. */}}
{{- define "portal.podSelector" -}}
matchLabels:
  {{- if eq (last .) "postgres" }}
  cnpg.io/cluster: {{ include "portal.name" . }}
  {{- else if eq (last .) "rabbitmq" }}
  app.kubernetes.io/name: {{ include "portal.name" . }}
  {{- else }}
  {{- include "portal.selectorLabels" . | nindent 2 }}
  {{- end }}
{{- end }}

{{/* (root, target of the Containerfile) */}}
{{- define "portal.image" -}}
{{- $image := (first .).Values.image -}}
{{ $image.repository }}/{{ last . }}:{{ $image.tag }}{{ with get $image.digests (last .) }}@{{ . }}{{ end }}
{{- end }}

{{- define "portal.processes" -}}
{{ .Files.Get "files/processes.yaml" }}
{{- end }}

{{/* Takes an entry of `processes`. */}}
{{- define "portal.autoscaled" -}}
{{ if dig "autoscaling" "enabled" false . }}true{{ end }}
{{- end }}

{{/* (root, kind, component, values). Under an autoscaler the live number is repeated, because a removed field falls back to 1. */}}
{{- define "portal.replicas" -}}
{{- $root := first . -}}
{{- $values := last . -}}
{{- if not (include "portal.autoscaled" $values) -}}
replicas: {{ $values.replicas }}
{{- else -}}
{{- with lookup "apps/v1" (index . 1) $root.Release.Namespace (include "portal.name" (list $root (index . 2))) -}}
replicas: {{ .spec.replicas | default $values.autoscaling.minReplicas }}
{{- end -}}
{{- end -}}
{{- end }}

{{- define "portal.maxReplicas" -}}
{{ if include "portal.autoscaled" . }}{{ .autoscaling.maxReplicas }}{{ else }}{{ .replicas }}{{ end }}
{{- end }}

{{/* Takes a `storage` value. */}}
{{- define "portal.claimSpec" -}}
accessModes: [ReadWriteOnce]
{{- with .className }}
storageClassName: {{ . | quote }}
{{- end }}
resources:
  requests:
    storage: {{ .size | quote }}
{{- end }}

{{/* The value of BROKER_CLUSTERED. */}}
{{- define "portal.brokerClustered" -}}
{{ gt (int .Values.rabbitmq.replicas) 1 }}
{{- end }}

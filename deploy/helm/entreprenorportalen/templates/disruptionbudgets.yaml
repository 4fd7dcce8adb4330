{{- /* CloudNativePG creates its own budgets. */}}
{{- $components := append (without (include "portal.processes" . | fromYaml | keys | sortAlpha) "lifeline") "clamav" }}
{{- if .Values.rabbitmq.enabled }}{{ $components = append $components "rabbitmq" }}{{ end }}
{{- range $components }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "portal.metadata" (list $ .) | nindent 2 }}
spec:
  maxUnavailable: 1
  {{- if ne . "rabbitmq" }}
  # Pods that are unready because a server is down must not block a node's drain.
  unhealthyPodEvictionPolicy: AlwaysAllow
  {{- end }}
  selector:
    {{- include "portal.podSelector" (list $ .) | nindent 4 }}
{{- end }}

{{- range $name, $process := include "portal.processes" . | fromYaml }}
{{- $values := get $.Values.processes $process.values }}
{{- if and (include "portal.autoscaled" $values) (not (and $.Values.maintenance $process.database)) }}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  {{- include "portal.metadata" (list $ $name) | nindent 2 }}
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: {{ ternary "StatefulSet" "Deployment" (eq $name "gateway") }}
    name: {{ include "portal.name" (list $ $name) }}
  minReplicas: {{ $values.autoscaling.minReplicas }}
  maxReplicas: {{ $values.autoscaling.maxReplicas }}
  metrics:
    - type: ContainerResource
      containerResource:
        container: {{ $name }}
        name: cpu
        target: { type: Utilization, averageUtilization: {{ $values.autoscaling.targetCPU }} }
  behavior:
    # A starting process uses a whole core for some seconds.
    scaleUp:
      stabilizationWindowSeconds: 60
    scaleDown:
      stabilizationWindowSeconds: 600
      policies:
        - { type: Pods, value: 1, periodSeconds: 300 }
{{- end }}
{{- end }}

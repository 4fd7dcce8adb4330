{{- $values := .Values.processes.gateway }}
{{- $name := include "portal.name" (list . "gateway") }}
{{- $peers := list }}
{{- range until (include "portal.maxReplicas" $values | int) }}
  {{- /* The final dot stops the resolver from trying its search domains for a replica that does not exist. */}}
  {{- $peers = append $peers (printf "http://%s-%d.%s-peers.%s.svc.%s.:8001" $name . $name $.Release.Namespace $.Values.clusterDomain) }}
{{- end }}
{{- $delay := dig "DRAIN_DELAY_SECONDS" "5" $values.env }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "portal.metadata" (list . "gateway") | nindent 2 }}
spec:
  {{- include "portal.replicas" (list . "StatefulSet" "gateway" $values) | nindent 2 }}
  serviceName: {{ $name }}-peers
  selector:
    {{- include "portal.podSelector" (list . "gateway") | nindent 4 }}
  # A replica on a lost node must not stop the others from starting. Updates still replace one pod at a time.
  podManagementPolicy: Parallel
  minReadySeconds: 10
  revisionHistoryLimit: 3
  template:
    metadata:
      {{- include "portal.podMetadata" (list . "gateway" (list "gateway" "lifeline")) | nindent 6 }}
    spec:
      {{- include "portal.podSpec" . | nindent 6 }}
      {{- include "portal.spread" (list . "gateway" "StatefulSet") | nindent 6 }}
      # The preStop delay, DRAIN_DELAY_SECONDS, DRAIN_SECONDS, and time for the lifeline to finish a call.
      terminationGracePeriodSeconds: {{ add 5 (ceil $delay) (dig "DRAIN_SECONDS" 25 $values.env) 20 }}
      initContainers:
        - {{ include "portal.container" (list . "folders" "notify" .Values.processes.lifeline.resources) | indent 10 | trim }}
          command: [mkdir, -p, /data/spool, /data/lifeline]
          volumeMounts:
            - { name: data, mountPath: /data }
        # A sidecar starts before the gateway and stops after it, so it runs whenever a report can be accepted.
        - {{ include "portal.process" (list . "lifeline" (dict "METRICS_PORT" "9091" "FALLBACK_PORT" "8002" "BROKER_CLUSTERED" (include "portal.brokerClustered" .))) | indent 10 | trim }}
          restartPolicy: Always
          ports:
            - { name: fallback, containerPort: 8002 }
            - { name: lifeline, containerPort: 9091 }
          # Its /readyz depends on nothing outside the pod. It has no readiness probe, which would also apply to the gateway.
          {{- include "portal.liveness" (list 9091 "/readyz") | nindent 10 }}
          {{- include "portal.mounts" (list . "lifeline-tmp" (dict "data" "/data")) | nindent 10 }}
      containers:
        - {{ include "portal.process" (list . "gateway" (dict "DRAIN_DELAY_SECONDS" $delay "PEER_PORT" "8001" "PEER_URLS" (join "," $peers) "BROKER_CLUSTERED" (include "portal.brokerClustered" .))) | indent 10 | trim }}
          ports:
            - { name: http, containerPort: 8000 }
            - { name: peers, containerPort: 8001 }
            - { name: metrics, containerPort: 9090 }
          {{- include "portal.liveness" (list "http" "/healthz") | nindent 10 }}
          # `local` checks only the spool: emergency reports must be accepted while the broker or the database is down.
          readinessProbe:
            httpGet: { port: http, path: "/readyz?local=true" }
            periodSeconds: 3
            timeoutSeconds: 3
          # Keep serving until the ingress controller has seen that the pod is terminating.
          lifecycle:
            preStop:
              sleep: { seconds: 5 }
          {{- include "portal.mounts" (list . "tmp" (dict "data" "/data" "keys" "/data/keys")) | nindent 10 }}
      volumes:
        {{- include "portal.volumes" . | nindent 8 }}
        {{- include "portal.secretVolume" (list . "keys" "gateway-keys") | nindent 8 }}
        - name: lifeline-tmp
          emptyDir: { sizeLimit: 64Mi }
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        {{- include "portal.claimSpec" $values.storage | nindent 8 }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "portal.metadata" (list . "gateway") | nindent 2 }}
spec:
  selector:
    {{- include "portal.selectorLabels" (list . "gateway") | nindent 4 }}
  ports:
    - { name: http, port: 8000, targetPort: http, appProtocol: http }
---
# A DNS name for each replica, also while it starts or drains.
apiVersion: v1
kind: Service
metadata:
  {{- include "portal.metadata" (list . "gateway-peers" "gateway") | nindent 2 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "portal.selectorLabels" (list . "gateway") | nindent 4 }}
  ports:
    - { name: peers, port: 8001, targetPort: peers }
---
# The fallback documents are needed when the gateways are down, which is when their pods are not ready.
apiVersion: v1
kind: Service
metadata:
  {{- include "portal.metadata" (list . "fallback" "gateway") | nindent 2 }}
spec:
  publishNotReadyAddresses: true
  selector:
    {{- include "portal.selectorLabels" (list . "gateway") | nindent 4 }}
  ports:
    # By number, because older clusters do not resolve the port names of sidecars.
    - { name: http, port: 8002, targetPort: 8002, appProtocol: http }

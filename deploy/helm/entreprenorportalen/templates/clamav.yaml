{{- $values := .Values.clamav }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "portal.metadata" (list . "clamav") | nindent 2 }}
spec:
  replicas: {{ $values.replicas }}
  serviceName: {{ include "portal.name" (list . "clamav") }}
  selector:
    {{- include "portal.podSelector" (list . "clamav") | nindent 4 }}
  podManagementPolicy: Parallel
  revisionHistoryLimit: 3
  template:
    metadata:
      {{- include "portal.podMetadata" (list . "clamav" list) | nindent 6 }}
    spec:
      {{- include "portal.podSpec" . | nindent 6 }}
      {{- include "portal.spread" (list . "clamav" "StatefulSet") | nindent 6 }}
      initContainers:
        # clamd cannot start without signatures. Later starts do not depend on the download site.
        - {{ include "portal.container" (list . "first-download" "clamav" $values.freshclamResources) | indent 10 | trim }}
          command:
            - sh
            - -c
            - ls /data/signatures/main.c[lv]d /data/signatures/daily.c[lv]d || exec freshclam --config-file=/etc/clamav/freshclam.conf
          {{- include "portal.mounts" (list . "tmp" (dict "signatures" "/data/signatures")) | nindent 10 }}
      containers:
        - {{ include "portal.container" (list . "clamav" "clamav" $values.resources) | indent 10 | trim }}
          command: [clamd, --config-file=/etc/clamav/clamd.conf]
          ports:
            - { name: clamd, containerPort: 3310 }
          startupProbe:
            tcpSocket: { port: clamd }
            periodSeconds: 5
            failureThreshold: 120
          readinessProbe:
            tcpSocket: { port: clamd }
            periodSeconds: 10
          livenessProbe:
            tcpSocket: { port: clamd }
            periodSeconds: 30
            timeoutSeconds: 10
            failureThreshold: 4
          lifecycle:
            preStop:
              sleep: { seconds: 5 }
          {{- include "portal.mounts" (list . "tmp" (dict "signatures" "/data/signatures" "scanning" "/data/scanning")) | nindent 10 }}
        - {{ include "portal.container" (list . "freshclam" "clamav" $values.freshclamResources) | indent 10 | trim }}
          command: [freshclam, --daemon, --config-file=/etc/clamav/freshclam.conf]
          {{- include "portal.mounts" (list . "tmp" (dict "signatures" "/data/signatures")) | nindent 10 }}
      volumes:
        {{- include "portal.volumes" . | nindent 8 }}
        - name: scanning
          emptyDir: { sizeLimit: {{ $values.staging | quote }} }
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: signatures
      spec:
        {{- include "portal.claimSpec" $values.storage | nindent 8 }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "portal.metadata" (list . "clamav") | nindent 2 }}
spec:
  # The inspector asks for the signature version and scans over separate connections, and replicas update at different times.
  sessionAffinity: ClientIP
  selector:
    {{- include "portal.selectorLabels" (list . "clamav") | nindent 4 }}
  ports:
    - { name: clamd, port: 3310, targetPort: clamd }

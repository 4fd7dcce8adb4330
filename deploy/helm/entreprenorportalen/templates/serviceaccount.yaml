# It has no roles, and no pod mounts its token.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ .Release.Name | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "portal.labels" (list . "portal") | nindent 4 }}
automountServiceAccountToken: false

{{- $hosts := concat .Values.site.hosts .Values.ingress.extraHosts | uniq }}
{{- if and .Values.ingress.enabled $hosts }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  {{- include "portal.metadata" (list . "gateway") | nindent 2 }}
  {{- with .Values.ingress.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ . | quote }}
  {{- end }}
  tls:
    {{- if .Values.ingress.tlsSecret }}
    - hosts: {{ toJson $hosts }}
      secretName: {{ .Values.ingress.tlsSecret | quote }}
    {{- else }}
    {{- /* With a shared certificate, one utility's DNS mistake would block the renewal for all. */}}
    {{- range $hosts }}
    - hosts: [{{ quote . }}]
      secretName: {{ replace "*" "wildcard" . }}-tls
    {{- end }}
    {{- end }}
  rules:
    {{- range $hosts }}
    - host: {{ quote . }}
      http:
        paths:
          {{- range $service, $path := dict "fallback" "/fallback" "gateway" "/" }}
          - path: {{ $path }}
            pathType: Prefix
            backend:
              service:
                name: {{ include "portal.name" (list $ $service) }}
                port: { name: http }
          {{- end }}
    {{- end }}
{{- end }}

{{- include "caramelo.values" . }}
{{- range $component, $page := include "caramelo.pages" . | fromYaml }}
{{- with $page.ingress }}
{{- if .enabled }}
{{- $name := printf "%s-%s" (include "caramelo.fullname" $) $component }}
{{- $label := dict "root" $ "component" $component }}
{{- $token := required (printf "%sPage.tokenSecret: without it the page shows nothing" $page.key) $page.tokenSecret }}
{{- $host := required (printf "%sIngress.host: the page's host name is needed" $page.key) .host }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "caramelo.labels" $label | nindent 4 }}
spec:
  selector: {{- include "caramelo.selector" $label | nindent 4 }}
  ports: [{name: ops, port: 80, targetPort: ops}]
  {{- if eq $component "stats" }}
  # Each replica has its own history of health.
  sessionAffinity: ClientIP
  {{- end }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ $name }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "caramelo.labels" $label | nindent 4 }}
  {{- with .annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with .className }}
  ingressClassName: {{ . }}
  {{- end }}
  {{- with .tlsSecret }}
  tls: [{hosts: [{{ $host }}], secretName: {{ . }}}]
  {{- end }}
  rules:
    - host: {{ $host }}
      http:
        paths:
          - {path: /, pathType: Prefix, backend: {service: {name: {{ $name }}, port: {name: ops}}}}
{{- end }}
{{- end }}
{{- end }}

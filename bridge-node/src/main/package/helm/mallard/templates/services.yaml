apiVersion: v1
kind: Service
metadata:
  name: {{ quote .Release.Name }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "mallard.labels" . | nindent 4 }}
spec:
  clusterIP: None
  # Metrics and status must stay reachable while a health check fails.
  publishNotReadyAddresses: true
  selector: {{- include "mallard.selector" . | nindent 4 }}
  ports:
    - name: api
      port: {{ .Values.api.port }}
      targetPort: api
{{- if eq .Values.role "node" }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-peer
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "mallard.labels" . | nindent 4 }}
  {{- with .Values.peer.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.peer.type }}
  {{- if ne .Values.peer.type "ClusterIP" }}
  externalTrafficPolicy: {{ .Values.peer.externalTrafficPolicy }}
  {{- end }}
  # A node is ready only once its peers are connected.
  publishNotReadyAddresses: true
  selector: {{- include "mallard.selector" . | nindent 4 }}
  ports:
    - name: peer
      port: {{ .Values.peer.port }}
      targetPort: peer
      {{- with .Values.peer.nodePort }}
      nodePort: {{ . }}
      {{- end }}
{{- end }}

{{- define "mallard.selector" -}}
app.kubernetes.io/name: mallard
app.kubernetes.io/instance: {{ quote .Release.Name }}
app.kubernetes.io/component: {{ .Values.role }}
{{- end }}

{{- define "mallard.labels" -}}
{{ include "mallard.selector" . }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" }}
{{- end }}

{{- define "mallard.image" -}}
{{- with .Values.image -}}
{{ .repository }}{{ if .digest }}@{{ .digest }}{{ else }}:{{ .tag | default $.Chart.AppVersion }}{{ end }}
{{- end }}
{{- end }}

{{/*
The settings that must match the pod. As variables, they also reach commands run by `kubectl exec`.
The data folder is below the mount point, which belongs to root, so that the node can make it private.
*/}}
{{- define "mallard.env" -}}
MALLARD_STATE_DIR: /var/lib/mallard/state
{{- if eq .Values.role "node" }}
MALLARD_DATA_FOLDER: /var/lib/mallard/data
MALLARD_NET_LISTEN_HOST: "0.0.0.0"
MALLARD_NET_PORT: {{ quote .Values.peer.port }}
MALLARD_API_HOST: "0.0.0.0"
MALLARD_API_PORT: {{ quote .Values.api.port }}
MALLARD_API_TOKEN_FILE: /etc/mallard/api.token
{{- end }}
{{- end }}

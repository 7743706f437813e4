{{- include "mallard.checkValues" . }}
{{- include "mallard.checkClaim" . }}
{{- /* A faulty Secret must not prevent a stop. */}}
{{- if or .Release.IsInstall .Values.replicas }}
  {{- include "mallard.checkSecret" . }}
{{- end }}
# Unlike a Deployment, a StatefulSet replaces a pod only after the old one is gone.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ quote .Release.Name }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "mallard.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicas }}
  serviceName: {{ quote .Release.Name }}
  # OrderedReady would not update a pod that is not ready, as during a chain's outage.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{- include "mallard.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "mallard.selector" . | nindent 8 }}
        {{- with .Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- with .Values.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- range . }}
        - name: {{ quote . }}
        {{- end }}
      {{- end }}
      {{- range $field, $value := pick .Values "priorityClassName" "nodeSelector" "tolerations" "affinity" }}
      {{- with $value }}
      {{ $field }}: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- end }}
      containers:
        - name: {{ .Values.role }}
          image: {{ include "mallard.image" . | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          workingDir: /etc/mallard
          args:
            {{- if eq .Values.role "node" }}
            - run
            - --config=/etc/mallard/node.toml
            {{- else }}
            - watch
            - --data-dir=/var/lib/mallard/data
            - --api-host=0.0.0.0
            - --api-port={{ .Values.api.port }}
            - --api-token-file=/etc/mallard/api.token
            - "@/etc/mallard/watch.args"
            {{- end }}
          env:
            {{- range $name, $value := merge (include "mallard.env" . | fromYaml) (.Values.env | default dict) }}
            - name: {{ quote $name }}
              {{- /* The kubelet would expand $(NAME), and reduces $$ to $. */}}
              value: {{ replace "$" "$$" $value | quote }}
            {{- end }}
          ports:
            - name: api
              containerPort: {{ .Values.api.port }}
            {{- if eq .Values.role "node" }}
            - name: peer
              containerPort: {{ .Values.peer.port }}
            {{- end }}
          # The probes that restart the container depend on no chain and no peer.
          startupProbe:
            httpGet: { path: /health/live, port: api }
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: {{ div (add .Values.startupSeconds 4) 5 }}
          livenessProbe:
            httpGet: { path: /health/live, port: api }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /health/ready, port: api }
            periodSeconds: 10
            timeoutSeconds: 5
          terminationMessagePolicy: FallbackToLogsOnError
          {{- with .Values.resources }}
          resources: {{- toYaml . | nindent 12 }}
          {{- end }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - { name: config, mountPath: /etc/mallard, readOnly: true }
            - { name: data, mountPath: /var/lib/mallard }
            - { name: tmp, mountPath: /tmp }
      volumes:
        # The Secret's name is not a value, so that two releases cannot mount one key.
        - name: config
          secret:
            secretName: {{ quote .Release.Name }}
            defaultMode: 288 # 0440
        # With a claim template, `kubectl scale` would give a second node the same key and an empty store.
        - name: data
          persistentVolumeClaim:
            claimName: {{ .Values.persistence.existingClaim | default (printf "%s-data" .Release.Name) | quote }}
        - name: tmp
          emptyDir:
            sizeLimit: 256Mi

{{- define "mallard.checkValues" }}
  {{- if not (regexMatch "^[a-z][-a-z0-9]{0,51}$" .Release.Name) }}
    {{- fail "the release's name also names a Service and a StatefulSet: use at most 52 letters, digits and hyphens, and start with a letter" }}
  {{- end }}
  {{- if not .Values.image.repository }}
    {{- fail "image.repository is required: build the image, push it to your registry, and give its name" }}
  {{- end }}
  {{- if regexMatch "[@\\s]|://|:[^/]*$" .Values.image.repository }}
    {{- fail "image.repository must be only a name, such as registry.example.org/mallard: use image.tag or image.digest for the version" }}
  {{- end }}
  {{- if gt (int .Values.replicas) 1 }}
    {{- fail "replicas must be 0 or 1: a volume has one writer, and two nodes with one key can equivocate. Install a release for each validator or watcher" }}
  {{- end }}
  {{- if and (eq .Values.role "node") (eq (int .Values.api.port) (int .Values.peer.port)) }}
    {{- fail "api.port and peer.port must differ" }}
  {{- end }}
  {{- if and .Values.peer.nodePort (eq .Values.peer.type "ClusterIP") }}
    {{- fail "peer.nodePort needs peer.type NodePort or LoadBalancer" }}
  {{- end }}
  {{- range $name, $_ := .Values.env }}
    {{- if hasKey (include "mallard.env" $ | fromYaml) $name }}
      {{- fail (printf "env.%s is set by the chart: remove it. The ports are api.port and peer.port" $name) }}
    {{- end }}
    {{- if has $name (list "MALLARD_IDENTITY_KEYSTORE" "MALLARD_IDENTITY_SIGNER_KEY") }}
      {{- fail (printf "env.%s would hide the bridge key from the check for duplicates: set it in node.toml" $name) }}
    {{- end }}
  {{- end }}
  {{- range $name, $_ := .Values.podLabels }}
    {{- if hasKey (include "mallard.selector" $ | fromYaml) $name }}
      {{- fail (printf "podLabels.%s is set by the chart: remove it" $name) }}
    {{- end }}
  {{- end }}
{{- end }}

{{/* Helm resets the values that an upgrade omits, which would move the pod from an existing claim to an empty volume. */}}
{{- define "mallard.checkClaim" }}
  {{- if not .Values.persistence.existingClaim }}
    {{- $current := lookup "apps/v1" "StatefulSet" .Release.Namespace .Release.Name }}
    {{- range dig "spec" "template" "spec" "volumes" list $current }}
      {{- $claim := dig "persistentVolumeClaim" "claimName" "" . }}
      {{- if and $claim (ne $claim (printf "%s-data" $.Release.Name)) }}
        {{- fail (printf "this release keeps its data on the claim %s, and would lose it: give --reset-then-reuse-values, or --set persistence.existingClaim=%s" $claim $claim) }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}

{{/* Identifies the bridge key in a Secret's data: by a remote signer's public key, or a keystore's address, or else its hash. */}}
{{- define "mallard.bridgeKey" }}
  {{- $identity := (get . "node.toml" | b64dec | fromToml).identity | default dict }}
  {{- $key := get $identity "signer-key" }}
  {{- with get . (get $identity "keystore" | base) }}
    {{- $key = (b64dec . | fromJson).address | default (sha256sum .) }}
  {{- end }}
  {{- $key | lower | trimPrefix "0x" }}
{{- end }}

{{/* Checks nothing under `helm template`, or before the Secret exists. */}}
{{- define "mallard.checkSecret" }}
  {{- $name := .Release.Name }}
  {{- $namespace := .Release.Namespace }}
  {{- $isNode := eq .Values.role "node" }}
  {{- with lookup "v1" "Secret" $namespace $name }}
    {{- $files := .data | default dict }}
    {{- range list (ternary "node.toml" "watch.args" $isNode) "api.token" }}
      {{- if not (get $files .) }}
        {{- fail (printf "the Secret %s lacks the file %s, which a %s needs" $name . $.Values.role) }}
      {{- end }}
    {{- end }}
    {{- with $key := and $isNode (include "mallard.bridgeKey" $files) }}
      {{- range (lookup "apps/v1" "StatefulSet" $namespace "").items }}
        {{- $other := .metadata.name }}
        {{- $labels := .metadata.labels | default dict }}
        {{- if and (ne $other $name) (eq (get $labels "app.kubernetes.io/name") "mallard") (eq (get $labels "app.kubernetes.io/component") "node") }}
          {{- if eq $key (include "mallard.bridgeKey" ((lookup "v1" "Secret" $namespace $other).data | default dict)) }}
            {{- fail (printf "the release %s has the same bridge key, and two nodes with one key can equivocate: upgrade that release, or use another key" $other) }}
          {{- end }}
        {{- end }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}

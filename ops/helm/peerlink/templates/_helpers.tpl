{{/* The StatefulSet controller appends 11 characters to this name in a label of at most 63. The listeners' set adds 9. */}}
{{- define "peerlink.name" -}}
{{- $name := ternary .Release.Name (printf "%s-peerlink" .Release.Name) (contains "peerlink" .Release.Name) -}}
{{- $max := ternary 43 52 (gt (int .Values.listeners) 0) -}}
{{- if gt (len $name) $max }}{{ fail (printf "the name %s has more than %d characters; use a shorter release name" $name $max) }}{{ end -}}
{{- $name -}}
{{- end }}

{{- define "peerlink.state" -}}
{{ .Values.state | default "running" }}
{{- end }}

{{/* The DNS domain of the pods. */}}
{{- define "peerlink.domain" -}}
{{ include "peerlink.name" . }}-routers.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{/* Selects the voters, or the listeners if the context has the suffix -listener. */}}
{{- define "peerlink.selector" -}}
app.kubernetes.io/name: peerlink{{ .suffix | default "" }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{/* Selects the voters and the listeners. */}}
{{- define "peerlink.allRouters" -}}
app.kubernetes.io/part-of: peerlink
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "peerlink.labels" -}}
{{ include "peerlink.selector" . }}
app.kubernetes.io/part-of: peerlink
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{/* The configuration of all routers. Each gets its router-id from the pod's name. */}}
{{- define "peerlink.config" -}}
{{- $name := include "peerlink.name" . -}}
{{- $domain := include "peerlink.domain" . -}}
peerlink {
  cluster-id = {{ .Values.clusterId | default $name | quote }}
  data-dir = "/var/lib/peerlink/data"
  join-when-empty = true
  bind-host = "0.0.0.0"
  web.port = 7421
  http { bind = "0.0.0.0", port = 7481 }
  routers = [
    {{- range until (int .Values.replicas) }}
    {{- $pod := printf "%s-%d" $name . }}
    { id = "{{ $pod }}", client = "{{ $pod }}.{{ $domain }}:7401", raft = "{{ $pod }}.{{ $domain }}:7411" }
    {{- end }}
    {{- range until (int .Values.listeners) }}
    {{- $pod := printf "%s-listener-%d" $name . }}
    { id = "{{ $pod }}", client = "{{ $pod }}.{{ $domain }}:7401", raft = "{{ $pod }}.{{ $domain }}:7411", role = listener }
    {{- end }}
  ]
  {{- if .Values.preferListeners }}
  prefer-listeners = true
  {{- end }}
  access.operators-file = "/etc/peerlink/operators/operators.conf"
  tls {
    certificate = "/etc/peerlink/tls/router.pem"
    key = "/etc/peerlink/tls/router.key"
    ca = "/etc/peerlink/tls/ca.pem"
    raft { certificate = "/etc/peerlink/tls/raft.pem", key = "/etc/peerlink/tls/raft.key", ca = "/etc/peerlink/tls/raft-ca.pem" }
  }
  {{- with .Values.backups }}
  {{- if .existingClaim }}
  backups { dir = "/var/backups/peerlink", interval = {{ .interval | quote }}, offset = {{ .offset | quote }}, keep = {{ int .keep }} }
  {{- end }}
  {{- end }}
  {{- with .Values.config }}
  {{- . | trim | nindent 2 }}
  {{- end }}
}
{{- end }}

{{/* A value of memory or listenerMemory, in MiB. */}}
{{- define "peerlink.mib" -}}
{{- mul (regexFind "^[0-9]+" . | atoi) (ternary 1024 1 (regexMatch "[gG]" .)) -}}
{{- end }}

{{/* Fails if the start script would refuse this memory, so that no pod could start. The context has key and memory. */}}
{{- define "peerlink.checkMemory" -}}
{{- with .memory -}}
{{- $mib := include "peerlink.mib" . | atoi -}}
{{- if or (not (regexMatch "^[0-9]{1,6} ?[mMgG]i?[bB]?$" .)) (lt $mib 512) (gt $mib 131072) -}}
{{- fail (printf "%s must be a whole number of Mi or Gi, from 512Mi to 128Gi, not %s" $.key .) -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/* Prints a warning if the routers could outgrow their limit. The context has routers, memory and resources. */}}
{{- define "peerlink.memoryWarning" -}}
{{- $limit := ((.resources | default dict).limits).memory | default "" | toString -}}
{{- /* The start script reads 3G as 3Gi, so the limit is read in the same way. */ -}}
{{- $unit := regexFind "[kKMGTPE]i?$" $limit -}}
{{- $unitMib := get (dict "" (divf 1 1048576) "K" (divf 1 1024) "M" 1 "G" 1024 "T" 1048576) (trimSuffix "i" $unit | upper) | default 0 -}}
{{- $limitMib := mulf (trimSuffix $unit $limit | float64) $unitMib -}}
{{- if and .memory $limitMib (gt (include "peerlink.mib" .memory | float64) (addf $limitMib 0.01)) }}

WARNING: the memory of the {{ .routers }} is {{ .memory }} and exceeds their limit of {{ $limit }}.
The kernel kills a router that reaches its limit. Set limits.memory a third higher than the memory.
{{- end -}}
{{- end }}

{{/* Renders the named template for the voters, and again for any listeners. Its context gains suffix, replicas, memory and resources. */}}
{{- define "peerlink.perRole" -}}
{{- $values := .root.Values -}}
{{- $voters := dict "suffix" "" "replicas" $values.replicas "memory" $values.memory "resources" $values.resources -}}
{{- include "peerlink.checkMemory" (dict "key" "memory" "memory" $values.memory) -}}
{{- include .template (merge $voters (pick .root "Values" "Release" "Chart")) }}
{{- if gt (add $values.replicas $values.listeners) 9 }}{{ fail "replicas and listeners must not exceed 9 together" }}{{ end }}
{{- if $values.listeners }}
{{- $listeners := dict "suffix" "-listener" "replicas" $values.listeners "memory" ($values.listenerMemory | default $values.memory) "resources" ($values.listenerResources | default $values.resources) }}
{{- include "peerlink.checkMemory" (dict "key" "listenerMemory" "memory" $values.listenerMemory) }}
---
{{ include .template (merge $listeners (pick .root "Values" "Release" "Chart")) }}
{{- end }}
{{- end }}

{{- /*
Refuses an upgrade that could stop a majority, and renders nothing. With parallel pod management, the StatefulSet controller stops
the last pod even if another is down, and consults no disruption budget.
*/ -}}
{{- define "peerlink.upgradeCheck" -}}
{{- $name := print (include "peerlink.name" .) .suffix }}
{{- /* The StatefulSet is missing while its claims are resized, but its pods run. */}}
{{- $set := lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
{{- $rolls := ne (toString .Values.updateStrategy) "OnDelete" }}
{{- $rolled := eq (dig "spec" "updateStrategy" "type" "" $set) "RollingUpdate" }}
{{- $problems := list }}
{{- if eq (dig "metadata" "annotations" "peerlink.io/state" "running" $set) "running" }}
  {{- range $ordinal := until 8 }}
    {{- $id := printf "%s-%d" $name $ordinal }}
    {{- $pod := lookup "v1" "Pod" $.Release.Namespace $id }}
    {{- $labels := dig "metadata" "labels" dict $pod }}
    {{- $ready := false }}
    {{- range dig "status" "conditions" list $pod }}
      {{- if and (eq .type "Ready") (eq .status "True") (not $pod.metadata.deletionTimestamp) }}{{ $ready = true }}{{ end }}
    {{- end }}
    {{- if ge $ordinal (int $.replicas) }}
      {{- /* A removed router exits, so a ready one still counts towards the quorum. */}}
      {{- if and $ready (not $.suffix) }}
        {{- $problems = append $problems (printf "%s is still a voter (run: peerlink cluster remove %s)" $id $id) }}
      {{- end }}
    {{- else if and $rolls (or $pod (lt $ordinal (int (dig "spec" "replicas" 0 $set)))) }}
      {{- if not $ready }}
        {{- $problems = append $problems (printf "%s is not ready" $id) }}
      {{- else if and $rolled (ne (get $labels "controller-revision-hash") (dig "status" "updateRevision" "" $set)) }}
        {{- $problems = append $problems (printf "%s still awaits the previous update" $id) }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}
{{- with $problems }}
  {{- fail (printf "this upgrade could cause an outage: %s. To upgrade anyway, add --set forceRevision=%d" (join "; " .) $.Release.Revision) }}
{{- end }}
{{- end }}

{{- if and .Release.IsUpgrade (eq (include "peerlink.state" .) "running") (ne (int .Values.forceRevision) .Release.Revision) }}
{{- $_ := include "peerlink.perRole" (dict "root" . "template" "peerlink.upgradeCheck") }}
{{- end }}

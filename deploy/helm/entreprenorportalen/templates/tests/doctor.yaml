{{- $pod := include "portal.toolPod" (list . "doctor") | fromYaml }}
{{- $own := include "portal.metadata" (list . "test" "doctor") | fromYaml }}
{{- $_ := set $own "annotations" (dict "helm.sh/hook" "test" "helm.sh/hook-delete-policy" "before-hook-creation") }}
apiVersion: v1
kind: Pod
{{ merge (dict "metadata" $own) $pod | toYaml }}

{{/* values.schema.json checks names and types. These checks are those that need a sentence to explain. */}}

{{/* Takes the name of a value, its text, a regular expression, and the same in words. */}}
{{- define "ottla.checkForm" -}}
  {{- if not (regexMatch (printf "^(%s)$" (index . 2)) (index . 1)) }}
    {{- fail (printf "%s is %q; write %s" (index . 0) (index . 1) (index . 3)) }}
  {{- end }}
{{- end }}

{{- define "ottla.checkForms" -}}
  {{- $values := .Values }}
  {{- $label := "[a-z]([a-z0-9-]{0,47}[a-z0-9])?" }}
  {{- $labelInWords := "up to 49 small letters, digits and hyphens, with a letter first" }}
  {{- $forms := list
    (list "the name of the cluster" (include "ottla.name" .) $label (print "a fullnameOverride of " $labelInWords))
    (list "clusterId" (include "ottla.clusterId" .) "\\w[\\w-]{21}" "an id from 'ottla random-uuid'")
    (list "clusterDomain" $values.clusterDomain "[a-z0-9-]+([.][a-z0-9-]+)*" "a domain such as cluster.local")
    (list "heap" $values.heap "[1-9]\\d*[mMgG]" "a size such as 512m or 2g")
    (list "storage.size" $values.storage.size "(\\d*[1-9]\\d*([.]\\d+)?|0+[.]\\d*[1-9]\\d*)[MGTP]i?" "a size such as 10Gi")
    (list "image.repository" $values.image.repository "([^/\\s]+/)*[^/:\\s]+" "a name without a tag, and the tag in image.tag")
    (list "image.tag" $values.image.tag "(\\w[\\w.-]*)?(@?sha\\d+:[[:xdigit:]]+)?" "a tag such as v1, or a digest such as sha256:0a1b")
    (list "monitoring.interval" $values.monitoring.interval "(\\d+(ms|s|m|h))+" "a time such as 30s")
    (list "external.host" $values.external.host "([\\w-]*[{]id[}])?[\\w.-]*|([[:xdigit:]]*:){2,}[[:xdigit:]]*"
      "a host without a port, and {id} only before the first dot, as in kafka-{id}.example.com")
  }}
  {{- $objects := dict "tls.existingSecret" $values.tls.existingSecret "auth.existingSecret" $values.auth.existingSecret
    "serviceAccountName" $values.serviceAccountName "priorityClassName" $values.priorityClassName
    "storage.className" (include "ottla.claim" . | fromYaml).storageClassName }}
  {{- range $name, $object := $objects }}
    {{- $forms = append $forms (list $name ($object | default "") "([a-z0-9]([a-z0-9.-]*[a-z0-9])?)?"
      "a name of small letters, digits, hyphens and dots; the chart fills in no templates") }}
  {{- end }}
  {{- range $values.external.sourceRanges }}
    {{- $forms = append $forms (list "an entry of external.sourceRanges" (trim .) "[[:xdigit:].:]+/\\d+" "a network such as 192.0.2.0/24") }}
  {{- end }}
  {{- range $values.tls.extraHosts }}
    {{- $forms = append $forms (list "an entry of tls.extraHosts" . "[\\w.:*-]+" "a name or an IP address") }}
  {{- end }}
  {{- range concat (keys ($values.auth.users | default dict)) $values.auth.admins }}
    {{- $forms = append $forms (list "a user in auth" . "\\w[\\w.-]*" "a name of letters, digits and the marks . _ -") }}
  {{- end }}
  {{- range $name, $plugin := $values.plugins }}
    {{- $forms = append $forms (list "a name in plugins" $name $label $labelInWords) }}
    {{- if not (has (keys $plugin | sortAlpha | join " ") (list "volume" "image path")) }}
      {{- fail (printf "plugins.%s needs either a volume, or an image and a path" $name) }}
    {{- end }}
  {{- end }}
  {{- range $forms }}
    {{- include "ottla.checkForm" . }}
  {{- end }}
{{- end }}

{{- define "ottla.checkCombinations" -}}
  {{- $auth := .Values.auth }}
  {{- $tls := .Values.tls }}
  {{- $external := .Values.external }}
  {{- if lt (int .Values.replicas) (int .Values.controllers) }}
    {{- fail (printf "replicas is %v, but the %v controllers need a node each. For a smaller new cluster, set controllers=1. To stop all nodes, set stopped=true" .Values.replicas .Values.controllers) }}
  {{- end }}
  {{- if and $auth.users $auth.existingSecret }}
    {{- fail "auth.users and auth.existingSecret exclude each other; remove one of them" }}
  {{- end }}
  {{- range $auth.admins }}
    {{- if and $auth.users (not (hasKey $auth.users .)) }}
      {{- fail (printf "the administrator %s has no password; set auth.users.%s, or name other users in auth.admins" . .) }}
    {{- end }}
  {{- end }}
  {{- if and $auth.acls (not (include "ottla.usersSecret" .)) }}
    {{- fail "auth.acls needs users; set auth.users or auth.existingSecret" }}
  {{- end }}
  {{- if and (or $tls.existingSecret $tls.extraHosts) (not $tls.enabled) }}
    {{- fail "tls.existingSecret and tls.extraHosts have no effect while TLS is off; set tls.enabled=true" }}
  {{- end }}
  {{- if $external.enabled }}
    {{- if and (eq $external.type "LoadBalancer") (not (contains "{id}" $external.host)) }}
      {{- fail "each node's load balancer needs a name of its own; set external.host to a name such as kafka-{id}.example.com" }}
    {{- end }}
    {{- if and (eq $external.type "NodePort") $external.sourceRanges }}
      {{- fail "external.sourceRanges does not protect a NodePort; remove it, or set external.type=LoadBalancer" }}
    {{- end }}
    {{- if and (eq $external.type "NodePort") (gt (add $external.firstNodePort .Values.replicas) 65536) }}
      {{- fail "the last node's port would be above 65535; lower external.firstNodePort" }}
    {{- end }}
    {{- if and $tls.enabled (not (or $external.host $tls.existingSecret $tls.extraHosts)) }}
      {{- fail "the certificate needs the outside addresses; set external.host, or list the machines' IP addresses in tls.extraHosts" }}
    {{- end }}
    {{- if and (ne (include "ottla.protocol" .) "SASL_SSL") (not $external.insecure) }}
      {{- fail "external.enabled would open the cluster to the outside without TLS or without logins; set tls.enabled and auth.users, or external.insecure=true" }}
    {{- end }}
  {{- end }}
{{- end }}

{{/* Empty unless the chart decides a key of server.properties. Takes the context, and the key. */}}
{{- define "ottla.decides" -}}
  {{- $key := last . }}
  {{- $own := list "node.id" "broker.id" "process.roles" "listeners" "advertised.listeners" "security.inter.broker.protocol"
    "controller.quorum.voters" "controller.quorum.bootstrap.servers" "log.dir" "metadata.log.dir" "ssl.keystore.key"
    "ssl.keystore.certificate.chain" "ottla.schemas.listener" }}
  {{- $own = include "ottla.fixedSettings" (first .) | fromYaml | keys | concat $own }}
  {{- if or (has (lower $key) $own) (hasSuffix ".plain.sasl.jaas.config" $key) }}true{{ end }}
{{- end }}

{{- define "ottla.checkConfig" -}}
  {{- range include "ottla.properties" (list "" .Values.config) | splitList "\n" | compact }}
    {{- $key := splitList "=" . | first }}
    {{- $value := trimPrefix (print $key "=") . }}
    {{- if include "ottla.decides" (list $ $key) }}
      {{- fail (printf "the chart decides %s by its other values; remove the key from config" $key) }}
    {{- end }}
    {{- $isFactor := regexMatch "^(default|offsets.topic|transaction.state.log|share.coordinator.state.topic).replication.factor$" $key }}
    {{- if and $isFactor (gt (atoi $value) (int $.Values.replicas)) }}
      {{- fail (printf "config.%s is %s, but replicas is %v, so no such topic can be created; lower the one, or raise the other" $key $value $.Values.replicas) }}
    {{- end }}
    {{- $ports := print "909[234]|9404" (empty (include "ottla.schemasUrl" $) | ternary "" "|8081") }}
    {{- if and (eq $key "ottla.console.listener") (regexMatch (printf "(^|:)(%s)$" $ports) $value) }}
      {{- fail (printf "config.%s is %s, but the node uses that port already; take 9405" $key $value) }}
    {{- end }}
  {{- end }}
{{- end }}

{{/* Compares the values with the installed cluster. 'helm template' sees none. */}}
{{- define "ottla.checkUpgrade" -}}
  {{- /* Claims outlive 'helm uninstall'. */}}
  {{- with lookup "v1" "PersistentVolumeClaim" .Release.Namespace (printf "data-%s-0" (include "ottla.name" .)) }}
    {{- include "ottla.checkFounding" (list $ .) }}
  {{- end }}
  {{- with lookup "apps/v1" "StatefulSet" .Release.Namespace (include "ottla.name" .) }}
    {{- include "ottla.checkFounding" (list $ (first .spec.volumeClaimTemplates)) }}
    {{- include "ottla.checkStorage" (list $ (first .spec.volumeClaimTemplates).spec) }}
    {{- include "ottla.checkAclsAreChosen" (list $ .spec.template.spec.volumes) }}
    {{- if and .status.replicas (not $.Values.stopped) }}
      {{- include "ottla.checkNodesStillMeet" (list $ .metadata.annotations) }}
      {{- $restarts := ne (get .metadata.annotations "ottla.io/pod") (include "ottla.pod" $ | sha256sum) }}
      {{- if and $restarts (not $.Values.restartWhileUnready) }}
        {{- include "ottla.checkReady" (list $ (min .spec.replicas $.Values.replicas)) }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}

{{/* ACLs that come by default would lock out the users of a cluster without ACLs. Takes the context, and the pods' volumes. */}}
{{- define "ottla.checkAclsAreChosen" -}}
  {{- $root := first . }}
  {{- if and (include "ottla.usersSecret" $root) (kindIs "invalid" $root.Values.auth.acls) }}
    {{- range last . }}
      {{- if eq .name "config" }}
        {{- $settings := lookup "v1" "ConfigMap" $root.Release.Namespace .configMap.name | dig "data" "server.properties" "" }}
        {{- if and (contains "super.users=" $settings) (not (regexMatch "authorizer.class.name=\\w" $settings)) }}
          {{- fail "this cluster has users but no ACLs, so each user may do everything. Set auth.acls=true, after which all but the administrators need ACLs, or auth.acls=false" }}
        {{- end }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}

{{/*
Kubernetes restarts pods from the last to the first, and does not look at those that are still to come. So only the last
ones may be unready, as they are after an upgrade with a wrong value. Takes the context, and the number of pods.
*/}}
{{- define "ottla.checkReady" -}}
  {{- $root := first . }}
  {{- $unready := "" }}
  {{- range until (int (last .)) }}
    {{- $name := printf "%s-%d" (include "ottla.name" $root) . }}
    {{- $pod := lookup "v1" "Pod" $root.Release.Namespace $name }}
    {{- $isReady := false }}
    {{- range dig "status" "conditions" list $pod }}
      {{- $isReady = or $isReady (and (eq .type "Ready") (eq .status "True")) }}
    {{- end }}
    {{- if or (not $isReady) (dig "metadata" "deletionTimestamp" "" $pod) }}
      {{- $unready = $name }}
    {{- else if $unready }}
      {{- fail (printf "%s is not ready, and this upgrade would also stop %s. Wait until it is ready. If it needs this upgrade, set restartWhileUnready=true once; writes may then pause" $unready $name) }}
    {{- end }}
  {{- end }}
{{- end }}

{{/* Takes the context, and a claim. One that the user has made has no annotations to compare. */}}
{{- define "ottla.checkFounding" -}}
  {{- range $key, $value := include "ottla.founding" (first .) | fromYaml }}
    {{- $founded := dig "metadata" "annotations" $key $value (last $) }}
    {{- if ne $value $founded }}
      {{- fail (printf "%s cannot change while the cluster's volumes exist; set it to %s again" (base $key) $founded) }}
    {{- end }}
  {{- end }}
{{- end }}

{{/* Kubernetes never changes a StatefulSet's template of claims. Takes the context, and the spec of that template. */}}
{{- define "ottla.checkStorage" -}}
  {{- $root := first . }}
  {{- $name := include "ottla.name" $root }}
  {{- $kubectl := print "kubectl --namespace " $root.Release.Namespace }}
  {{- $anew := printf "run '%s delete statefulset %s --cascade=orphan', which keeps the pods, and upgrade again" $kubectl $name }}
  {{- $oldClass := include "ottla.className" (last .) }}
  {{- if ne $oldClass (include "ottla.claim" $root | fromYaml | include "ottla.className") }}
    {{- fail (printf "storage.className cannot change in a StatefulSet; set it to %q again. To give only new volumes another class, %s" $oldClass $anew) }}
  {{- end }}
  {{- $old := (last .).resources.requests.storage }}
  {{- $new := $root.Values.storage.size }}
  {{- $growth := subf (include "ottla.quantity" (list "storage.size" $new)) (include "ottla.quantity" (list "storage.size" $old)) }}
  {{- if lt $growth 0.0 }}
    {{- fail (printf "storage.size cannot shrink; set it to %s again" $old) }}
  {{- else if gt $growth 0.0 }}
    {{- $patch := dict "spec" (dict "resources" (dict "requests" (dict "storage" $new))) | toJson }}
    {{- fail (printf "storage.size cannot change in a StatefulSet; set it to %s again. To enlarge the volumes, patch each node's claim, as in: %s patch pvc data-%s-0 --patch '%s'. Then %s" $old $kubectl $name $patch $anew) }}
  {{- end }}
{{- end }}

{{/* The value of storage.className that leads to this spec of a claim. */}}
{{- define "ottla.className" -}}
  {{- if hasKey . "storageClassName" }}{{ .storageClassName | default "-" }}{{ end }}
{{- end }}

{{/* A restarted node has to work with those that still have the old values. Takes the context, and the old annotations. */}}
{{- define "ottla.checkNodesStillMeet" -}}
  {{- $root := first . }}
  {{- $auth := $root.Values.auth }}
  {{- $byStop := "upgrade with stopped=true, and with stopped=false when the pods are gone" }}
  {{- $oldProtocol := get (last .) "ottla.io/protocol" }}
  {{- $protocol := include "ottla.protocol" $root }}
  {{- if ne $protocol $oldProtocol }}
    {{- fail (printf "running nodes cannot change from %s to %s; %s" $oldProtocol $protocol $byStop) }}
  {{- end }}
  {{- with include "ottla.usersSecret" $root }}
    {{- $oldAdmins := get (last $) "ottla.io/admins" | splitList " " }}
    {{- $oldPasswords := (lookup "v1" "Secret" $root.Release.Namespace .).data }}
    {{- range list (first $oldAdmins) (first $auth.admins) }}
      {{- $hasNewPassword := and $auth.users $oldPasswords (ne (get $oldPasswords .) (get $auth.users . | b64enc)) }}
      {{- if or $hasNewPassword (not (and (has . $oldAdmins) (has . $auth.admins))) }}
        {{- fail (printf "nodes log in as %s, so this administrator needs the same password before and after the upgrade. Append a new user to auth.admins in one upgrade, and put it first in the next. Or %s" . $byStop) }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}

package io.ottla.broker.cli.move;

import io.ottla.broker.peer.client.Acls;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Quotas;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.text.LogText;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.image.ClientQuotaKey;
import io.ottla.controller.image.ClientQuotasImage.Entity;
import io.ottla.controller.image.ClientQuotasImage.Part;
import io.ottla.wire.api.ErrorCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Judges a cluster's ACLs and quotas. Each that Ottla would not enforce is an obstacle. */
public final class StoredRules {
    private static final Set<List<String>> QUOTA_ENTITIES =
            Set.of(List.of(Part.USER), List.of(Part.CLIENT_ID), List.of(Part.CLIENT_ID, Part.USER), List.of(Part.IP));

    private StoredRules() {}

    /** @throws IOException when the cluster does not show its ACLs or quotas */
    public static List<Finding> findings(BrokerCalls brokers) throws IOException {
        Reply<List<Acl>> acls = Acls.all(brokers);
        List<Finding> findings = new ArrayList<>();
        if (acls.error() != ErrorCode.SECURITY_DISABLED) {
            findings.addAll(ofAcls(acls.orThrow(refused -> "the ACLs cannot be read: " + refused.reason())));
        }
        findings.addAll(
                ofQuotas(Quotas.all(brokers).orThrow(refused -> "the quotas cannot be read: " + refused.reason())));
        return findings;
    }

    static List<Finding> ofAcls(Collection<Acl> acls) {
        return acls.stream()
                .filter(acl -> !ResourceKind.isKnown(acl.resourceType())
                        || !Acl.isPatternType(acl.patternType())
                        || !Operation.isKnown(acl.operation())
                        || (acl.permissionType() != Acl.ALLOW && acl.permissionType() != Acl.DENY))
                .map(acl -> Finding.obstacle(
                        Finding.CLUSTER,
                        "Ottla would not enforce an ACL of " + LogText.quoted(acl.principal()) + " for "
                                + LogText.quoted(acl.resourceName())
                                + ", since its type of resource, pattern, operation or permission is unknown",
                        "Use a newer Ottla, or replace the ACL by kafka-acls."))
                .toList();
    }

    static List<Finding> ofQuotas(Map<Entity, ? extends Map<String, Double>> quotas) {
        List<Finding> findings = new ArrayList<>();
        quotas.forEach((entity, limits) -> {
            List<String> types = entity.parts().stream().map(Part::type).toList();
            limits.keySet().stream()
                    .filter(key -> !QUOTA_ENTITIES.contains(types)
                            || ClientQuotaKey.find(key, types.contains(Part.IP)).isEmpty())
                    .forEach(key -> findings.add(Finding.obstacle(
                            Finding.CLUSTER,
                            LogText.printable("Ottla would not enforce the quota " + key + " for entities of the type "
                                    + String.join(" and ", types)),
                            "Use a newer Ottla, or delete the quota by kafka-configs.")));
        });
        return findings;
    }
}

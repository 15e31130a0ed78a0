package io.ottla.broker.cli.move;

import io.ottla.broker.provision.plan.AclWords;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.Hosts;
import io.ottla.controller.image.MetadataVersion;
import java.util.List;

/**
 * Notes the ACLs that change their meaning in a move. Kafka before 4.4 stores an address range like any other host, and
 * matches no client with it. Ottla applies each stored range, as Kafka 4.4 does.
 */
public final class RangesInAcls {
    private static final String CHANGE =
            "an ACL with an address range has no effect in Kafka before 4.4, but takes effect in Ottla: ";

    private RangesInAcls() {}

    /** @param level the cluster's {@code metadata.version} */
    public static List<Finding> findings(List<Acl> acls, int level) {
        return acls.stream()
                .filter(acl -> Hosts.isRange(acl.host()) && !MetadataVersion.allowsAclsOfAddressRanges(level))
                .map(acl -> Finding.note(Finding.CLUSTER, CHANGE + AclWords.of(acl)))
                .toList();
    }
}

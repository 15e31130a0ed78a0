package io.ottla.broker.cli.move;

import io.ottla.broker.provision.plan.AclWords;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.Hosts;
import io.ottla.controller.image.MetadataVersion;
import java.util.List;
import java.util.Optional;

/**
 * Notes the ACLs that may change their meaning in a move. Kafka before 4.4 stores an address range like any other host,
 * and matches no client with it. Ottla applies each stored range, as Kafka 4.4 does. And Kafka compares the
 * zone of a link-local address, as in {@code fe80:0:0:0:0:0:0:1%2}, while Ottla sees each client without its zone.
 */
public final class RangesInAcls {
    private RangesInAcls() {}

    /** @param level the cluster's {@code metadata.version} */
    public static List<Finding> findings(List<Acl> acls, int level) {
        return acls.stream()
                .flatMap(acl -> changeOf(acl.host(), level).stream()
                        .map(change -> Finding.note(Finding.CLUSTER, change + ": " + AclWords.of(acl))))
                .toList();
    }

    private static Optional<String> changeOf(String host, int level) {
        if (Hosts.isRange(host) && !MetadataVersion.allowsAclsOfAddressRanges(level)) {
            return Optional.of(
                    "an ACL with an address range has no effect in Kafka before 4.4, but takes effect in Ottla");
        }
        return host.contains("%") && !host.contains("/")
                ? Optional.of("an ACL for an address with a zone has no effect in Ottla, so add one without the zone")
                : Optional.empty();
    }
}

package io.ottla.broker.transfer.stock;

import io.ottla.controller.access.Acl;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import java.util.List;
import java.util.Optional;

/**
 * Finds the copies that more users could read than their originals, since the ACLs stay behind. A grant that only the
 * target has is its operator's choice, and does not count. Pure.
 *
 * @param there the ACLs of the original's cluster
 * @param here the ACLs of the copy's cluster
 * @param allowsWithoutAcl the {@code allow.everyone.if.no.acl.found} of the copy's cluster
 */
public record Exposure(List<Acl> there, List<Acl> here, boolean allowsWithoutAcl) {
    private static final String EVERYBODY = "User:*";

    /** Returns a sentence on the readers that the topic {@code copy} would gain; empty if it gains none. */
    public Optional<String> of(String original, String copy) {
        List<Acl> former = there.stream().filter(acl -> holdsFor(acl, original)).toList();
        if (former.isEmpty()) {
            return Optional.empty();
        }
        List<Acl> present = here.stream().filter(acl -> holdsFor(acl, copy)).toList();
        List<Acl> denials = onReading(former, Acl.DENY);
        if (present.isEmpty()) {
            boolean wasOpen = denials.isEmpty()
                    && onReading(former, Acl.ALLOW).stream().anyMatch(acl -> covers(acl, EVERYBODY, Acl.WILDCARD));
            return allowsWithoutAcl && !wasOpen
                    ? Optional.of(copy + " would be open to all users here, since the ACLs of its original stay behind")
                    : Optional.empty();
        }
        List<Acl> kept = onReading(present, Acl.DENY);
        return denials.stream()
                .filter(any -> !onReading(present, Acl.ALLOW).isEmpty())
                .filter(denial -> kept.stream().noneMatch(acl -> covers(acl, denial.principal(), denial.host())))
                .findFirst()
                .map(denial -> denial.principal() + " may be able to read " + copy
                        + " here, since the ACL that denies this for its original stays behind");
    }

    /** True if an ACL is about this topic. */
    public static boolean holdsFor(Acl acl, String topic) {
        String name = acl.resourceName();
        return acl.resourceType() == ResourceKind.TOPIC.code()
                && (acl.patternType() == Acl.PREFIXED
                        ? topic.startsWith(name)
                        : name.equals(topic) || name.equals(Acl.WILDCARD));
    }

    private static List<Acl> onReading(List<Acl> acls, byte permission) {
        return acls.stream()
                .filter(acl -> acl.permissionType() == permission
                        && (acl.operation() == Operation.READ.code() || acl.operation() == Operation.ALL.code()))
                .toList();
    }

    private static boolean covers(Acl acl, String principal, String host) {
        return (acl.principal().equals(principal) || acl.principal().equals(EVERYBODY))
                && (acl.host().equals(host) || acl.host().equals(Acl.WILDCARD));
    }
}

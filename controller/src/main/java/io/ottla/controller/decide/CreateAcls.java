package io.ottla.controller.decide;

import io.ottla.controller.access.Acl;
import io.ottla.controller.access.Hosts;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.image.MetadataVersion;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Controller command: adds ACLs. Each ACL succeeds or fails by itself. All new ACLs become visible together. Adding an
 * existing ACL succeeds, and changes nothing.
 *
 * @param checksHosts false to store any host, as release 1.3.0 and Kafka before 4.4 do
 */
public record CreateAcls(List<Acl> acls, boolean checksHosts) implements Command<List<Optional<ApiError>>> {

    public CreateAcls {
        acls = List.copyOf(acls);
    }

    public CreateAcls(List<Acl> acls) {
        this(acls, true);
    }

    /** The reply has an entry for each ACL, in the same order: the error, or empty for success. */
    @Override
    public Decision<List<Optional<ApiError>>> decide(DecisionInput input) {
        List<Optional<ApiError>> outcomes = new ArrayList<>();
        List<VersionedRecord> records = new ArrayList<>();
        Set<Acl> added = new HashSet<>();
        boolean allowsRanges =
                MetadataVersion.allowsAclsOfAddressRanges(input.version().level());
        for (Acl acl : acls) {
            Optional<ApiError> refusal =
                    refusalOf(acl).or(() -> checksHosts ? refusalOfHost(acl.host(), allowsRanges) : Optional.empty());
            outcomes.add(refusal);
            if (refusal.isEmpty() && !input.image().security().acls().contains(acl) && added.add(acl)) {
                records.add(new VersionedRecord(acl.toRecord(Ids.random(input.random())), 0));
            }
        }
        return Decision.ifRoom(records, outcomes, false, input);
    }

    /** The error of an ACL that is not valid. The host is not checked, since a plug-in may have its own forms of hosts. */
    public static Optional<ApiError> refusalOf(Acl acl) {
        if (!ResourceKind.isKnown(acl.resourceType())) {
            return invalid("An ACL needs one resource type, not " + acl.resourceType());
        }
        if (!Acl.isPatternType(acl.patternType())) {
            return invalid("The pattern type of an ACL is LITERAL or PREFIXED, not " + acl.patternType());
        }
        if (!Operation.isKnown(acl.operation())) {
            return invalid("An ACL needs one operation, or ALL, not " + acl.operation());
        }
        if (acl.permissionType() != Acl.ALLOW && acl.permissionType() != Acl.DENY) {
            return invalid("The permission type of an ACL is ALLOW or DENY, not " + acl.permissionType());
        }
        if (acl.resourceName().isEmpty()) {
            return invalid("The resource name of an ACL must not be empty");
        }
        if (acl.resourceType() == ResourceKind.CLUSTER.code()
                && !acl.resourceName().equals(ResourceKind.CLUSTER_NAME)) {
            return invalid("The only valid name for the CLUSTER resource is " + ResourceKind.CLUSTER_NAME);
        }
        return acl.principal().indexOf(':') < 0
                ? invalid("The principal " + acl.principal() + " lacks its type, as in User:" + acl.principal())
                : Optional.empty();
    }

    /** The error of a host that a new ACL must not have. */
    public static Optional<ApiError> refusalOfHost(String host, boolean allowsRanges) {
        if (host.contains("/") && !allowsRanges) {
            return Optional.of(
                    new ApiError(
                            ErrorCode.UNSUPPORTED_VERSION,
                            "An ACL for the address range " + host
                                    + " needs metadata.version 4.4-IV1. Raise it by 'ottla kafka-features upgrade --release-version 4.4'"));
        }
        return Hosts.isValid(host)
                ? Optional.empty()
                : invalid("The host of an ACL is *, an IP address, or a range such as 10.0.0.0/8, not '" + host + "'");
    }

    private static Optional<ApiError> invalid(String message) {
        return Optional.of(new ApiError(ErrorCode.INVALID_REQUEST, message));
    }
}

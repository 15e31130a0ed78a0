package io.ottla.controller.access;

import java.util.Set;

/**
 * The settings that decide, together with the ACLs, what a client may do.
 *
 * @param superUsers the principals that may do everything, such as {@code User:admin} or {@code Group:admins}
 * @param allowWithoutAcl {@code allow.everyone.if.no.acl.found}: everybody may do everything with a resource that no
 *     ACL matches
 */
public record AccessPolicy(Set<String> superUsers, boolean allowWithoutAcl) {
    /** Lets only the ACLs decide. */
    public static final AccessPolicy ACLS_ALONE = new AccessPolicy(Set.of(), false);

    public AccessPolicy {
        superUsers = Set.copyOf(superUsers);
    }

    public boolean isSuperUser(Asker asker) {
        return superUsers.contains(asker.principal())
                || (!asker.groups().isEmpty() && superUsers.stream().anyMatch(asker.groups()::include));
    }

    public Ruling ruling(AclBook acls, Asker asker, Operation operation, ResourceKind kind, String name) {
        if (isSuperUser(asker)) {
            return Ruling.SUPER_USER;
        }
        Ruling ruling = acls.ruling(asker, operation, kind, name);
        return ruling == Ruling.NO_ACL && allowWithoutAcl ? Ruling.ALLOWED_WITHOUT_ACL : ruling;
    }

    /** Tells if the client may do {@code operation} with at least one resource of a kind, existing or not. */
    public boolean mayWithAny(AclBook acls, Asker asker, Operation operation, ResourceKind kind) {
        // The name is arbitrary. It stands for all resources that no ACL names.
        return ruling(acls, asker, operation, kind, "hardcode").isAllowed() || acls.mayWithAny(asker, operation, kind);
    }
}

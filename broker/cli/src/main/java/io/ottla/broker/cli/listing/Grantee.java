package io.ottla.broker.cli.listing;

import io.ottla.broker.provision.plan.Declared;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.UserGroups;

/**
 * The user, or the group of users, whose ACLs a command shows or changes.
 *
 * @param principal as in an ACL, such as {@code User:alice} or {@code Group:payments}
 */
public record Grantee(String principal) {
    private static final String USER = Declared.User.PRINCIPAL_TYPE;

    public static Grantee user(String name) {
        return new Grantee(USER + name);
    }

    public static Grantee group(String name) {
        return new Grantee(UserGroups.PREFIX + name);
    }

    public boolean isGroup() {
        return principal.startsWith(UserGroups.PREFIX);
    }

    /** The name in messages, such as {@code alice} or {@code Group:payments}. */
    public String name() {
        return isGroup() ? principal : principal.substring(USER.length());
    }

    public boolean owns(Acl acl) {
        return acl.principal().equals(principal);
    }

    /** True for the grantee's own ACLs, and for the ACLs of all users. */
    public boolean isSubjectTo(Acl acl) {
        return owns(acl) || acl.principal().equals(USER + Acl.WILDCARD);
    }
}

package io.ottla.controller.access;

/**
 * Selects ACLs. A field with null or {@link #ANY} matches all ACLs.
 *
 * @param patternType {@link #MATCH} selects all ACLs that apply to {@code resourceName}, also by a prefix or wildcard
 */
public record AclFilter(
        byte resourceType,
        String resourceName,
        byte patternType,
        String principal,
        String host,
        byte operation,
        byte permissionType) {
    public static final byte ANY = 1;
    public static final byte MATCH = 2;

    /** False if a field has a code without a meaning. Such a filter matches nothing. */
    public boolean isKnown() {
        return (resourceType == ANY || ResourceKind.isKnown(resourceType))
                && (patternType == ANY || patternType == MATCH || Acl.isPatternType(patternType))
                && (operation == ANY || Operation.isKnown(operation))
                && (permissionType == ANY || permissionType == Acl.ALLOW || permissionType == Acl.DENY);
    }

    public boolean matches(Acl acl) {
        return matches(resourceType, acl.resourceType())
                && matchesName(acl)
                && (principal == null || principal.equals(acl.principal()))
                && (host == null || Hosts.canonical(host).equals(Hosts.canonical(acl.host())))
                && matches(operation, acl.operation())
                && matches(permissionType, acl.permissionType());
    }

    private static boolean matches(byte wanted, byte actual) {
        return wanted == ANY || wanted == actual;
    }

    private boolean matchesName(Acl acl) {
        if (patternType != MATCH) {
            return matches(patternType, acl.patternType())
                    && (resourceName == null || resourceName.equals(acl.resourceName()));
        }
        return resourceName == null
                || (acl.isPrefixed()
                        ? resourceName.startsWith(acl.resourceName())
                        : resourceName.equals(acl.resourceName())
                                || acl.resourceName().equals(Acl.WILDCARD));
    }
}

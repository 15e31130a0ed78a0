package io.ottla.controller.access;

import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.AccessControlEntryRecord;

/**
 * An access control entry. Types, patterns, operations and permissions have the protocol's numbers.
 *
 * @param principal such as {@code User:alice}; {@code User:*} is every client
 * @param host an address, a range such as {@code 10.0.0.0/8}, or {@code *} for all
 */
public record Acl(
        byte resourceType,
        String resourceName,
        byte patternType,
        String principal,
        String host,
        byte operation,
        byte permissionType) {
    /** The pattern type that matches only the exact resource name. The name {@code *} matches all resources. */
    public static final byte LITERAL = 3;

    /** The pattern type that matches all resources whose names begin with the ACL's resource name. */
    public static final byte PREFIXED = 4;

    public static final byte DENY = 2;
    public static final byte ALLOW = 3;

    /** As a resource name, matches all resources. As a host, matches all clients. */
    public static final String WILDCARD = "*";

    public static Acl of(AccessControlEntryRecord record) {
        return new Acl(
                record.resourceType(),
                record.resourceName(),
                record.patternType(),
                record.principal(),
                record.host(),
                record.operation(),
                record.permissionType());
    }

    public AccessControlEntryRecord toRecord(Uuid id) {
        return new AccessControlEntryRecord()
                .id(id)
                .resourceType(resourceType)
                .resourceName(resourceName)
                .patternType(patternType)
                .principal(principal)
                .host(host)
                .operation(operation)
                .permissionType(permissionType);
    }

    /** The same ACL, with an IPv6 address in the one spelling that filters and clients are compared by. */
    public Acl withCanonicalHost() {
        return new Acl(
                resourceType, resourceName, patternType, principal, Hosts.canonical(host), operation, permissionType);
    }

    boolean isPrefixed() {
        return patternType == PREFIXED;
    }

    /** Tells if an ACL can have this pattern type. */
    public static boolean isPatternType(byte code) {
        return code == LITERAL || code == PREFIXED;
    }
}

package io.ottla.broker.api.security;

import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.MalformedMessage;

/**
 * Helps the APIs for access control lists (ACLs). Has the error of a broker without an authorizer, and checks values
 * that every ACL has.
 */
final class AccessRules {
    /** The answer to each request about ACLs on a broker without an authorizer. */
    static final ErrorCode NONE_IN_FORCE = ErrorCode.SECURITY_DISABLED;

    static final String NONE_IN_FORCE_MESSAGE =
            "This broker has no authorizer, so there are no ACLs, and every client may do everything";

    private static final byte UNKNOWN = 0;

    private AccessRules() {}

    /**
     * Refuses a request if one of these values of an ACL is 0, for "unknown". The connection is then closed, as in
     * Kafka.
     */
    static void checkKnown(byte resourceType, byte patternType, byte operation, byte permissionType) {
        if (resourceType == UNKNOWN || patternType == UNKNOWN || operation == UNKNOWN || permissionType == UNKNOWN) {
            throw new MalformedMessage(
                    "an ACL has resource type " + resourceType + ", pattern type " + patternType + ", operation "
                            + operation + " and permission type " + permissionType + ", none of which may be 0");
        }
    }
}

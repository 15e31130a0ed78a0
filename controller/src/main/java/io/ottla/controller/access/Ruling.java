package io.ottla.controller.access;

/** The answer to the question if a client may do something, with its reason. */
public enum Ruling {
    SUPER_USER(true, "the client is a super user"),
    ACL_ALLOWS(true, "an ACL allows it"),
    ACL_DENIES(false, "an ACL denies it"),
    NO_ACL_ALLOWS(false, "no ACL allows it"),
    /** The resource has no ACL for any client or operation. {@link AccessPolicy} may still allow the access. */
    NO_ACL(false, "the resource has no ACL"),
    /** The node has started, and does not know the newest ACLs yet. */
    NOT_LOADED(false, "this node serves only super.users until it has read the ACLs from an active controller"),
    ALLOWED_WITHOUT_ACL(true, "the resource has no ACL, and allow.everyone.if.no.acl.found is set");

    private final boolean isAllowed;
    private final String reason;

    Ruling(boolean isAllowed, String reason) {
        this.isAllowed = isAllowed;
        this.reason = reason;
    }

    public boolean isAllowed() {
        return isAllowed;
    }

    /** The reason for log lines. */
    public String reason() {
        return reason;
    }
}

package io.ottla.broker.net.session;

import io.ottla.controller.access.UserGroups;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The identity of a client, as access rules name it.
 *
 * @param byToken whether the client has logged in with a delegation token of this user (KIP-48)
 * @param origin the principal builder that has made this principal, if any. It does not count for {@link #equals}
 * @param groups the groups in the client's OAuth token. They do not count for {@link #equals} either, since a user owns
 *     the same quotas and delegation tokens whatever its groups
 */
public record Principal(String type, String name, boolean byToken, Optional<Origin> origin, UserGroups groups) {
    /** The identity of clients with neither a login nor a certificate. */
    public static final Principal ANONYMOUS = new Principal("User", "ANONYMOUS");

    private static final String USER = "User";

    /** The encoding that a principal builder has for Envelope requests. The methods wait for the builder. */
    public interface Origin {
        /** Encodes the principal that has this origin. */
        ByteBuffer write();

        /** Decodes another principal; empty if the builder cannot. */
        Optional<Principal> read(ByteBuffer bytes);
    }

    public Principal(String type, String name, boolean byToken, Optional<Origin> origin) {
        this(type, name, byToken, origin, UserGroups.NONE);
    }

    public Principal(String type, String name, boolean byToken) {
        this(type, name, byToken, Optional.empty());
    }

    public Principal(String type, String name) {
        this(type, name, false);
    }

    /** Reads the form {@code User:alice}. Without a colon, the text is the name of a user. */
    public static Principal parse(String text) {
        int colon = text.indexOf(':');
        return colon < 0
                ? new Principal(USER, text)
                : new Principal(text.substring(0, colon), text.substring(colon + 1));
    }

    /** The same client, as a member of these groups. */
    public Principal in(UserGroups others) {
        return new Principal(type, name, byToken, origin, others);
    }

    /** True if both the name and the groups are the same. */
    public boolean hasSameRightsAs(Principal other) {
        return equals(other) && groups.equals(other.groups);
    }

    public boolean isUser() {
        return type.equals(USER);
    }

    /** The name under which traffic is counted: {@code alice} for {@code User:alice}. Other types keep their type. */
    public String accountName() {
        return isUser() ? name : toString();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Principal that
                && type.equals(that.type)
                && name.equals(that.name)
                && byToken == that.byToken;
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }

    @Override
    public String toString() {
        return type + ":" + name;
    }
}

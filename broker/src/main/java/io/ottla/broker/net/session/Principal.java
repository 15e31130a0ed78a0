package io.ottla.broker.net.session;

/**
 * The identity of a client, as access rules name it.
 *
 * @param byToken whether the client has logged in with a delegation token of this user (KIP-48)
 */
public record Principal(String type, String name, boolean byToken) {
    /** The identity of clients with neither a login nor a certificate. */
    public static final Principal ANONYMOUS = new Principal("User", "ANONYMOUS");

    private static final String USER = "User";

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

    public boolean isUser() {
        return type.equals(USER);
    }

    @Override
    public String toString() {
        return type + ":" + name;
    }
}

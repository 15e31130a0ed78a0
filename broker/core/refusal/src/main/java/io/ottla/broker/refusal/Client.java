package io.ottla.broker.refusal;

import io.ottla.broker.text.LogText;

/**
 * A client, as far as the broker knew the client when it refused it. A text is empty if it is unknown.
 *
 * @param user the principal, such as {@code User:alice}; empty before a login that the listener demands
 * @param address the IP address
 * @param port the port of the client's latest connection
 * @param protocol the security protocol of the listener, such as {@code SASL_SSL}
 * @param software the library and its version, such as {@code librdkafka 2.6.1}
 */
public record Client(
        String user, String address, int port, String listener, String protocol, String clientId, String software) {
    public static final Client UNKNOWN = new Client("", "", 0, "", "", "", "");

    private static final String ANONYMOUS = "User:ANONYMOUS";

    public Client {
        user = LogText.printable(user);
        clientId = LogText.printable(clientId);
        software = LogText.printable(software);
    }

    public boolean hasLoggedIn() {
        return !user.isEmpty() && !user.equals(ANONYMOUS);
    }

    /** The user, or the address of a client without a login. A client cannot invent new origins, unlike client ids. */
    String origin() {
        return hasLoggedIn() ? user : address;
    }

    /** True if {@code viewer} is the same user. Clients without a login must also have the same address. */
    public boolean belongsTo(Client viewer) {
        return !user.isEmpty() && user.equals(viewer.user) && origin().equals(viewer.origin());
    }

    /** True if both are the same program, on any of its connections. */
    public boolean isSameAs(Client other) {
        return clientId.equals(other.clientId) && address.equals(other.address) && user.equals(other.user);
    }

    /** For example, {@code client "billing-1" of User:alice at 10.0.0.7}. */
    public String describe() {
        return (clientId.isEmpty() ? "a client" : "client " + quoted(clientId))
                + (hasLoggedIn() ? " of " + user : "")
                + (address.isEmpty() ? "" : " at " + address);
    }

    /** Escapes quotes, by which a name could end early and go on with another user or address. */
    static String quoted(String name) {
        return '"' + name.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}

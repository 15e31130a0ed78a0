package io.ottla.storage.budget;

/**
 * The client that is charged for a request, wherever clients get shares. All clients of one user are one sender.
 * Clients without a login are told apart by address and client id.
 *
 * <p>A client can take a new client id for each request, and Java's clients do so by default, as in {@code
 * adminclient-17}. So shares are divided among origins first, and then among the client ids of one origin.
 *
 * @param origin the user, as in {@code User:alice}, or else the client's address
 * @param clientId empty for a user
 */
public record Sender(String origin, String clientId) {
    /** A client id can have 32 KB. Its beginning is enough to tell clients apart. */
    private static final int CLIENT_ID_LENGTH_MAX = 200;

    public static Sender ofUser(String principal) {
        return new Sender(principal, "");
    }

    public static Sender withoutLogin(String address, String clientId) {
        return new Sender(address, clientId.substring(0, Math.min(clientId.length(), CLIENT_ID_LENGTH_MAX)));
    }

    /** The form for messages: {@code User:alice}, or {@code client billing at 10.0.0.7}. */
    @Override
    public String toString() {
        return clientId.isEmpty() ? origin : "client " + clientId.replaceAll("\\p{Cc}", "?") + " at " + origin;
    }
}

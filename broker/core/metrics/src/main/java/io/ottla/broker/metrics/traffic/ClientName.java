package io.ottla.broker.metrics.traffic;

import io.ottla.broker.text.LogText;

/**
 * A client, as quotas know it. A client chooses its id freely. So a long id is truncated, and its control characters
 * are replaced.
 */
public record ClientName(String clientId, String user) implements Comparable<ClientName> {
    private static final int ID_LETTERS_MAX = 200;

    /** The name decides who may see the traffic. So it stays whole even if it is the subject of a certificate. */
    private static final int USER_LETTERS_MAX = 2_000;

    public ClientName {
        clientId = LogText.printable(truncated(clientId, ID_LETTERS_MAX));
        user = truncatedUser(user);
    }

    public static String truncatedUser(String user) {
        return truncated(user, USER_LETTERS_MAX);
    }

    private static String truncated(String name, int lettersMax) {
        return name.codePointCount(0, name.length()) <= lettersMax
                ? name
                : name.substring(0, name.offsetByCodePoints(0, lettersMax)) + "...";
    }

    /** With an order, a hash map stays fast even if a client invents ids with equal hash codes. */
    @Override
    public int compareTo(ClientName other) {
        int byUser = user.compareTo(other.user);
        return byUser != 0 ? byUser : clientId.compareTo(other.clientId);
    }
}

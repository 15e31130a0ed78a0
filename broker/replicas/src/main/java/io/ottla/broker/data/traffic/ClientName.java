package io.ottla.broker.data.traffic;

/** A client, as quotas know it. Long names are cut, since a client chooses its id freely. */
public record ClientName(String clientId, String user) {
    private static final int LETTERS_MAX = 200;

    public ClientName {
        clientId = cut(clientId);
        user = cut(user);
    }

    private static String cut(String name) {
        return name.codePointCount(0, name.length()) <= LETTERS_MAX
                ? name
                : name.substring(0, name.offsetByCodePoints(0, LETTERS_MAX)) + "...";
    }
}

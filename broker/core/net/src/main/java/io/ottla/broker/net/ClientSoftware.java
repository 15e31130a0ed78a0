package io.ottla.broker.net;

/** The library that a client has named in the ApiVersions request of its connection (KIP-511). */
public record ClientSoftware(String name, String version) {
    /** Longer texts are cut, since each connection keeps them. */
    private static final int CHARS_MAX = 100;

    static final ClientSoftware UNKNOWN = new ClientSoftware("unknown", "unknown");

    public ClientSoftware {
        name = cut(name);
        version = cut(version);
    }

    private static String cut(String text) {
        return text.substring(0, Math.min(text.length(), CHARS_MAX));
    }
}

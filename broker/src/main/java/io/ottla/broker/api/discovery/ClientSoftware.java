package io.ottla.broker.api.discovery;

import io.ottla.broker.net.ConnectionInfo;
import io.ottla.wire.message.ApiVersionsRequest;

/** The library that a client has named in the first ApiVersions request of its connection (KIP-511). */
public record ClientSoftware(String name, String version) {
    /** Longer texts are cut, since each connection keeps them. */
    private static final int CHARS_MAX = 100;

    private static final String UNKNOWN = "unknown";

    /** Called on the thread that handles the connection's request. */
    public static ClientSoftware of(ConnectionInfo connection) {
        return connection.attachments().get(ClientSoftware.class, () -> new ClientSoftware(UNKNOWN, UNKNOWN));
    }

    static void keep(ConnectionInfo connection, ApiVersionsRequest request) {
        var named = new ClientSoftware(cut(request.clientSoftwareName()), cut(request.clientSoftwareVersion()));
        connection.attachments().get(ClientSoftware.class, () -> named);
    }

    private static String cut(String text) {
        return text.substring(0, Math.min(text.length(), CHARS_MAX));
    }
}

package io.ottla.broker.net;

import io.ottla.broker.metrics.RequestErrors;
import io.ottla.wire.header.RequestHeader;
import io.ottla.wire.io.MalformedMessage;
import io.ottla.wire.io.WireReader;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Tells other brokers and Ottla's commands from applications, by the client id. It is in the very first request, before
 * any login. It proves nothing, and so gives no right but a place in the reserve of {@link Admission}.
 */
public final class OwnCallers {
    /** Ottla's brokers use no suffix. Kafka's have one for replication, and one for the markers of transactions. */
    private static final Pattern BROKER = Pattern.compile("broker-\\d+(-fetcher-\\d+|-txn-marker-sender)?");

    /** Later versions of the header only add fields after the client id. */
    private static final int HEADER_VERSION = 1;

    private OwnCallers() {}

    static boolean sent(ByteBuffer request) {
        return include(clientIdIn(request));
    }

    /** Returns an empty text if the request has no client id, or cannot be read. */
    static String clientIdIn(ByteBuffer request) {
        try {
            return Objects.requireNonNullElse(
                    RequestHeader.read(new WireReader(request), HEADER_VERSION).clientId(), "");
        } catch (MalformedMessage e) {
            return "";
        }
    }

    /** @param clientId may be null */
    public static boolean include(String clientId) {
        return clientId != null
                && (RequestErrors.isOfConsoleOrCommand(clientId)
                        || BROKER.matcher(clientId).matches());
    }
}

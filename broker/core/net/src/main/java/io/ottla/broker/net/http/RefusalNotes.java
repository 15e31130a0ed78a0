package io.ottla.broker.net.http;

import io.ottla.broker.refusal.Cause;
import io.ottla.broker.refusal.Client;
import io.ottla.broker.refusal.Refusal;
import io.ottla.broker.refusal.Refusals;
import java.net.InetSocketAddress;
import java.util.Set;

/**
 * Enters the refusals of an HTTP port into the node's record, which {@code ottla status} reads. These are the refusals of
 * the port itself, such as a malformed request, and the responses that only a change of settings can end. Any thread may
 * use it.
 */
public record RefusalNotes(Refusals record, Port port) {
    /** The ports whose refusals an operator needs to hear of. */
    public enum Port {
        REGISTRY("schema registry", Cause.REGISTRY_REFUSED, Set.of(401, 403, 413, 415, 421)),

        REST("REST proxy", Cause.REST_REFUSED, Set.of(401, 403, 413, 415)),
        /** The console's pages show missing rights and wrong passwords to their user. */
        CONSOLE("console", Cause.CONSOLE_REFUSED, Set.of(421)),

        METRICS("metrics", Cause.METRICS_REFUSED, Set.of());

        private final String listener;
        private final Cause cause;

        @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
        private final Set<Integer> statuses;

        Port(String listener, Cause cause, Set<Integer> statuses) {
            this.listener = listener;
            this.cause = cause;
            this.statuses = statuses;
        }
    }

    /** True for a handler's response that is a refusal. A browser always asks without a login first. */
    boolean includes(int status, String userAgent) {
        return port.statuses.contains(status) && !(status == 401 && userAgent.startsWith("Mozilla/"));
    }

    /** @param user empty before a login, like {@code userAgent} for a request without that header */
    void add(InetSocketAddress remote, String user, String userAgent, String detail) {
        String address = remote.getAddress().getHostAddress();
        record.add(
                new Client(user, address, remote.getPort(), port.listener, "", "", userAgent),
                new Refusal(port.cause, detail));
    }

    /** A browser breaks off a handshake before each connection to a certificate that its user has accepted by hand. */
    void addFailedHandshake(InetSocketAddress remote, String reason) {
        if (port != Port.CONSOLE) {
            add(remote, "", "", "the TLS handshake has failed: " + reason);
        }
    }
}

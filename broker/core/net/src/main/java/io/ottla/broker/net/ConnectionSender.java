package io.ottla.broker.net;

import io.ottla.broker.net.session.Principal;
import io.ottla.storage.budget.Sender;

/**
 * The sender of a connection's latest request. It changes only with a login or a new client id, so most requests reuse
 * it. Any thread may ask.
 */
final class ConnectionSender {
    private final ConnectionInfo info;
    private volatile Known known;

    private record Known(Principal principal, String clientId, Sender sender) {}

    ConnectionSender(ConnectionInfo info) {
        this.info = info;
    }

    @SuppressWarnings("ReferenceEquality") // The equal principal of an earlier login would keep its groups.
    Sender of(Principal principal, String clientId) {
        Known last = known;
        if (last == null || last.principal() != principal || !last.clientId().equals(clientId)) {
            last = new Known(principal, clientId, info.senderOf(principal, clientId));
            known = last;
        }
        return last.sender();
    }

    /** The likely sender of a request whose header has not been read yet. */
    Sender expected(Principal principal) {
        return of(principal, latestClientId());
    }

    /** Empty before the first request. */
    String latestClientId() {
        Known last = known;
        return last == null ? "" : last.clientId();
    }
}

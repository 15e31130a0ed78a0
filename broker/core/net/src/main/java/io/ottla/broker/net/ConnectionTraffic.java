package io.ottla.broker.net;

import io.ottla.broker.metrics.traffic.ClientName;
import io.ottla.broker.metrics.traffic.HeavySources;
import io.ottla.broker.metrics.traffic.TrafficTally;
import io.ottla.broker.net.session.Principal;
import io.ottla.broker.net.session.Session;
import java.util.concurrent.TimeUnit;

/**
 * Counts the requests of one connection in the tally of its I/O loop, which owns this object. Most requests come from the
 * same client as the request before, and need no look-up.
 */
final class ConnectionTraffic {
    private final boolean needsLogin;

    // The client of the last counted request, and its count in the tally of the loop.
    private Principal principal;
    private String clientId;
    private IoLoop loop;
    private HeavySources.Count count;

    private long pausedUntilNs = System.nanoTime();

    /** @param needsLogin true if the listener demands a login */
    ConnectionTraffic(boolean needsLogin) {
        this.needsLogin = needsLogin;
    }

    /** Counts an answered request. The requests of a login are left out, since they have no user yet. */
    @SuppressWarnings("ReferenceEquality") // Each login makes a new session, even for a user with the name ANONYMOUS.
    void add(IoLoop present, Exchange exchange, int sentBytes) {
        Session session = exchange.session();
        if (exchange.frameBytes() == 0 || (needsLogin && session == Session.ANONYMOUS)) {
            return;
        }
        // After a move, the count belongs to another thread. So the loop is compared first.
        if (present != loop
                || count.isForgotten()
                || session.principal() != principal
                || !exchange.clientId().equals(clientId)) {
            loop = present;
            principal = session.principal();
            clientId = exchange.clientId();
            count = present.traffic().countOf(new ClientName(clientId, principal.accountName()));
        }
        TrafficTally.addRequest(count, exchange.frameBytes(), sentBytes);
    }

    /**
     * Counts the pause that follows the request just added. The pauses of several requests in flight overlap, so only
     * the time by which the pause grows is counted.
     */
    void addPause(int throttleTimeMs, long nowNs) {
        long leftMs = Math.max(0, TimeUnit.NANOSECONDS.toMillis(pausedUntilNs - nowNs));
        if (count != null && throttleTimeMs > leftMs) {
            TrafficTally.addThrottling(count, (double) (throttleTimeMs - leftMs));
            pausedUntilNs = nowNs + TimeUnit.MILLISECONDS.toNanos(throttleTimeMs);
        }
    }
}

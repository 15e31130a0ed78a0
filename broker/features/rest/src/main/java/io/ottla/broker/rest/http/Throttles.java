package io.ottla.broker.rest.http;

import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.quota.ClientQuotas;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Holds back the users who are over a quota. A listener does that by not reading from a connection, but an HTTP client
 * would just open another one. Any thread may use it.
 */
public final class Throttles {
    private static final long SWEEP_INTERVAL_MS = 10_000;

    private final ClientQuotas quotas;
    private final LongSupplier steadyMs;

    /** By the name of the user, as quotas are. */
    private final Map<String, Long> endsMs = new ConcurrentHashMap<>();

    private volatile long sweptMs;

    public Throttles(ClientQuotas quotas, LongSupplier steadyMs) {
        this.quotas = quotas;
        this.steadyMs = steadyMs;
        this.sweptMs = steadyMs.getAsLong();
    }

    /** The time until the user may send again; 0 if it may now. */
    long remainingMs(RequestContext user) {
        Long endMs = endsMs.get(user.principal().name());
        return endMs == null ? 0 : Math.max(0, endMs - steadyMs.getAsLong());
    }

    void throttle(RequestContext user, int timeMs) {
        if (timeMs <= 0) {
            return;
        }
        long nowMs = steadyMs.getAsLong();
        if (nowMs - sweptMs >= SWEEP_INTERVAL_MS) {
            sweptMs = nowMs;
            endsMs.values().removeIf(endMs -> endMs <= nowMs);
        }
        endsMs.merge(user.principal().name(), nowMs + timeMs, Math::max);
    }

    /** Charges the time for reading a request to the quota {@code request_percentage}. */
    void chargeTime(RequestContext user, long durationNs) {
        if (quotas.isSet()) {
            quotas.spent(user, durationNs);
            quotas.throttled(user, timeMs -> throttle(user, timeMs));
        }
    }
}

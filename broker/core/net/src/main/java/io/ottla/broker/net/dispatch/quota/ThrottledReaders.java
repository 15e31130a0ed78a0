package io.ottla.broker.net.dispatch.quota;

import io.ottla.broker.net.dispatch.RequestContext;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * Remembers the consumers that a quota has lately held back, so that {@code ottla status} can name the cause of a lag.
 * It keeps only a hash of each, which tells nothing to a user who cannot see the group's members. Thread-safe.
 */
public final class ThrottledReaders {
    private static final int READERS_MAX = 1_000;

    /** A consumer may work through one burst for this long before it fetches again. */
    private static final long MEMORY_MS = 60_000;

    private final ConcurrentMap<Long, Long> untilMs = new ConcurrentHashMap<>();

    /** @param host as a coordinator names it, such as {@code /10.0.0.7} */
    public static long keyOf(String clientId, String host) {
        return ((long) clientId.hashCode() << Integer.SIZE) ^ host.hashCode();
    }

    /** Does nothing unless {@code throttleTimeMs} is positive. */
    public void note(RequestContext client, int throttleTimeMs) {
        if (throttleTimeMs <= 0) {
            return;
        }
        long key = keyOf(client.clientId(), client.memberHost());
        if (untilMs.containsKey(key) || untilMs.size() < READERS_MAX || forget(client.receivedAtMs())) {
            untilMs.put(key, client.receivedAtMs() + throttleTimeMs + MEMORY_MS);
        }
    }

    public List<Long> keys(long nowMs) {
        forget(nowMs);
        return untilMs.keySet().stream().sorted().toList();
    }

    private boolean forget(long nowMs) {
        return untilMs.values().removeIf(ms -> ms < nowMs);
    }
}

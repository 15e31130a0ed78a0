package io.ottla.broker.net.http;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connections of one port, and the memory that they hold. At a limit, it evicts the connection that has waited
 * longest for its client. Refusing the newcomer would let stalled clients lock all others out. Owned by the port's loop.
 */
final class Occupancy {
    private static final Logger LOG = LoggerFactory.getLogger(Occupancy.class);
    private static final int CHECKS_BETWEEN_WARNINGS = 60;

    private final HttpLimits limits;

    /** All connections, each with its bytes of the port's memory. */
    private final Map<Occupant, Long> held = new HashMap<>();

    /** The connections that wait for their clients, each with the check of its last progress. The earliest is first. */
    private final SequencedMap<Occupant, Long> waiting = new LinkedHashMap<>();

    private long heldBytes;
    private long checks;
    private long nextWarningCheck;

    /** A connection. Its {@code toString} names the client and the port. */
    interface Occupant {
        /** Closes the connection if its client is late. */
        void checkDeadline();

        /** True from the complete head of a request to the end of its response. */
        boolean isBeingServed();

        /** Closes the connection at once. */
        void evict(HttpRefusal why);
    }

    Occupancy(HttpLimits limits) {
        this.limits = limits;
    }

    HttpLimits limits() {
        return limits;
    }

    /** The present time, in checks. */
    long checks() {
        return checks;
    }

    void check() {
        checks++;
        List.copyOf(waiting.keySet()).forEach(Occupant::checkDeadline);
    }

    void add(Occupant newcomer) {
        held.put(newcomer, 0L);
        waitsFromNow(newcomer);
        if (held.size() > limits.connectionsMax()) {
            evict(waiting.firstEntry().getKey(), limits.noConnection());
        }
    }

    void remove(Occupant closed) {
        Long bytes = held.remove(closed);
        heldBytes -= bytes == null ? 0 : bytes;
        waiting.remove(closed);
    }

    /** Notes that a connection begins to wait for its client, or that the client has made progress. */
    void waitsFromNow(Occupant connection) {
        if (held.containsKey(connection)) {
            waiting.putLast(connection, checks);
        }
    }

    /** Notes that a connection waits for its handler. That is not the client's fault, so it is not evicted. */
    void isHandled(Occupant connection) {
        waiting.remove(connection);
    }

    boolean canHandleMore(boolean hasBody) {
        return held.size() - waiting.size() < limits.handledMax(hasBody);
    }

    /**
     * Sets the bytes that a connection holds. They count as at most half of the memory, so that any one response can be
     * sent, and leaves room for others.
     *
     * @return false if connections that make progress hold too much. The connection's count is then unchanged
     */
    boolean hold(Occupant connection, long bytes) {
        Long before = held.get(connection);
        if (before == null) {
            return false;
        }
        long wanted = Math.min(bytes, limits.memoryBytes() / 2);
        if (wanted > before && !connection.isBeingServed()) {
            makeRoomAmongHeads(connection, wanted);
        }
        while (heldBytes - before + wanted > limits.memoryBytes()) {
            Optional<Occupant> stalled = longestStalledHolderBesides(connection);
            if (stalled.isEmpty()) {
                return false;
            }
            evict(stalled.get(), limits.noMemory());
        }
        heldBytes += wanted - before;
        held.put(connection, wanted);
        return true;
    }

    /** Keeps the latest unfinished heads that fit into their share. Anyone can send one, so they give way at once. */
    private void makeRoomAmongHeads(Occupant asking, long wanted) {
        List<Occupant> heads = waiting.reversed().keySet().stream()
                .filter(other -> !other.isBeingServed() && !other.equals(asking) && held.get(other) > 0)
                .toList();
        long bytes = wanted;
        for (Occupant head : heads) {
            bytes += held.get(head);
            if (bytes > limits.headsBytes()) {
                evict(head, limits.noMemoryForHeads());
            }
        }
    }

    private Optional<Occupant> longestStalledHolderBesides(Occupant asking) {
        return waiting.entrySet().stream()
                .takeWhile(since -> checks - since.getValue() >= HttpLimits.STALLED_CHECKS)
                .map(Map.Entry::getKey)
                .filter(other -> !other.equals(asking) && held.get(other) > 0)
                .findFirst();
    }

    private void evict(Occupant stalled, HttpRefusal why) {
        if (checks >= nextWarningCheck) {
            nextWarningCheck = checks + CHECKS_BETWEEN_WARNINGS;
            LOG.warn("Closed {}, and will log no other for a minute: {}", stalled, why.getMessage());
        }
        remove(stalled);
        stalled.evict(why);
    }
}

package io.ottla.broker.net.http;

import io.ottla.storage.budget.Sender;
import io.ottla.wire.io.HeapGarbage;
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
 * longest for its client. Refusing the newcomer would let stalled clients lock all others out. A sender
 * that holds a large part gives way first. Owned by the port's loop.
 */
final class Occupancy {
    private static final Logger LOG = LoggerFactory.getLogger(Occupancy.class);
    private static final int CHECKS_BETWEEN_WARNINGS = 60;
    private static final long GARBAGE_BYTES = 2 << 20;

    private final HttpLimits limits;

    private final Map<Occupant, Seat> seats = new HashMap<>();

    /** The senders that have connections. */
    private final Map<Sender, Share> shares = new HashMap<>();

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

        /** True while the handler waits for the request's body. */
        boolean isReceivingBody();

        /** Closes the connection at once. */
        void evict(HttpRefusal why);
    }

    /** The sums of one sender's connections. */
    private static final class Share {
        private final Sender sender;
        private int connections;
        private int waiting;
        private long bytes;

        Share(Sender sender) {
            this.sender = sender;
        }
    }

    /** @param bytes of the port's memory */
    private record Seat(Share share, long bytes) {}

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

    void add(Occupant newcomer, Sender sender) {
        seat(newcomer, sender, 0);
        waitsFromNow(newcomer);
        if (seats.size() > limits.connectionsMax()) {
            evict(firstToGiveWay(), limits.noConnection());
        }
        if (waiting.size() > limits.waitingOfSender()) {
            // The objects of a stalled connection outlive the young generation.
            HeapGarbage.collectIfGrownBy(GARBAGE_BYTES);
        }
    }

    private void seat(Occupant connection, Sender sender, long bytes) {
        Share share = shares.computeIfAbsent(sender, Share::new);
        share.connections++;
        share.bytes += bytes;
        heldBytes += bytes;
        seats.put(connection, new Seat(share, bytes));
    }

    /** Small differences do not count. Otherwise a flood from many addresses would evict each client with two connections. */
    private Occupant firstToGiveWay() {
        Occupant first = waiting.firstEntry().getKey();
        int most = limits.waitingOfSender();
        for (Occupant other : waiting.keySet()) {
            int ofSender = seats.get(other).share().waiting;
            if (ofSender > most) {
                first = other;
                most = ofSender;
            }
            if (most > waiting.size() / 2) {
                break;
            }
        }
        return first;
    }

    void remove(Occupant closed) {
        isHandled(closed);
        Seat seat = seats.remove(closed);
        if (seat != null) {
            heldBytes -= seat.bytes();
            seat.share().bytes -= seat.bytes();
            if (--seat.share().connections == 0) {
                shares.remove(seat.share().sender);
            }
        }
    }

    /**
     * Gives a connection that waits for its handler to another sender. It stays that sender's until the next call.
     *
     * @return false if the sender has more than its share of the handled requests
     */
    boolean chargeTo(Occupant connection, Sender sender) {
        Seat seat = seats.get(connection);
        if (seat == null) {
            return true;
        }
        remove(connection);
        seat(connection, sender, seat.bytes());
        Share share = shares.get(sender);
        return share.connections - share.waiting <= limits.handledOfSenderMax();
    }

    /** Notes that a connection begins to wait for its client, or that the client has made progress. */
    void waitsFromNow(Occupant connection) {
        Seat seat = seats.get(connection);
        if (seat != null && waiting.putLast(connection, checks) == null) {
            seat.share().waiting++;
        }
    }

    /** Notes that a connection waits for its handler. That is not the client's fault, so it is not evicted. */
    void isHandled(Occupant connection) {
        if (waiting.remove(connection) != null) {
            seats.get(connection).share().waiting--;
        }
    }

    boolean canHandleMore(boolean hasBody) {
        return seats.size() - waiting.size() < limits.handledMax(hasBody);
    }

    /**
     * Sets the bytes that a connection holds. They count as at most half of the memory, so that any one response can be
     * sent, and leaves room for others.
     *
     * @return false if connections that make progress hold too much. The connection's count is then unchanged
     */
    boolean hold(Occupant connection, long bytes) {
        Seat seat = seats.get(connection);
        if (seat == null) {
            return false;
        }
        long before = seat.bytes();
        long wanted = Math.min(bytes, limits.memoryBytes() / 2);
        if (wanted > before && !connection.isBeingServed()) {
            makeRoomAmongHeads(connection, wanted);
        }
        while (!hasRoom(connection, wanted - before)) {
            Optional<Occupant> holder = longestStalledHolderBesides(connection)
                    .or(() -> connection.isBeingServed() && !isBeyondShare(seat.share().bytes - before + wanted)
                            ? holderBeyondShare()
                            : Optional.empty());
            if (holder.isEmpty()) {
                return false;
            }
            evict(holder.get(), limits.noMemory());
        }
        heldBytes += wanted - before;
        seat.share().bytes += wanted - before;
        seats.put(connection, new Seat(seat.share(), wanted));
        return true;
    }

    private boolean hasRoom(Occupant connection, long moreBytes) {
        if (moreBytes > 0 && connection.isReceivingBody() && heldBytes + moreBytes > limits.bodiesBytes()) {
            long ofBodies = waiting.keySet().stream()
                    .filter(Occupant::isReceivingBody)
                    .mapToLong(this::bytesOf)
                    .sum();
            if (ofBodies + moreBytes > limits.bodiesBytes()) {
                return false;
            }
        }
        return heldBytes + moreBytes <= limits.memoryBytes();
    }

    private long bytesOf(Occupant connection) {
        return seats.get(connection).bytes();
    }

    private boolean isBeyondShare(long bytesOfSender) {
        return bytesOfSender > limits.memoryBytes() / 2;
    }

    /** Finds a connection of the sender that has most of the memory, even if it makes progress. */
    private Optional<Occupant> holderBeyondShare() {
        return waiting.keySet().stream()
                .filter(other ->
                        bytesOf(other) > 0 && isBeyondShare(seats.get(other).share().bytes))
                .findFirst();
    }

    /** Keeps the latest unfinished heads that fit into their share. Anyone can send one, so they give way at once. */
    private void makeRoomAmongHeads(Occupant asking, long wanted) {
        List<Occupant> heads = waiting.reversed().keySet().stream()
                .filter(other -> !other.isBeingServed() && !other.equals(asking) && bytesOf(other) > 0)
                .toList();
        long bytes = wanted;
        for (Occupant head : heads) {
            bytes += bytesOf(head);
            if (bytes > limits.headsBytes()) {
                evict(head, limits.noMemoryForHeads());
            }
        }
    }

    private Optional<Occupant> longestStalledHolderBesides(Occupant asking) {
        return waiting.entrySet().stream()
                .takeWhile(since -> checks - since.getValue() >= HttpLimits.STALLED_CHECKS)
                .map(Map.Entry::getKey)
                .filter(other -> !other.equals(asking) && bytesOf(other) > 0)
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

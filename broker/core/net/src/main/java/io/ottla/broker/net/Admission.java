package io.ottla.broker.net;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides which connections are served. Clients get the places that {@code max.connections} allows. When these are
 * taken, the broker still accepts connections, into a reserve: in the kernel's queue, a follower would wait behind the
 * clients. The first request tells who has connected. A node keeps its place in the reserve. A client waits for an
 * ordinary one, and is closed if newer connections need its room.
 *
 * <pre>
 *   ORDINARY ◄──a place is free── SILENT ──first request of a node──► RESERVED
 *       ▲                           │ of a client
 *       └───────a place is free── WAITING          any ──closed or displaced──► GONE
 * </pre>
 *
 * <p>Owned by the I/O loop that accepts connections. Any thread may ask for {@link #served} and {@link #isCrowded}.
 */
final class Admission {
    /** The reserve has a quarter of the ordinary places, and at least this many. No more connections may wait in it. */
    static final int RESERVE_MIN = 64;

    /** The time in which a new connection cannot be displaced, so that it can send its first request. */
    static final long SILENCE_MS = 500;

    private final ConnectionPlaces limits;
    private final Map<String, Integer> ordinaryByListener = new HashMap<>();

    /** The tickets that are {@code SILENT} or {@code WAITING}, the oldest first. */
    private final Set<Ticket> unserved = new LinkedHashSet<>();

    private int ordinary;
    private int reserved;
    private volatile int served;
    private volatile boolean isCrowded;

    /** The users of a listener. */
    enum Users {
        CLIENTS,
        /** The inter-broker listener, where clients have another one. */
        BROKERS,
        BOTH
    }

    record Door(String listenerName, Users users) {}

    private enum State {
        SILENT,
        WAITING,
        ORDINARY,
        RESERVED,
        GONE
    }

    Admission(ConnectionPlaces limits) {
        this.limits = limits;
    }

    /**
     * Counts a connection that was just accepted.
     *
     * @param displace closes it
     */
    Ticket enter(Door door, long nowMs, Runnable displace) {
        Ticket ticket = new Ticket(door, nowMs, displace);
        ticket.become(hasPlace(door) ? State.ORDINARY : State.SILENT);
        return ticket;
    }

    /** Tells if a listener may accept another connection. Displaces the oldest unserved ones if that takes room. */
    boolean makeRoom(Door door, long nowMs) {
        if (hasPlace(door)) {
            return true;
        }
        for (Ticket oldest : List.copyOf(unserved)) {
            if (!hasRoomToWait() && oldest.mayBeDisplaced(nowMs)) {
                oldest.become(State.GONE);
                oldest.displace.run();
            }
        }
        return hasRoomToWait();
    }

    /** Gives free places to the connections that have waited longest. Called when the limits have changed. */
    void serveWaiting() {
        for (Ticket ticket : List.copyOf(unserved)) {
            if (hasPlace(ticket.door)) {
                boolean waits = ticket.state == State.WAITING;
                ticket.become(State.ORDINARY);
                if (waits) {
                    ticket.serve.run();
                }
            }
        }
        publish();
    }

    /** True if a client of this listener would be served. */
    boolean hasPlace(Door door) {
        return ordinary < limits.max() && !isListenerFull(door.listenerName());
    }

    boolean isListenerFull(String listenerName) {
        return ordinaryByListener.getOrDefault(listenerName, 0) >= limits.maxOf(listenerName);
    }

    /** True if connections have taken all places of the broker, or of one of its listeners. */
    boolean isCrowded() {
        return isCrowded;
    }

    /** The number of connections that are served. */
    int served() {
        return served;
    }

    private void publish() {
        served = ordinary + reserved;
        isCrowded =
                ordinary >= limits.max() || ordinaryByListener.keySet().stream().anyMatch(this::isListenerFull);
    }

    private int reserve() {
        return Math.max(RESERVE_MIN, limits.max() / 4);
    }

    private boolean hasRoomToWait() {
        return unserved.size() < RESERVE_MIN && reserved + unserved.size() < reserve();
    }

    /**
     * Replication may take the whole reserve. Half of it is also open to an operator: with Ottla's commands on any
     * listener, and with any tool on the brokers' own one.
     */
    private boolean mayTakeReserve(Door door, boolean isOwn) {
        if (isOwn && door.users() != Users.CLIENTS) {
            return true;
        }
        return (isOwn || door.users() == Users.BROKERS)
                && reserved < reserve() / 2
                && !isListenerFull(door.listenerName());
    }

    /** The place of one connection. */
    final class Ticket {
        private final Door door;
        private final long enteredMs;
        private final Runnable displace;
        private State state = State.GONE;

        /** Null until {@link #claim}. */
        private Runnable serve;

        private Ticket(Door door, long enteredMs, Runnable displace) {
            this.door = door;
            this.enteredMs = enteredMs;
            this.displace = displace;
        }

        boolean isServed() {
            return state == State.ORDINARY || state == State.RESERVED;
        }

        /**
         * Called for the first request of a connection that has entered without a place.
         *
         * @param isOwn see {@link OwnCallers}
         * @param whenServed runs now or later, unless the connection is displaced
         */
        void claim(boolean isOwn, Runnable whenServed) {
            serve = whenServed;
            if (state == State.SILENT) {
                become(mayTakeReserve(door, isOwn) ? State.RESERVED : State.WAITING);
            }
            if (isServed()) {
                serve.run();
            }
        }

        /** Called when the connection has ended. */
        void leave() {
            become(State.GONE);
            serveWaiting();
        }

        private boolean mayBeDisplaced(long nowMs) {
            return state == State.WAITING || nowMs - enteredMs >= SILENCE_MS;
        }

        private void become(State next) {
            count(-1);
            state = next;
            count(1);
            publish();
            if (next == State.SILENT || next == State.WAITING) {
                unserved.add(this);
            } else {
                unserved.remove(this);
            }
        }

        private void count(int change) {
            if (state == State.RESERVED) {
                reserved += change;
            } else if (state == State.ORDINARY) {
                ordinary += change;
                ordinaryByListener.merge(
                        door.listenerName(), change, (was, more) -> was + more == 0 ? null : was + more);
            }
        }
    }
}

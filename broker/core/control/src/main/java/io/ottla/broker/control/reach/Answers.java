package io.ottla.broker.control.reach;

import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerCalls;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Notes what each broker delivers, on each of several connections. One connection can be stuck at a large message while
 * the others get small answers. Any thread may use it.
 */
public final class Answers {
    private final Map<Integer, List<Connection>> connections = new ConcurrentHashMap<>();
    private final Set<Integer> heard = ConcurrentHashMap.newKeySet();
    private final Set<Integer> proven = ConcurrentHashMap.newKeySet();

    /** What a broker has delivered in one round. */
    enum Delivery {
        /** An answer, while no connection has stalled; or the answer to a large probe. */
        ENOUGH,
        /** A connection has waited in vain for the whole round. Answers on others do not make up for that. */
        STALLED,
        NOTHING
    }

    /** Returns the same connections, with their calls and answers noted here. */
    public PeerCalls noting(PeerCalls peers) {
        return new Noting(peers);
    }

    /** Notes the answer to a small probe. */
    void heard(int brokerId) {
        heard.add(brokerId);
    }

    /** Notes the answer to a large probe. The network is sound then, and a connection that waits has a busy broker. */
    void proven(int brokerId) {
        connectionsTo(brokerId).forEach(connection -> connection.hasFailed = false);
        proven.add(brokerId);
    }

    /** Ends a broker's round. Called on one thread. */
    Delivery take(int brokerId) {
        boolean hasAnswered = heard.remove(brokerId);
        boolean hasStalled = false;
        for (Connection connection : connectionsTo(brokerId)) {
            Delivery own = connection.take();
            hasAnswered |= own == Delivery.ENOUGH;
            hasStalled |= own == Delivery.STALLED;
        }
        if (proven.remove(brokerId) || (hasAnswered && !hasStalled)) {
            return Delivery.ENOUGH;
        }
        return hasStalled ? Delivery.STALLED : Delivery.NOTHING;
    }

    private List<Connection> connectionsTo(int brokerId) {
        return connections.computeIfAbsent(brokerId, any -> new CopyOnWriteArrayList<>());
    }

    /** The calls to one broker over one connection. It waits from a call until an answer, also if that call fails. */
    private static final class Connection {
        private final AtomicInteger openCalls = new AtomicInteger();
        private final AtomicBoolean hasAnswered = new AtomicBoolean();
        private volatile boolean hasFailed;
        private boolean wasWaiting;

        void ended(boolean isAnswered) {
            hasFailed = !isAnswered;
            if (isAnswered) {
                hasAnswered.set(true);
            }
            openCalls.decrementAndGet();
        }

        Delivery take() {
            boolean isWaiting = openCalls.get() > 0 || hasFailed;
            boolean hasWaited = wasWaiting && isWaiting;
            wasWaiting = isWaiting;
            if (hasAnswered.getAndSet(false)) {
                return Delivery.ENOUGH;
            }
            return hasWaited ? Delivery.STALLED : Delivery.NOTHING;
        }
    }

    private final class Noting implements PeerCalls {
        private final PeerCalls peers;
        private final Map<Integer, Connection> own = new ConcurrentHashMap<>();

        Noting(PeerCalls peers) {
            this.peers = peers;
        }

        @Override
        public <R> void call(PeerAddress node, PeerCall<R> call, Consumer<Outcome<R>> then) {
            Connection connection = own.computeIfAbsent(node.nodeId(), this::add);
            peers.call(node, call, outcome -> {
                connection.ended(outcome instanceof Outcome.Answered<R>);
                then.accept(outcome);
            });
            // A call that throws is not open.
            connection.openCalls.incrementAndGet();
        }

        private Connection add(int brokerId) {
            Connection connection = new Connection();
            connectionsTo(brokerId).add(connection);
            return connection;
        }

        @Override
        public void lookAgain(PeerAddress node) {
            peers.lookAgain(node);
        }

        @Override
        public void close() {
            peers.close();
        }
    }
}

package io.ottla.broker.control.link;

import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerCalls;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The connections that carry the requests of clients to the active controller. By default, all clients share one. But a
 * connection answers in order, so a request that waits for a plug-in would delay those behind it. After {@link
 * #separate}, a client has a connection to itself while it waits. Owned by the event loop of the connections.
 */
final class ClientLanes {
    private static final int LANES_MAX = 256;

    private final PeerCalls shared;
    private final Supplier<PeerCalls> connections;
    private final List<Lane> lanes = new CopyOnWriteArrayList<>();
    private volatile boolean areSeparate;

    /** @param clients the client of each open call */
    private record Lane(PeerCalls peers, List<Object> clients) {}

    ClientLanes(PeerCalls shared, Supplier<PeerCalls> connections) {
        this.shared = shared;
        this.connections = connections;
    }

    void separate() {
        areSeparate = true;
    }

    /** Returns the way for a client's calls, which keep their order. Any thread may ask. */
    PeerCalls of(Object client) {
        return areSeparate ? new Way(client) : shared;
    }

    /** Called from any thread. */
    void close() {
        lanes.forEach(lane -> lane.peers().close());
    }

    private Lane laneOf(Object client) {
        return lanes.stream()
                .filter(lane -> lane.clients().contains(client))
                .findFirst()
                .orElseGet(this::emptiest);
    }

    private Lane emptiest() {
        if (lanes.size() < LANES_MAX
                && lanes.stream().noneMatch(lane -> lane.clients().isEmpty())) {
            lanes.add(new Lane(connections.get(), new ArrayList<>()));
        }
        return Collections.min(
                lanes, Comparator.comparingInt(lane -> lane.clients().size()));
    }

    private final class Way implements PeerCalls {
        private final Object client;

        Way(Object client) {
            this.client = client;
        }

        @Override
        public <R> void call(PeerAddress node, PeerCall<R> call, Consumer<Outcome<R>> then) {
            Lane lane = laneOf(client);
            lane.clients().add(client);
            lane.peers().call(node, call, outcome -> {
                lane.clients().remove(client);
                then.accept(outcome);
            });
        }

        @Override
        public void lookAgain(PeerAddress node) {
            lanes.forEach(lane -> lane.peers().lookAgain(node));
        }

        @Override
        public void close() {
            // The lanes outlive their clients.
        }
    }
}

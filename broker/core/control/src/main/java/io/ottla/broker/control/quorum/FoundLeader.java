package io.ottla.broker.control.quorum;

import io.ottla.broker.peer.PeerAddress;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The address of the quorum's leader, as another node last reported it. This node's own log may still have an older
 * address, or none. Any thread may use this class.
 */
public final class FoundLeader {
    private final AtomicReference<Optional<Found>> latest = new AtomicReference<>(Optional.empty());

    private record Found(int id, PeerAddress address) {}

    /** Notes where the leader {@code id} can be reached. */
    public void note(int id, String host, int port) {
        latest.set(Optional.of(new Found(id, new PeerAddress(host, port))));
    }

    /** Forgets an address from which no useful answer came. */
    void forget(PeerAddress address) {
        latest.updateAndGet(found -> found.filter(leader -> !leader.address().isAt(address)));
    }

    Optional<PeerAddress> addressOf(int id) {
        return latest.get().filter(leader -> leader.id() == id).map(Found::address);
    }
}

package io.ottla.broker.control.quorum;

import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PortWatches;
import io.ottla.broker.peer.WatchedPort;
import io.ottla.controller.QuorumMember;
import io.ottla.controller.raft.RaftInput;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells this node's controller at once when the process of the quorum's leader has ended. Any thread may use it. */
final class LeaderWatch {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderWatch.class);

    private final PortWatches ports;

    // Used on the event loop of the watches only.
    private Optional<WatchedPort> watch = Optional.empty();
    private PeerAddress watched;

    LeaderWatch(PortWatches ports) {
        this.ports = ports;
    }

    /** Watches {@code leader} in place of the leader before. */
    void follow(PeerAddress leader, QuorumMember member) {
        ports.onLoop(() -> {
            if (!leader.equals(watched)) {
                watch.ifPresent(WatchedPort::close);
                watched = leader;
                watch = Optional.of(ports.open(leader, state -> {
                    if (state == WatchedPort.State.CLOSED) {
                        LOG.info("Controller {} has ended: nothing listens at {} any more", leader.nodeId(), leader);
                        member.take(new RaftInput.Ended(leader.nodeId()));
                    }
                }));
            }
        });
    }

    void close() {
        ports.onLoop(() -> watch.ifPresent(WatchedPort::close));
    }
}

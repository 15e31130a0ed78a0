package io.ottla.controller.driver;

import io.ottla.controller.raft.Envelope;
import io.ottla.controller.raft.RaftMessage;
import java.util.Optional;

/**
 * The last leader that has sent records to this node, and the time of its last message. If that leader has gone silent,
 * so has its broker, and the next active controller need not count the silence from zero. Owned by {@link Quorum}.
 */
final class FormerLeader {
    private int nodeId = Envelope.ANY_NODE;
    private long heardMs;

    /** The time for which a node has sent nothing. */
    record Silence(int nodeId, long lengthMs) {}

    void received(Envelope envelope, long steadyMs) {
        if (envelope.message() instanceof RaftMessage.Records || envelope.peer() == nodeId) {
            nodeId = envelope.peer();
            heardMs = steadyMs;
        }
    }

    /** Returns the silence of the former leader, and forgets that leader: this node has succeeded it. */
    Optional<Silence> take(long steadyMs) {
        int former = nodeId;
        nodeId = Envelope.ANY_NODE;
        return former == Envelope.ANY_NODE ? Optional.empty() : Optional.of(new Silence(former, steadyMs - heardMs));
    }
}

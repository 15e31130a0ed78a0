package io.ottla.broker.control.link;

import io.ottla.broker.peer.PeerAddress;
import io.ottla.controller.QuorumInfo;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * The node that leads the controller quorum, as this node knows it. Immutable.
 *
 * @param address empty if this node itself leads
 */
record ActiveNode(int id, int epoch, Optional<PeerAddress> address) {

    /**
     * Finds the leader. Empty if there is none, or if its address is not known yet.
     *
     * @param ownId this node
     * @param addresses returns the address of a controller by its id
     */
    static Optional<ActiveNode> of(QuorumInfo quorum, int ownId, IntFunction<Optional<PeerAddress>> addresses) {
        if (quorum.leaderId().isEmpty()) {
            return Optional.empty();
        }
        int leader = quorum.leaderId().getAsInt();
        if (leader == ownId) {
            return Optional.of(new ActiveNode(leader, quorum.leaderEpoch(), Optional.empty()));
        }
        return addresses
                .apply(leader)
                .map(address -> new ActiveNode(leader, quorum.leaderEpoch(), Optional.of(address)));
    }
}

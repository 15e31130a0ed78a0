package io.ottla.broker.api.quorum;

import io.ottla.broker.control.quorum.InboundRequests;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.LazyHandler;
import io.ottla.controller.Controller;
import io.ottla.controller.image.ControllerRegistration;
import io.ottla.wire.api.ApiKey;
import java.util.List;
import java.util.Optional;

/** The handlers of the APIs of the controllers' quorum. */
public final class QuorumHandlers {
    private QuorumHandlers() {}

    /** The messages of Raft. Only controllers offer them. */
    public static List<ApiHandler<?, ?>> forMembers(InboundRequests quorum) {
        return List.of(
                new RaftHandler(RaftHandler.Api.VOTE, quorum),
                new RaftHandler(RaftHandler.Api.BEGIN_QUORUM_EPOCH, quorum),
                new RaftHandler(RaftHandler.Api.END_QUORUM_EPOCH, quorum),
                new RaftHandler(RaftHandler.Api.FETCH, quorum),
                new RaftHandler(RaftHandler.Api.FETCH_SNAPSHOT, quorum),
                new UpdateRaftVoterHandler(quorum));
    }

    /** The requests that only read. Every node offers them, also one that no other can join. */
    public static List<ApiHandler<?, ?>> forReaders(Controller controller) {
        return List.of(new DescribeQuorumHandler(
                controller::quorum,
                id -> Optional.ofNullable(
                                controller.image().nodes().controllers().get(id))
                        .flatMap(ControllerRegistration::rack)));
    }

    /** Refuses the requests that add and remove voters, at a node that no other can join. */
    public static List<ApiHandler<?, ?>> forLoneVoter(Controller controller) {
        return LazyHandler.family(
                () -> LoneVoterHandler.both(controller.image().clusterId()),
                ApiKey.ADD_RAFT_VOTER,
                ApiKey.REMOVE_RAFT_VOTER);
    }

    /** The requests that add and remove voters. Brokers and controllers of a cluster offer them. */
    public static List<ApiHandler<?, ?>> forVoters(InboundRequests quorum, String listener) {
        return List.of(new AddRaftVoterHandler(quorum, listener), new RemoveRaftVoterHandler(quorum, listener));
    }
}

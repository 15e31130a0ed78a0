package io.ottla.broker.api.discovery;

import io.ottla.broker.coordinator.CoordinatorTopics;
import io.ottla.broker.coordinator.InternalTopicCreation;
import io.ottla.broker.coordinator.SingleNode;
import io.ottla.broker.coordinator.share.ShareCoordinatorSettings;
import io.ottla.controller.CommandReply;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.image.ClusterImage;
import io.ottla.wire.api.ErrorCode;
import java.util.List;
import java.util.Set;

/**
 * For tests: a handler of FindCoordinator that never finds a coordinator. The coordinators' topics cannot be created.
 */
public final class NoCoordinators {
    private NoCoordinators() {}

    public static FindCoordinatorHandler handler() {
        return new FindCoordinatorHandler(
                () -> ClusterImage.empty("cluster"),
                new NodeAddresses(1, Set.of()),
                new CoordinatorTopics(
                        InternalTopicCreation.ofOffsets(NoCoordinators::refuse, 50, (short) 1, 1 << 20, () -> 1),
                        InternalTopicCreation.ofTransactions(
                                NoCoordinators::refuse, SingleNode.transactions(), () -> 1),
                        InternalTopicCreation.ofShareStates(
                                NoCoordinators::refuse, ShareCoordinatorSettings.of(SingleNode.configs()), () -> 1)));
    }

    private static void refuse(CreateTopics command, CommandReply<List<CreateTopics.Outcome>> reply) {
        reply.refused(new ApiError(ErrorCode.INVALID_REPLICATION_FACTOR, null));
    }
}

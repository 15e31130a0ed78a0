package io.ottla.broker.node;

import io.ottla.broker.api.config.AlterConfigsHandler;
import io.ottla.broker.api.config.ConfigOfThisBroker;
import io.ottla.broker.api.config.IncrementalAlterConfigsHandler;
import io.ottla.broker.api.control.AllocateProducerIdsHandler;
import io.ottla.broker.api.control.AlterPartitionHandler;
import io.ottla.broker.api.control.AssignReplicasToDirsHandler;
import io.ottla.broker.api.control.BrokerHeartbeatHandler;
import io.ottla.broker.api.control.BrokerRegistrationHandler;
import io.ottla.broker.api.control.ControllerRegistrationHandler;
import io.ottla.broker.api.control.EnvelopeHandler;
import io.ottla.broker.api.discovery.ApiVersionsHandler;
import io.ottla.broker.api.discovery.ControllerMembers;
import io.ottla.broker.api.discovery.DescribeClusterHandler;
import io.ottla.broker.api.quorum.AddRaftVoterHandler;
import io.ottla.broker.api.quorum.RaftHandler;
import io.ottla.broker.api.quorum.RemoveRaftVoterHandler;
import io.ottla.broker.api.quorum.UpdateRaftVoterHandler;
import io.ottla.broker.config.Settings;
import io.ottla.broker.control.quorum.InboundRequests;
import io.ottla.broker.dispatch.ApiHandler;
import io.ottla.broker.dispatch.HandlerTable;
import io.ottla.broker.observe.logging.LogLevels;
import io.ottla.controller.Controller;
import java.util.ArrayList;
import java.util.List;

/** The handlers of all APIs that the controller listener offers. The listener's answer to ApiVersions lists them. */
final class ControllerHandlers {
    private ControllerHandlers() {}

    static HandlerTable table(Settings settings, Controller controller, InboundRequests quorum) {
        List<ApiHandler<?, ?>> offered = new ArrayList<>(forMembers(quorum));
        offered.addAll(forVoters(settings, quorum));
        offered.addAll(forBrokers(controller));
        ConfigOfThisBroker ownConfig =
                new ConfigOfThisBroker(settings.node().nodeId(), settings.configs(), controller::image);
        offered.addAll(AdminHandlers.of(settings, controller, ownConfig));
        offered.add(new AlterConfigsHandler(controller));
        offered.add(IncrementalAlterConfigsHandler.ofController(controller, ownConfig, LogLevels.ofThisProcess()));
        offered.addAll(SecurityHandlers.of(settings, controller));
        offered.add(new DescribeClusterHandler(new ControllerMembers(controller)));
        offered.add(new EnvelopeHandler(List.copyOf(offered)));
        ApiVersionsHandler.Node node = new ApiVersionsHandler.Node(
                controller.image().clusterId(), settings.node().nodeId());
        offered.add(new ApiVersionsHandler(List.copyOf(offered), node, new ClusterFeatures(controller)));
        return new HandlerTable(offered);
    }

    private static List<ApiHandler<?, ?>> forMembers(InboundRequests quorum) {
        return List.of(
                new RaftHandler(RaftHandler.Api.VOTE, quorum),
                new RaftHandler(RaftHandler.Api.BEGIN_QUORUM_EPOCH, quorum),
                new RaftHandler(RaftHandler.Api.END_QUORUM_EPOCH, quorum),
                new RaftHandler(RaftHandler.Api.FETCH, quorum),
                new RaftHandler(RaftHandler.Api.FETCH_SNAPSHOT, quorum),
                new UpdateRaftVoterHandler(quorum));
    }

    /** The handlers that add and remove voters. Brokers offer these APIs, too. */
    static List<ApiHandler<?, ?>> forVoters(Settings settings, InboundRequests quorum) {
        String listener = settings.controller().quorum().listenerName();
        return List.of(new AddRaftVoterHandler(quorum, listener), new RemoveRaftVoterHandler(quorum, listener));
    }

    private static List<ApiHandler<?, ?>> forBrokers(Controller controller) {
        return List.of(
                new BrokerRegistrationHandler(controller),
                new BrokerHeartbeatHandler(controller),
                new AllocateProducerIdsHandler(controller),
                new AlterPartitionHandler(controller),
                new AssignReplicasToDirsHandler(controller),
                new ControllerRegistrationHandler(controller));
    }
}

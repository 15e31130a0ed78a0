package io.ottla.broker.node;

import io.ottla.broker.api.config.ConfigHandlers;
import io.ottla.broker.api.config.ConfigOfThisBroker;
import io.ottla.broker.api.control.ControlHandlers;
import io.ottla.broker.api.control.EnvelopeHandler;
import io.ottla.broker.api.discovery.ApiVersionsHandler;
import io.ottla.broker.api.discovery.DiscoveryHandlers;
import io.ottla.broker.api.quorum.QuorumHandlers;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.config.provider.ForbiddenProvider;
import io.ottla.broker.control.quorum.InboundRequests;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.HandlerTable;
import io.ottla.broker.net.dispatch.quota.MutationQuotas;
import io.ottla.controller.Controller;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** The handlers of all APIs that the controller listener offers. The listener's answer to ApiVersions lists them. */
final class ControllerHandlers {
    private ControllerHandlers() {}

    static HandlerTable table(
            NodeConfig settings,
            Controller controller,
            InboundRequests quorum,
            MutationQuotas mutations,
            long process) {
        ConfigOfThisBroker ownConfig = new ConfigOfThisBroker(
                settings.node().nodeId(),
                settings.configs(),
                controller::image,
                changed -> ForbiddenProvider.refusalOfChange(changed.given()));
        List<ApiHandler<?, ?>> offered =
                new ArrayList<>(Handlers.ofEveryNode(settings, controller, ownConfig, mutations));
        offered.addAll(QuorumHandlers.forMembers(quorum));
        offered.addAll(forVoters(settings, quorum));
        offered.addAll(ControlHandlers.forNodes(controller));
        offered.addAll(DiscoveryHandlers.ofController(controller));
        List<ApiHandler<?, ?>> forwarded = new ArrayList<>(offered);
        forwarded.addAll(ConfigHandlers.ofForwarded(controller, ownConfig));
        offered.add(new EnvelopeHandler(forwarded));
        offered.addAll(ConfigHandlers.ofController(controller, ownConfig));
        ApiVersionsHandler.Node node = new ApiVersionsHandler.Node(
                controller.image().clusterId(), settings.node().nodeId(), OptionalLong.of(process), () -> false);
        offered.add(new ApiVersionsHandler(List.copyOf(offered), node, new ClusterFeatures(controller)));
        return new HandlerTable(offered);
    }

    /** The handlers that add and remove voters. Brokers offer these APIs, too. */
    static List<ApiHandler<?, ?>> forVoters(NodeConfig settings, InboundRequests quorum) {
        return QuorumHandlers.forVoters(quorum, settings.controller().quorum().listenerName());
    }
}

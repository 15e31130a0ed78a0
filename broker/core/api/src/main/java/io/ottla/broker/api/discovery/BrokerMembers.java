package io.ottla.broker.api.discovery;

import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.controller.image.ClusterImage;
import io.ottla.wire.message.DescribeClusterResponse;
import io.ottla.wire.message.DescribeClusterResponse.DescribeClusterBroker;
import java.util.List;
import java.util.function.Supplier;

/** Describes the cluster's brokers, with their addresses on the client's listener. */
record BrokerMembers(Supplier<ClusterImage> images, NodeAddresses addresses) implements ClusterMembers {
    @Override
    public Kind kind() {
        return Kind.BROKER;
    }

    @Override
    public DescribeClusterResponse describe(RequestContext context, boolean includesFenced) {
        ClientView view = new ClientView(images.get(), addresses, context.connection());
        List<DescribeClusterBroker> brokers = view.nodes().stream()
                .filter(node -> !node.fenced() || includesFenced)
                .map(BrokerMembers::broker)
                .toList();
        return new DescribeClusterResponse()
                .clusterId(view.image().clusterId())
                .controllerId(view.controllerId())
                .brokers(brokers);
    }

    private static DescribeClusterBroker broker(Node node) {
        return new DescribeClusterBroker()
                .brokerId(node.id())
                .host(node.host())
                .port(node.port())
                .rack(node.rack().orElse(null))
                .isFenced(node.fenced());
    }
}

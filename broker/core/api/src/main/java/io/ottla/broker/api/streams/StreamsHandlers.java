package io.ottla.broker.api.streams;

import io.ottla.broker.api.group.GroupRequests;
import io.ottla.broker.coordinator.group.streams.ProcessorGraphs;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.LazyHandler;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.image.ClusterImage;
import io.ottla.wire.api.ApiKey;
import java.util.List;
import java.util.function.Supplier;

/** The handlers of the APIs for streams groups. */
public final class StreamsHandlers {
    private StreamsHandlers() {}

    public static List<ApiHandler<?, ?>> of(
            GroupRequests groups, BrokerConfigs configs, Supplier<ClusterImage> images) {
        return LazyHandler.family(
                () -> make(groups, configs, images),
                ApiKey.STREAMS_GROUP_HEARTBEAT,
                ApiKey.STREAMS_GROUP_DESCRIBE,
                ApiKey.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE);
    }

    private static List<ApiHandler<?, ?>> make(
            GroupRequests groups, BrokerConfigs configs, Supplier<ClusterImage> images) {
        List<?> protocols = (List<?>) configs.get("group.coordinator.rebalance.protocols");
        StreamsProtocol protocol = new StreamsProtocol(protocols.contains("streams"), images);
        boolean keepsGraphs = configs.get(ProcessorGraphs.PLUGIN_KEY) instanceof String plugin && !plugin.isBlank();
        return List.of(
                new StreamsGroupHeartbeatHandler(groups, protocol),
                new StreamsGroupDescribeHandler(groups, protocol),
                new StreamsGroupTopologyDescriptionUpdateHandler(groups, protocol, keepsGraphs));
    }
}

package io.ottla.broker.api.group;

import io.ottla.broker.coordinator.regex.RegexQueue;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.image.ClusterImage;
import java.util.List;
import java.util.function.Supplier;

/** The handlers of the APIs for groups and their offsets. */
public final class GroupHandlers {
    private GroupHandlers() {}

    public static List<ApiHandler<?, ?>> of(
            GroupRequests groups, BrokerConfigs configs, Supplier<ClusterImage> images, RegexQueue regexes) {
        List<?> protocols = (List<?>) configs.get("group.coordinator.rebalance.protocols");
        ConsumerProtocol consumerProtocol = new ConsumerProtocol(protocols.contains("consumer"), images);
        return List.of(
                new OffsetCommitHandler(groups, images),
                new OffsetFetchHandler(groups, images),
                new OffsetDeleteHandler(groups, images),
                new ListGroupsHandler(groups),
                new DescribeGroupsHandler(groups),
                new DeleteGroupsHandler(groups),
                new JoinGroupHandler(groups),
                new SyncGroupHandler(groups),
                new HeartbeatHandler(groups),
                new LeaveGroupHandler(groups),
                new ConsumerGroupHeartbeatHandler(groups, consumerProtocol, regexes),
                new ConsumerGroupDescribeHandler(groups, consumerProtocol));
    }
}

package io.ottla.broker.node;

import io.ottla.broker.api.group.ConsumerGroupDescribeHandler;
import io.ottla.broker.api.group.ConsumerGroupHeartbeatHandler;
import io.ottla.broker.api.group.ConsumerProtocol;
import io.ottla.broker.api.group.DeleteGroupsHandler;
import io.ottla.broker.api.group.DescribeGroupsHandler;
import io.ottla.broker.api.group.GroupRequests;
import io.ottla.broker.api.group.HeartbeatHandler;
import io.ottla.broker.api.group.JoinGroupHandler;
import io.ottla.broker.api.group.LeaveGroupHandler;
import io.ottla.broker.api.group.ListGroupsHandler;
import io.ottla.broker.api.group.OffsetCommitHandler;
import io.ottla.broker.api.group.OffsetDeleteHandler;
import io.ottla.broker.api.group.OffsetFetchHandler;
import io.ottla.broker.api.group.SyncGroupHandler;
import io.ottla.broker.api.group.TxnOffsetCommitHandler;
import io.ottla.broker.coordinator.guard.GuardedPartitions;
import io.ottla.broker.dispatch.ApiHandler;
import io.ottla.controller.image.ClusterImage;
import java.util.List;
import java.util.function.Supplier;

/** The handlers of the APIs for groups and their offsets. */
final class GroupHandlers {
    private GroupHandlers() {}

    static List<ApiHandler<?, ?>> of(
            GroupRequests groups,
            ConsumerProtocol consumerProtocol,
            Supplier<ClusterImage> images,
            GuardedPartitions partitions) {
        return List.of(
                new OffsetCommitHandler(groups, images),
                new TxnOffsetCommitHandler(groups, images, partitions),
                new OffsetFetchHandler(groups, images),
                new OffsetDeleteHandler(groups, images),
                new ListGroupsHandler(groups),
                new DescribeGroupsHandler(groups),
                new DeleteGroupsHandler(groups),
                new JoinGroupHandler(groups),
                new SyncGroupHandler(groups),
                new HeartbeatHandler(groups),
                new LeaveGroupHandler(groups),
                new ConsumerGroupHeartbeatHandler(groups, consumerProtocol),
                new ConsumerGroupDescribeHandler(groups, consumerProtocol));
    }
}

package io.ottla.broker.node;

import io.ottla.broker.api.group.GroupRequests;
import io.ottla.broker.api.sharegroup.LogEnds;
import io.ottla.broker.api.sharegroup.ShareGroupHandlers;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.LazyHandler;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.ControllerAccess;
import io.ottla.wire.api.ApiKey;
import java.util.List;

/** The APIs for the members and the offsets of share groups. */
record ShareGroupWiring(
        GroupWiring groups, ShareStateWiring shareStates, PartitionService service, ReplicationWiring replication)
        implements BrokerPart {
    @Override
    public List<ApiHandler<?, ?>> handlers(ControllerAccess cluster) {
        return LazyHandler.family(
                () -> ShareGroupHandlers.of(
                        new GroupRequests(groups.coordinators()),
                        shareStates::states,
                        new LogEnds(service.partitions(), replication.others()),
                        cluster.controller()::image),
                ApiKey.SHARE_GROUP_HEARTBEAT,
                ApiKey.SHARE_GROUP_DESCRIBE,
                ApiKey.DESCRIBE_SHARE_GROUP_OFFSETS,
                ApiKey.ALTER_SHARE_GROUP_OFFSETS,
                ApiKey.DELETE_SHARE_GROUP_OFFSETS);
    }
}

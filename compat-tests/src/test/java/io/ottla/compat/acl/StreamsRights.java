package io.ottla.compat.acl;

import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** The rows of the {@link RightsTable} for streams groups. */
final class StreamsRights {
    private static final String GROUP = "no-application";

    private StreamsRights() {}

    static List<Row> rows() {
        var topology = new StreamsGroupHeartbeatRequestData.Topology()
                .setSubtopologies(List.of(
                        new StreamsGroupHeartbeatRequestData.Subtopology().setSourceTopics(List.of("no-input"))));
        return List.of(
                Row.of(
                                ApiKeys.STREAMS_GROUP_HEARTBEAT,
                                1,
                                new StreamsGroupHeartbeatRequestData()
                                        .setGroupId(GROUP)
                                        .setTopology(topology))
                        .needs(Errors.GROUP_AUTHORIZATION_FAILED, Right.group(AclOperation.READ))
                        .needs(Errors.TOPIC_AUTHORIZATION_FAILED, Right.topic(AclOperation.DESCRIBE)),
                Row.of(
                                ApiKeys.STREAMS_GROUP_DESCRIBE,
                                1,
                                new StreamsGroupDescribeRequestData().setGroupIds(List.of(GROUP)))
                        .needs(Errors.GROUP_AUTHORIZATION_FAILED, Right.group(AclOperation.DESCRIBE)),
                Row.of(
                                ApiKeys.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE,
                                0,
                                new StreamsGroupTopologyDescriptionUpdateRequestData().setGroupId(GROUP))
                        .needs(Errors.GROUP_AUTHORIZATION_FAILED, Right.group(AclOperation.READ)));
    }
}

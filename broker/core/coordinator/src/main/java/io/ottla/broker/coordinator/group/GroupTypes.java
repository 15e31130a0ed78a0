package io.ottla.broker.coordinator.group;

import io.ottla.broker.coordinator.group.part.GroupType;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.record.group.GroupRecordType;

/** Finds the type of group that a request or a record is about, by its id. This loads no class of an unused type. */
final class GroupTypes {
    private GroupTypes() {}

    /** @throws IllegalArgumentException unless only one type of group has this request */
    static GroupType ofRequest(ApiMessage request) {
        return switch (ApiKey.find(request.apiKey())) {
            case CONSUMER_GROUP_HEARTBEAT, CONSUMER_GROUP_DESCRIBE -> GroupType.CONSUMER;
            case SHARE_GROUP_HEARTBEAT,
                    SHARE_GROUP_DESCRIBE,
                    DESCRIBE_SHARE_GROUP_OFFSETS,
                    ALTER_SHARE_GROUP_OFFSETS,
                    DELETE_SHARE_GROUP_OFFSETS -> GroupType.SHARE;
            case STREAMS_GROUP_HEARTBEAT, STREAMS_GROUP_DESCRIBE, STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE ->
                GroupType.STREAMS;
            default -> throw new IllegalArgumentException("group coordinators do not handle " + request);
        };
    }

    /** A group that has only offsets counts as a classic one. */
    static GroupType ofRecord(ApiMessage key) {
        return switch (GroupRecordType.find(key.apiKey())) {
            case LEGACY_OFFSET_COMMIT, OFFSET_COMMIT, GROUP_METADATA -> GroupType.CLASSIC;
            case CONSUMER_GROUP_METADATA,
                    CONSUMER_GROUP_PARTITION_METADATA,
                    CONSUMER_GROUP_MEMBER_METADATA,
                    CONSUMER_GROUP_TARGET_ASSIGNMENT_METADATA,
                    CONSUMER_GROUP_TARGET_ASSIGNMENT_MEMBER,
                    CONSUMER_GROUP_CURRENT_MEMBER_ASSIGNMENT,
                    CONSUMER_GROUP_REGULAR_EXPRESSION -> GroupType.CONSUMER;
            case SHARE_GROUP_METADATA,
                    SHARE_GROUP_MEMBER_METADATA,
                    SHARE_GROUP_TARGET_ASSIGNMENT_METADATA,
                    SHARE_GROUP_TARGET_ASSIGNMENT_MEMBER,
                    SHARE_GROUP_CURRENT_MEMBER_ASSIGNMENT,
                    SHARE_GROUP_STATE_PARTITION_METADATA -> GroupType.SHARE;
            case STREAMS_GROUP_METADATA,
                    STREAMS_GROUP_MEMBER_METADATA,
                    STREAMS_GROUP_TARGET_ASSIGNMENT_METADATA,
                    STREAMS_GROUP_TARGET_ASSIGNMENT_MEMBER,
                    STREAMS_GROUP_CURRENT_MEMBER_ASSIGNMENT,
                    STREAMS_GROUP_TOPOLOGY -> GroupType.STREAMS;
        };
    }
}

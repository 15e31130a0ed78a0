package io.ottla.broker.testing.fault;

import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.ConsumerGroupHeartbeatRequest;
import io.ottla.wire.message.HeartbeatRequest;
import io.ottla.wire.message.JoinGroupRequest;
import io.ottla.wire.message.LeaveGroupRequest;
import io.ottla.wire.message.OffsetCommitRequest;
import io.ottla.wire.message.OffsetFetchRequest;
import io.ottla.wire.message.ShareAcknowledgeRequest;
import io.ottla.wire.message.ShareFetchRequest;
import io.ottla.wire.message.ShareGroupHeartbeatRequest;
import io.ottla.wire.message.StreamsGroupHeartbeatRequest;
import io.ottla.wire.message.SyncGroupRequest;
import io.ottla.wire.message.TxnOffsetCommitRequest;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the groups that a request is about. */
final class GroupIds {
    private static final Map<ApiKey, Function<ApiMessage, Stream<String>>> BY_API = Map.ofEntries(
            one(ApiKey.JOIN_GROUP, JoinGroupRequest.class, JoinGroupRequest::groupId),
            one(ApiKey.SYNC_GROUP, SyncGroupRequest.class, SyncGroupRequest::groupId),
            one(ApiKey.HEARTBEAT, HeartbeatRequest.class, HeartbeatRequest::groupId),
            one(ApiKey.LEAVE_GROUP, LeaveGroupRequest.class, LeaveGroupRequest::groupId),
            one(ApiKey.OFFSET_COMMIT, OffsetCommitRequest.class, OffsetCommitRequest::groupId),
            one(ApiKey.TXN_OFFSET_COMMIT, TxnOffsetCommitRequest.class, TxnOffsetCommitRequest::groupId),
            one(
                    ApiKey.CONSUMER_GROUP_HEARTBEAT,
                    ConsumerGroupHeartbeatRequest.class,
                    ConsumerGroupHeartbeatRequest::groupId),
            one(
                    ApiKey.STREAMS_GROUP_HEARTBEAT,
                    StreamsGroupHeartbeatRequest.class,
                    StreamsGroupHeartbeatRequest::groupId),
            one(ApiKey.SHARE_GROUP_HEARTBEAT, ShareGroupHeartbeatRequest.class, ShareGroupHeartbeatRequest::groupId),
            one(ApiKey.SHARE_FETCH, ShareFetchRequest.class, ShareFetchRequest::groupId),
            one(ApiKey.SHARE_ACKNOWLEDGE, ShareAcknowledgeRequest.class, ShareAcknowledgeRequest::groupId),
            Map.entry(ApiKey.OFFSET_FETCH, request -> ofFetch((OffsetFetchRequest) request)));

    private GroupIds() {}

    private static <Q> Map.Entry<ApiKey, Function<ApiMessage, Stream<String>>> one(
            ApiKey api, Class<Q> type, Function<Q, String> id) {
        return Map.entry(api, request -> Stream.ofNullable(id.apply(type.cast(request))));
    }

    private static Stream<String> ofFetch(OffsetFetchRequest request) {
        return request.groups().isEmpty()
                ? Stream.of(request.groupId())
                : request.groups().stream().map(group -> group.groupId());
    }

    static Set<ApiKey> apis() {
        return BY_API.keySet();
    }

    static Stream<String> of(ApiKey api, ApiMessage request) {
        return BY_API.get(api).apply(request);
    }
}

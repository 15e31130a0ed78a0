package io.ottla.bench.crowd;

import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ConsumerGroupHeartbeatRequest;
import io.ottla.wire.message.ConsumerGroupHeartbeatResponse;
import io.ottla.wire.message.HeartbeatRequest;
import io.ottla.wire.message.HeartbeatResponse;
import io.ottla.wire.message.JoinGroupRequest;
import io.ottla.wire.message.JoinGroupResponse;
import io.ottla.wire.message.SyncGroupRequest;
import io.ottla.wire.message.SyncGroupResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** The place of a group's only member, by one of the two protocols. Owned by the member's thread. */
abstract sealed class Membership {
    private static final int SESSION_MS = 45_000;

    final String group;
    String id = "";

    /** The generation, or the member's epoch. 0 before the join. */
    int epoch;

    private Membership(String group) {
        this.group = group;
    }

    /** Joins if the member has no epoch, and otherwise sends a heartbeat. */
    abstract ErrorCode beat(Line line) throws IOException;

    static final class Classic extends Membership {
        /** The last version in which a member joins by a single request. */
        private static final int VERSION = 3;

        Classic(String group) {
            super(group);
        }

        @Override
        ErrorCode beat(Line line) throws IOException {
            if (epoch == 0) {
                return join(line);
            }
            var beat = new HeartbeatRequest().groupId(group).memberId(id).generationId(epoch);
            return ErrorCode.forCode(HeartbeatResponse.read(line.ask(ApiKey.HEARTBEAT, VERSION, beat), VERSION)
                    .errorCode());
        }

        private ErrorCode join(Line line) throws IOException {
            var join = new JoinGroupRequest()
                    .groupId(group)
                    .memberId("")
                    .sessionTimeoutMs(SESSION_MS)
                    .rebalanceTimeoutMs(SESSION_MS)
                    .protocolType("bench")
                    .protocols(List.of(new JoinGroupRequest.JoinGroupRequestProtocol()
                            .name("range")
                            .metadata(ByteBuffer.allocate(0))));
            var joined = JoinGroupResponse.read(line.ask(ApiKey.JOIN_GROUP, VERSION, join), VERSION);
            if (joined.errorCode() != ErrorCode.NONE.code()) {
                return ErrorCode.forCode(joined.errorCode());
            }
            id = joined.memberId();
            var sync = new SyncGroupRequest().groupId(group).memberId(id).generationId(joined.generationId());
            ErrorCode error =
                    ErrorCode.forCode(SyncGroupResponse.read(line.ask(ApiKey.SYNC_GROUP, VERSION, sync), VERSION)
                            .errorCode());
            epoch = error == ErrorCode.NONE ? joined.generationId() : 0;
            return error;
        }
    }

    static final class Consumer extends Membership {
        private static final int VERSION = 1;

        Consumer(String group) {
            super(group);
            id = "member-of-" + group;
        }

        @Override
        ErrorCode beat(Line line) throws IOException {
            boolean joins = epoch == 0;
            var beat = new ConsumerGroupHeartbeatRequest()
                    .groupId(group)
                    .memberId(id)
                    .memberEpoch(epoch)
                    .rebalanceTimeoutMs(joins ? SESSION_MS : -1)
                    .subscribedTopicNames(joins ? List.of(Member.TOPIC) : null)
                    .topicPartitions(joins ? List.of() : null);
            var response = ConsumerGroupHeartbeatResponse.read(
                    line.ask(ApiKey.CONSUMER_GROUP_HEARTBEAT, VERSION, beat), VERSION);
            if (response.errorCode() == ErrorCode.NONE.code()) {
                epoch = response.memberEpoch();
            }
            return ErrorCode.forCode(response.errorCode());
        }
    }
}

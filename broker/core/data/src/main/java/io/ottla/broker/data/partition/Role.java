package io.ottla.broker.data.partition;

import io.ottla.broker.data.replica.FollowerId;
import io.ottla.broker.data.replica.Replication;
import io.ottla.wire.api.ErrorCode;
import java.util.List;

/**
 * The part that this broker plays for a partition. Each decision of the controller may change any role into any other.
 *
 * <p>The default methods describe a replica that no follower copies.
 */
sealed interface Role {
    /** Another broker leads, or none does. */
    record Follower() implements Role {}

    /** This broker leads, and no other broker has a replica. */
    record OnlyReplica() implements Role {
        @Override
        public long lowestReplicaEndOffset(long toldOffset) {
            return Long.MAX_VALUE;
        }
    }

    /** This broker leads, and other brokers copy its log. */
    record Leader(Replication replication, Leadership.Followed followed) implements Role {
        @Override
        public List<Integer> followersWith(long offset) {
            return replication.followersWith(offset);
        }

        @Override
        public long lowWatermark(long logStartOffset) {
            return replication.lowWatermark(logStartOffset);
        }

        @Override
        public long lowestReplicaEndOffset(long toldOffset) {
            return replication.lackedOffset();
        }

        @Override
        public ErrorCode checkFollower(FollowerId follower) {
            return replication.refusal(follower);
        }

        @Override
        public boolean isInSyncEnough(int minInSync) {
            return replication.isInSyncEnough(minInSync);
        }

        @Override
        public long highWatermark(long current, long limitOffset, int minInSync, long steadyMs) {
            return replication.highWatermark(current, limitOffset, minInSync, steadyMs);
        }
    }

    /**
     * The role after a decision of the controller. A leader that stays one keeps what it knows about its followers.
     *
     * @param epochStartOffset the log's end when the leader epoch began
     */
    default Role after(Leadership decided, long epochStartOffset, long steadyMs) {
        Leadership.Followed followed = decided.followed();
        if (followed == null) {
            return decided.leads() ? new OnlyReplica() : new Follower();
        }
        Replication replication = this instanceof Leader leader
                ? leader.replication()
                : new Replication(followed.brokers(), followed.lagMaxMs());
        replication.changed(followed.registration(), epochStartOffset, steadyMs);
        return new Leader(replication, followed);
    }

    /** See {@link Partition#followersWith}. */
    default List<Integer> followersWith(long offset) {
        return List.of();
    }

    /** See {@link Partition#lowWatermark}. */
    default long lowWatermark(long logStartOffset) {
        return logStartOffset;
    }

    /**
     * See {@link Partition#lowestReplicaEndOffset}.
     *
     * @param toldOffset the value in the leader's last response to this replica
     */
    default long lowestReplicaEndOffset(long toldOffset) {
        return toldOffset;
    }

    /** The error for a follower's fetch, or {@link ErrorCode#NONE}. */
    default ErrorCode checkFollower(FollowerId follower) {
        return ErrorCode.UNKNOWN_LEADER_EPOCH;
    }

    default boolean isInSyncEnough(int minInSync) {
        return true;
    }

    /**
     * The next high watermark of a replica that leads. It never falls below {@code current}.
     *
     * @param limitOffset the end of the records that this replica itself may commit
     */
    default long highWatermark(long current, long limitOffset, int minInSync, long steadyMs) {
        return Math.max(current, limitOffset);
    }
}

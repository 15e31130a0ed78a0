package io.ottla.broker.api.fetch;

import io.ottla.broker.data.fetchsession.FetchPartition;
import io.ottla.broker.data.partition.Isolation;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.replica.FollowerId;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.util.Set;

/**
 * The limits and options of a fetch, which apply to all its partitions.
 *
 * @param follower the broker that copies the partitions; null for consumers and debugging tools
 * @param selector sends consumers to the replica that they should read from; null if only the leader may answer
 * @param withWaiting the topics in which the client also gets the records that are not yet due
 * @param maxBytes the most bytes of records in the response; the first batch is sent whatever its size (KIP-74)
 * @param minBytes how many bytes of records the client waits for
 * @param maxWaitMs the longest time that the client waits
 * @param quota the byte quota that the records are charged to
 * @param throttle limits the records for followers
 * @param access the rights of the client
 * @param isUse true for an application, and false for brokers, the console and the look-ups of commands
 */
record FetchTerms(
        FollowerId follower,
        ReplicaSelector selector,
        Isolation isolation,
        Set<Uuid> withWaiting,
        int maxBytes,
        int minBytes,
        int maxWaitMs,
        FetchQuota quota,
        LeaderThrottle throttle,
        Access access,
        boolean isUse) {
    Isolation isolationIn(Partition partition) {
        return withWaiting.contains(partition.topicId()) ? Isolation.WITH_WAITING : isolation;
    }

    boolean fromFollower() {
        return follower != null;
    }

    /** A damaged replica reads as far as a follower, from any replica, but its offset says nothing of its log. */
    boolean isForRepair() {
        return follower == null && isolation == Isolation.LOG_END;
    }

    /** True for a consumer that reads from whichever broker leads, and not from the replica in its rack. */
    boolean followsLeader(Partition partition) {
        return !fromFollower() && !isForRepair() && (selector == null || selector.followsLeader(partition));
    }

    /** A damaged leader asks its followers for the records that it cannot read. */
    boolean isFromLeader(Partition partition, FetchPartition asked) {
        return fromFollower()
                && !partition.leadership().leads()
                && partition.leadership().leaderId() == follower.brokerId()
                && partition.leadership().epoch() == asked.currentLeaderEpoch();
    }

    /** A client that poses as a follower does not learn which topic ids exist. */
    ErrorCode errorOfUnknownId() {
        return fromFollower() && !access.may(Operation.CLUSTER_ACTION)
                ? ErrorCode.TOPIC_AUTHORIZATION_FAILED
                : ErrorCode.UNKNOWN_TOPIC_ID;
    }

    /** Tells if the client may read a topic. A replica needs a right to the cluster instead. */
    boolean mayRead(String topic) {
        boolean isReplica = fromFollower() || isForRepair();
        return access.isUnlimited()
                || (isReplica
                        ? access.may(Operation.CLUSTER_ACTION)
                        : access.may(Operation.READ, ResourceKind.TOPIC, topic));
    }
}

package io.ottla.broker.api.fetch;

import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.Isolation;
import io.ottla.broker.data.partition.Partition;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.storage.TopicPartition;
import java.util.Optional;
import java.util.function.Function;

/**
 * Lets the consumer of one request read from a replica in its own rack.
 *
 * <p>A leader in another rack sends the consumer to the in-sync follower in that rack with the most records. It does so
 * only when records are waiting, so that {@link Redirects} can tell whether the consumer has got any.
 *
 * <p>A follower sends the consumer back to the leader if the follower is out of sync, or cannot reach the leader.
 * It also does so for an offset outside its log: only the leader knows if that offset is out of range,
 * and some clients skip records or stop at that error. A consumer without {@code client.rack} is also sent back once
 * its address no longer has the follower's rack, since some clients never leave a follower by themselves.
 *
 * @param redirects returns the notes of a partition's shard
 */
record RackAwareSelector(ClusterViews views, Function<TopicPartition, Redirects> redirects, Reader reader)
        implements ReplicaSelector {
    /**
     * @param rack empty if the consumer's address has lost its range
     * @param namesRack true if the rack is the consumer's {@code client.rack}
     * @param listenerName the listener that the consumer uses; brokers without it are never chosen
     */
    record Reader(
            Redirects.Request request,
            Optional<String> rack,
            boolean namesRack,
            String listenerName,
            Isolation isolation) {}

    @Override
    public Choice select(Partition partition, long fetchOffset) {
        return partition.leadership().leads() ? asLeader(partition, fetchOffset) : asFollower(partition, fetchOffset);
    }

    @Override
    public boolean followsLeader(Partition partition) {
        return partition.leadership().leads() && !isInOwnRack();
    }

    private Choice asLeader(Partition partition, long fetchOffset) {
        if (fetchOffset >= readableEndOffset(partition) || isInOwnRack()) {
            return Choice.HERE;
        }
        Optional<Integer> follower = partition.followersWith(fetchOffset).stream()
                .filter(this::isInRack)
                .findFirst();
        TopicPartition name = partition.name();
        return follower.isPresent() && redirects.apply(name).toFollower(reader.request(), name, fetchOffset)
                ? Choice.of(follower.get())
                : Choice.HERE;
    }

    private long readableEndOffset(Partition partition) {
        long endOffset = reader.isolation() == Isolation.LAST_STABLE
                ? partition.log().lastStableOffset()
                : partition.highWatermark();
        return Math.min(endOffset, partition.log().heldOffset());
    }

    private Choice asFollower(Partition partition, long fetchOffset) {
        int leaderId = partition.leadership().leaderId();
        boolean isInLog = fetchOffset >= partition.log().logStartOffset()
                && fetchOffset <= partition.log().logEndOffset();
        if (!isOpen(leaderId)) {
            return isInLog ? Choice.HERE : Choice.NOT_LEADER;
        }
        boolean isCurrent = partition.leadership().inSync() && !views.isUnreached(leaderId);
        if (isInLog && isCurrent && (reader.namesRack() || isInOwnRack())) {
            return Choice.HERE;
        }
        TopicPartition name = partition.name();
        return redirects.apply(name).toLeader(reader.request(), name, fetchOffset)
                ? Choice.of(leaderId)
                : Choice.NOT_LEADER;
    }

    private boolean isInOwnRack() {
        return isInRack(views.current().nodeId());
    }

    private boolean isInRack(int brokerId) {
        BrokerRegistration broker = views.current().image().nodes().broker(brokerId);
        return isOpen(broker) && reader.rack().isPresent() && reader.rack().equals(broker.rack());
    }

    private boolean isOpen(int brokerId) {
        return isOpen(views.current().image().nodes().broker(brokerId));
    }

    /** True if the broker serves clients at the consumer's listener. */
    private boolean isOpen(BrokerRegistration broker) {
        return broker != null && broker.isActive() && broker.listeners().containsKey(reader.listenerName());
    }
}

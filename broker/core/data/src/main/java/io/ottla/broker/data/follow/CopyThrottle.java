package io.ottla.broker.data.follow;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.InternalTopics;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.net.dispatch.quota.TokenBucket;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.storage.TopicPartition;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Limits how fast this broker copies throttled replicas, for example during a reassignment. All shards share the limit
 * {@code follower.replication.throttled.rate}. The topic's {@code follower.replication.throttled.replicas} names the
 * replicas.
 *
 * <p>Copied bytes are a debt that shrinks at the permitted rate. Throttled replicas pause while there is a debt.
 *
 * <p>It also limits how many replicas catch up at a time, by a {@link CatchUpQueue} for each leader.
 */
public final class CopyThrottle {
    private static final String REPLICAS_KEY = "follower.replication.throttled.replicas";

    /** The debt is checked again at least this often, so that a changed or removed limit takes effect soon. */
    private static final long PAUSE_MAX_MS = 500;

    private final Supplier<ClusterView> views;
    private final AtomicReference<TokenBucket> bucket = new AtomicReference<>(TokenBucket.FULL);

    private final Map<Source, CatchUpQueue> queues = new ConcurrentHashMap<>();

    private record Source(int leader, boolean isThrottled) {}

    /** @param views returns the newest view of the cluster, which has the limits */
    public CopyThrottle(Supplier<ClusterView> views) {
        this.views = views;
    }

    /**
     * Notes that a replica has copied {@code bytes}.
     *
     * @return the replica's pause, in milliseconds; 0 if it may go on. After a pause, the caller asks again, with 0
     *     bytes
     */
    long pauseMs(TopicPartition replica, int bytes, long nowMs) {
        ClusterView view = views.get();
        if (!isThrottled(replica, view)) {
            return 0;
        }
        double bytesPerSecond = Math.max(1, view.copyBytesPerSecond());
        TokenBucket after = bucket.updateAndGet(
                last -> last.refilled(bytesPerSecond, 0, nowMs).minus(bytes));
        return Math.min(PAUSE_MAX_MS, after.debtMs(bytesPerSecond));
    }

    /** Replicas that either side throttles have their own queue, so that they take no places from the others. */
    CatchUpQueue queueOf(Partition partition) {
        int leader = partition.leadership().leaderId();
        Set<String> byLeader = partition.settings().throttledLeaders();
        boolean isThrottled = isThrottled(partition.name(), views.get())
                || byLeader.contains("*")
                || byLeader.contains(partition.name().partition() + ":" + leader);
        return queues.computeIfAbsent(new Source(leader, isThrottled), any -> new CatchUpQueue());
    }

    CatchUpQueue.Claim claimOf(TopicPartition name, long lagBytes) {
        return new CatchUpQueue.Claim(InternalTopics.contains(name.topic()), copiesOf(name), lagBytes, name);
    }

    /** The number of replicas in sync. */
    int copiesOf(TopicPartition name) {
        PartitionRegistration state = views.get().image().topics().partition(name.topic(), name.partition());
        return state == null ? Integer.MAX_VALUE : state.isr().size();
    }

    private static boolean isThrottled(TopicPartition replica, ClusterView view) {
        String throttled = view.image().configs().ofTopic(replica.topic()).get(REPLICAS_KEY);
        return throttled != null && names(throttled, replica.partition() + ":" + view.nodeId());
    }

    private static boolean names(String throttled, String replica) {
        if (throttled.trim().equals("*")) {
            return true;
        }
        for (String entry : throttled.split(",", -1)) {
            if (entry.trim().equals(replica)) {
                return true;
            }
        }
        return false;
    }
}

package io.ottla.broker.data.partition;

import io.ottla.broker.shard.ShardTurn;
import java.util.ArrayList;
import java.util.List;

/**
 * The partitions that have changed in a shard's current burst. A burst is a group of messages that the shard handles
 * together. An append only stages its batch in memory, and touches the partition. After the last message, each touched
 * partition takes the steps of {@link BurstEnd} once. So ten batches for one partition cost one write. Owned by the shard.
 */
public final class Burst {
    private final PartitionFailures failures;
    private final List<Partition> touched = new ArrayList<>();
    private BurstEnd steps;
    private boolean isEndDue;

    Burst(PartitionFailures failures) {
        this.failures = failures;
    }

    /** Called once, before the first touch. The steps are made after this object, since they touch partitions themselves. */
    void endWith(BurstEnd end) {
        steps = end;
    }

    /** Marks a partition as changed: at the end of the burst its staged batches are written, and its readers woken. */
    public void touch(Partition partition, ShardTurn turn) {
        if (partition.joinBurst()) {
            touched.add(partition);
        }
        if (!isEndDue) {
            isEndDue = true;
            turn.atEndOfBurst(this::end);
        }
    }

    /** Takes the steps for one partition at once, for example before its leader changes. */
    void finishNow(Partition partition, ShardTurn turn) {
        steps.finish(partition, turn);
    }

    void forget(Partition partition) {
        touched.remove(partition);
    }

    private void end(ShardTurn turn) {
        isEndDue = false;
        List<Partition> due = List.copyOf(touched);
        touched.clear();
        for (Partition partition : due) {
            partition.leaveBurst();
            if (partition.isOnline()) {
                failures.guarded(partition, turn, () -> steps.finish(partition, turn));
            }
        }
    }
}

package io.ottla.broker.data.fetchsession;

import io.ottla.broker.data.partition.Isolation;
import io.ottla.broker.data.partition.Leadership;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.ProgressWaits;
import io.ottla.broker.data.wait.Alarms;
import io.ottla.broker.shard.Shard;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Tells a session of the next change of a partition that its client has read to the end. The session creates the alarm.
 * From then on, it belongs to the partition's shard.
 */
public final class PartitionAlarm extends Alarms.Alarm {
    private final Shard shard;
    private final ProgressWaits waits;
    private final FetchTarget target;
    private final SessionInbox inbox;
    /** Each change concerns a follower, whose fetches also keep it in sync. */
    private final boolean isOfFollower;
    /** True if the follower names its high watermark, and so wants to hear of a higher one at once (KIP-1166). */
    private boolean awaitsCommits;

    // The state at which the alarm was set. A consumer is not concerned by records that it may not read yet.
    private Partition partition;
    private Leadership leadership;
    private long highWatermark;
    private long logStartOffset;
    private long logEndOffset;

    private boolean isCancelled;

    PartitionAlarm(Shard shard, ProgressWaits waits, FetchTarget target, SessionInbox inbox, boolean isOfFollower) {
        this.shard = shard;
        this.waits = waits;
        this.target = target;
        this.inbox = inbox;
        this.isOfFollower = isOfFollower;
    }

    /**
     * Sets the alarm, in the same step as the read that has found the partition's end. An alarm that is set already
     * keeps its earlier state, since it may still have to ring for a change in this burst.
     */
    public void set(Partition read, FetchPartition asked) {
        awaitsCommits = asked.knownHighWatermark() != FetchPartition.NOT_TOLD;
        if (isSet() || isCancelled) {
            return;
        }
        partition = read;
        leadership = read.leadership();
        highWatermark = read.bound(Isolation.HIGH_WATERMARK);
        logStartOffset = read.log().logStartOffset();
        logEndOffset = read.log().logEndOffset();
        waits.alarms().set(read.name(), this);
    }

    @Override
    protected boolean ringIfConcerned() {
        boolean hasCommitted = partition.bound(Isolation.HIGH_WATERMARK) != highWatermark;
        boolean isOtherwiseSame = partition.log().logStartOffset() == logStartOffset
                && partition.leadership() == leadership
                && partition.isOnline();
        boolean isOnlyCommit =
                hasCommitted && isOtherwiseSame && partition.log().logEndOffset() == logEndOffset;
        if (isOfFollower && isOnlyCommit && !awaitsCommits) {
            // The fetch would read, and then wait on. The alarm stays set for the next record.
            highWatermark = partition.bound(Isolation.HIGH_WATERMARK);
            inbox.addQuietly(target);
            return false;
        }
        boolean isConcerned = isOfFollower || hasCommitted || !isOtherwiseSame;
        if (isConcerned) {
            // An idle session must not keep a deleted partition in memory.
            partition = null;
            leadership = null;
            inbox.add(target, shard);
        }
        return isConcerned;
    }

    /** Ends alarms for good, with one message to each of their shards. Called on the session's shard. */
    static void cancelAll(List<PartitionAlarm> alarms) {
        Map<Shard, List<PartitionAlarm>> byShard = new LinkedHashMap<>();
        for (PartitionAlarm alarm : alarms) {
            byShard.computeIfAbsent(alarm.shard, any -> new ArrayList<>()).add(alarm);
        }
        byShard.forEach((shard, own) -> shard.sendEvenIfFull(turn -> own.forEach(PartitionAlarm::cancel)));
    }

    /** A read that waits for the disk may try to set the alarm afterwards. */
    private void cancel() {
        isCancelled = true;
        if (isSet()) {
            waits.alarms().clear(partition.name(), this);
        }
    }
}

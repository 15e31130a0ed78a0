package io.ottla.broker.data.partition;

import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardMessage;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.log.read.ColdReads;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.storage.log.read.SliceCheck;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Checks the records in memory before they leave a partition that has other replicas. After a failed check, the reader
 * gets a storage error. Its retry gets the records before the damage, and the others after the repair. Owned by a shard.
 */
public final class SliceChecks {
    private final Shard shard;
    private final ColdReadGate coldReads;
    private final DiskWork threads;
    private boolean isStopped;

    public enum Verdict {
        SOUND,
        DAMAGED,
        /** The log was compacted, repaired or truncated meanwhile, so the check may have read other bytes. */
        OUTDATED
    }

    SliceChecks(Shard shard, ColdReadGate coldReads, DiskWork threads) {
        this.shard = shard;
        this.coldReads = coldReads;
        this.threads = threads;
    }

    /** The check that a slice needs, if any. See {@link io.ottla.storage.log.read.ColdReads#beforeSending}. */
    public Optional<SliceCheck> of(Partition partition, long startOffset, LogSlice slice, boolean isForFollower) {
        return partition.leadership().replicated() && !slice.isEmpty()
                ? partition.log().coldReads().beforeSending(startOffset, slice, isForFollower)
                : Optional.empty();
    }

    /** Runs a check, and tells {@code then} the verdict on the shard. Another thread runs a long check. */
    public void run(Partition partition, SliceCheck check, Consumer<Verdict> then) {
        if (check.isShort() || isStopped) {
            check.runHere();
            then.accept(verdictOf(partition, check));
            return;
        }
        ColdReads reads = partition.log().coldReads();
        long rewrites = reads.rewrites();
        ShardMessage end = _ -> {
            boolean isCurrent = partition.log().coldReads() == reads && reads.rewrites() == rewrites;
            then.accept(isCurrent ? verdictOf(partition, check) : Verdict.OUTDATED);
        };
        threads.forFolder(FolderPaces.dirOf(partition)).submit(check::runElsewhere, _ -> shard.sendEvenIfFull(end));
    }

    /** Checks a slice on the shard, for a reader that cannot pause. Releases the slice if it is damaged. */
    public boolean admit(Partition partition, long startOffset, LogSlice slice) {
        Optional<SliceCheck> check = of(partition, startOffset, slice, false);
        check.ifPresent(SliceCheck::runHere);
        boolean isSound = check.isEmpty() || verdictOf(partition, check.get()) == Verdict.SOUND;
        if (!isSound) {
            slice.release();
        }
        return isSound;
    }

    private Verdict verdictOf(Partition partition, SliceCheck check) {
        if (check.foundDamage() && partition.isOnline()) {
            PartitionLog log = partition.log();
            log.coldReads().distrust();
            // The reader may go on at another replica, so the repair must not wait for its retry.
            if (check.fromOffset() >= log.tier().localStartOffset() && check.fromOffset() < log.logEndOffset()) {
                coldReads.scrub(partition, check.fromOffset(), check.bytes(), (_, _) -> {});
            }
        }
        return check.foundDamage() ? Verdict.DAMAGED : Verdict.SOUND;
    }

    /** Passes no more checks to other threads. */
    void stop() {
        isStopped = true;
    }
}

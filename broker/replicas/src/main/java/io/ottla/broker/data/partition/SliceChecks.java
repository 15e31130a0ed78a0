package io.ottla.broker.data.partition;

import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.storage.log.read.SliceCheck;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Checks the records in memory before they leave a partition that has other replicas. After a failed check, the reader
 * gets a storage error. Its retry gets the records before the damage, and the others after the repair. Owned by a shard.
 */
public final class SliceChecks {
    private final PartitionTable table;
    private final DiskWork threads;
    private boolean isStopped;

    SliceChecks(PartitionTable table, DiskWork threads) {
        this.table = table;
        this.threads = threads;
    }

    /** The check that a slice needs, if any. See {@link io.ottla.storage.log.read.ColdReads#beforeSending}. */
    public Optional<SliceCheck> of(Partition partition, long startOffset, LogSlice slice, boolean isForFollower) {
        return partition.leadership().replicated() && !slice.isEmpty()
                ? partition.log().coldReads().beforeSending(startOffset, slice, isForFollower)
                : Optional.empty();
    }

    /** Runs a check, and tells {@code then} on the shard if the slice is sound. Another thread runs a long check. */
    public void run(Partition partition, SliceCheck check, Consumer<Boolean> then) {
        if (check.isShort() || isStopped) {
            check.runHere();
            then.accept(hasPassed(partition, check));
        } else {
            threads.forFolder(FolderPaces.dirOf(partition))
                    .submit(
                            check::runElsewhere,
                            _ -> table.shard().sendEvenIfFull(_ -> then.accept(hasPassed(partition, check))));
        }
    }

    /** Checks a slice on the shard, for a reader that cannot pause. Releases the slice if it is damaged. */
    public boolean admit(Partition partition, long startOffset, LogSlice slice) {
        Optional<SliceCheck> check = of(partition, startOffset, slice, false);
        check.ifPresent(SliceCheck::runHere);
        boolean isSound = check.isEmpty() || hasPassed(partition, check.get());
        if (!isSound) {
            slice.release();
        }
        return isSound;
    }

    private boolean hasPassed(Partition partition, SliceCheck check) {
        if (check.foundDamage() && table.online(partition.name()) == partition) {
            PartitionLog log = partition.log();
            log.coldReads().distrust();
            // The reader may go on at another replica, so the repair must not wait for its retry.
            if (check.fromOffset() >= log.tier().localStartOffset() && check.fromOffset() < log.logEndOffset()) {
                table.coldReads().scrub(partition, check.fromOffset(), check.bytes(), (_, _) -> {});
            }
        }
        return !check.foundDamage();
    }

    /** Passes no more checks to other threads. */
    void stop() {
        isStopped = true;
    }
}

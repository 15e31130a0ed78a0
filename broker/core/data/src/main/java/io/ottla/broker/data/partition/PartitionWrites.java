package io.ottla.broker.data.partition;

import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.log.append.BackgroundWrites;
import io.ottla.storage.segment.BackgroundWrite;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Writes the staged batches of a shard's partitions. The shard writes to a quick disk itself. Other threads write to a
 * slow one, so that only its own partitions wait. Each log has one such write at a time, and the batches that arrive
 * meanwhile share the next. Owned by the shard.
 */
public final class PartitionWrites {
    /** Each write keeps a file open. Beyond this limit, the shard waits for the disk. */
    private static final int RUNNING_MAX = 256;

    private final PartitionTable table;
    private final Burst burst;
    private final Disk disk;
    private final DiskWork diskThreads;
    private final Map<BackgroundWrite, CompletableFuture<Void>> running = new HashMap<>();
    private final Map<Partition, Long> copiedBytes = new HashMap<>();
    private final FolderPaces paces;

    /** Null while writes are not timed. */
    private SlowDisks disks;

    private long allCopiedBytes;
    private boolean isStopped;

    PartitionWrites(PartitionTable table, Burst burst, Disk disk, DiskWork diskThreads) {
        this.table = table;
        this.burst = burst;
        this.disk = disk;
        this.diskThreads = diskThreads;
        this.paces = new FolderPaces(table.shard());
    }

    void reportTo(SlowDisks given) {
        disks = given;
        paces.reportTo(given);
    }

    public FolderPaces paces() {
        return paces;
    }

    /** Writes the staged batches, or has them written in the background. */
    void write(Partition partition, ShardTurn turn) {
        if (disks == null || isStopped || !partition.log().hasStaged()) {
            partition.writeStaged();
        } else if (paces.isSlow(partition)) {
            paces.waits(partition, DiskUse.WRITE, turn);
            paces.waits(partition, DiskUse.SYNC, turn);
            long endOffset = partition.log().logEndOffset();
            writeInBackground(partition);
            paces.retrySyncs(partition, disk, burst, turn);
            if (partition.log().logEndOffset() > endOffset) {
                paces.compareSyncs(partition, turn);
            }
        } else if (partition.log().writes().awaitsLongRoll()) {
            writeInBackground(partition);
        } else {
            long bytes = partition.log().writes().stagedBytes();
            long beganMs = disks.nowMs();
            partition.writeStaged();
            waited(partition, bytes, beganMs, turn);
        }
    }

    /** The clock that times the writes; 0 while they are not timed. */
    long nowMs() {
        return paces.nowMs();
    }

    /**
     * Called after an append, which may have rolled a segment or written a marker. Only a very slow one counts as a
     * write, since most appends do not reach the disk.
     */
    void appended(Partition partition, long beganMs, ShardTurn turn) {
        if (nowMs() - beganMs >= DiskUse.WRITE.verySlowMs && !isStopped && !paces.isSlow(partition)) {
            waited(partition, 0, beganMs, turn);
        }
    }

    /** Notes a write for which the shard has waited. */
    private void waited(Partition partition, long bytes, long beganMs, ShardTurn turn) {
        paces.took(partition, DiskUse.WRITE, bytes, beganMs, disks.nowMs(), turn);
        if (paces.isSlow(partition)) {
            // Requests have piled up meanwhile. Their rolls and markers would each wait for the disk.
            table.allUnsorted().forEach(any -> any.log().writes().expect());
        }
    }

    /** Writes the staged batches now, however slow the disk is. */
    public void writeNow(Partition partition, ShardTurn turn) {
        partition.writeStaged();
        burst.touch(partition, turn);
    }

    private void writeInBackground(Partition partition) {
        BackgroundWrites writes = partition.log().writes();
        countCopies(partition, writes.stagedBytes());
        if (allCopiedBytes > disks.copiedBytesMax()) {
            partition.writeStaged();
        } else {
            writes.copyBorrowed();
            if (writes.underWay().filter(running::containsKey).isEmpty()) {
                beginNext(partition, writes);
            }
        }
        countCopies(partition, writes.stagedBytes());
    }

    private void beginNext(Partition partition, BackgroundWrites writes) {
        if (!writes.advance() || running.size() >= RUNNING_MAX) {
            partition.writeStaged();
        } else if (partition.log().hasStaged()) {
            writes.begin().ifPresentOrElse(write -> run(partition, write), partition::writeStaged);
        }
    }

    private void countCopies(Partition partition, long bytes) {
        Long before = bytes == 0 ? copiedBytes.remove(partition) : copiedBytes.put(partition, bytes);
        allCopiedBytes += bytes - (before == null ? 0 : before);
    }

    private void run(Partition partition, BackgroundWrite write) {
        running.put(write, new CompletableFuture<>());
        TimedWrite timed = new TimedWrite(partition, write);
        disks.writersOf(FolderPaces.dirOf(partition)).submit(timed::run, timed::report);
    }

    /** Runs on a writer's thread. Its time leaves out the waits for that thread and for the shard. */
    private final class TimedWrite {
        private final Partition partition;
        private final BackgroundWrite write;
        private final long bytes;

        /** A roll syncs files, which takes long on a healthy disk too. */
        private final boolean counts;

        private long beganMs;
        private boolean hasWritten;

        TimedWrite(Partition partition, BackgroundWrite write) {
            this.partition = partition;
            this.write = write;
            this.bytes = partition.log().writes().stagedBytes();
            this.counts = !partition.log().writes().isRolling();
        }

        void run() {
            beganMs = disks.nowMs();
            hasWritten = write.run();
        }

        /** The log finds a failure in its write. */
        void report(Optional<Throwable> unused) {
            long stepMs = (disks.nowMs() - beganMs) / write.steps();
            table.shard().sendEvenIfFull(turn -> ended(this, stepMs, turn));
        }
    }

    private void ended(TimedWrite timed, long stepMs, ShardTurn turn) {
        Partition partition = timed.partition;
        running.remove(timed.write).complete(null);
        countCopies(partition, 0);
        if (!partition.isOnline() || isStopped) {
            return;
        }
        burst.touch(partition, turn);
        if (timed.hasWritten && timed.counts) {
            paces.took(partition, DiskUse.WRITE, timed.bytes, timed.beganMs, timed.beganMs + stepMs, turn);
        }
    }

    /** Runs {@code task} when the writes that run now have ended. */
    void afterRunning(Runnable task) {
        var unused = CompletableFuture.allOf(running.values().toArray(CompletableFuture<?>[]::new))
                .thenRun(task);
    }

    /** The threads for a partition's fsyncs. The calling thread takes their place once the broker stops, since they end. */
    public DiskWork syncersOf(Partition partition) {
        return isStopped ? DiskWork::run : diskThreads.forFolder(FolderPaces.dirOf(partition));
    }

    /** Begins no more writes in the background. Closing a log writes the rest. */
    void stop() {
        isStopped = true;
    }
}

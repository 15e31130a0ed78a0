package io.ottla.broker.data.partition;

import io.ottla.broker.shard.LineLimit;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.log.BackgroundWrite;
import io.ottla.storage.log.BackgroundWrites;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the staged batches of a shard's partitions. The shard writes to a quick disk itself. Other threads write to a
 * slow one, so that only its own partitions wait. Each log has one such write at a time, and the batches that arrive
 * meanwhile share the next. Owned by the shard.
 */
public final class PartitionWrites {
    /** Each write keeps a file open. Beyond this limit and the next, the shard waits for the disk. */
    private static final int RUNNING_MAX = 256;

    private static final long COPIED_BYTES_MAX = 16 << 20;

    /** A folder without writes counts as quick again. */
    private static final long FORGET_MS = 300_000;

    private static final Logger LOG = LoggerFactory.getLogger(PartitionWrites.class);

    private final PartitionTable table;

    /** Has only the folders with slow writes. */
    private final Map<Path, WritePace> paces = new HashMap<>();

    private final Map<BackgroundWrite, CompletableFuture<Void>> running = new HashMap<>();
    private final Map<Partition, Long> copiedBytes = new HashMap<>();
    private final LineLimit lines = new LineLimit(more -> LOG.info("Left out {} more lines about slow disks", more));

    /** Null while writes are not timed. */
    private SlowDisks disks;

    private long allCopiedBytes;
    private boolean isForgettingDue;
    private boolean isStopped;

    PartitionWrites(PartitionTable table) {
        this.table = table;
    }

    void reportTo(SlowDisks given) {
        disks = given;
    }

    public boolean isSlow(Partition partition) {
        WritePace pace = paces.isEmpty() ? null : paces.get(dirOf(partition));
        return pace != null && pace.isSlow();
    }

    /** Writes the staged batches, or has them written in the background. */
    void write(Partition partition, ShardTurn turn) {
        if (disks == null || isStopped || !partition.log().hasStaged()) {
            partition.writeStaged();
        } else if (isSlow(partition)) {
            writeInBackground(partition);
        } else {
            long beganMs = disks.nowMs();
            partition.writeStaged();
            note(partition, disks.nowMs() - beganMs, turn);
        }
    }

    /** Writes the staged batches now, however slow the disk is. */
    public void writeNow(Partition partition, ShardTurn turn) {
        partition.writeStaged();
        table.touch(partition, turn);
    }

    private void writeInBackground(Partition partition) {
        BackgroundWrites writes = partition.log().writes();
        countCopies(partition, writes.stagedBytes());
        if (allCopiedBytes > COPIED_BYTES_MAX
                || !writes.advance()
                || !partition.log().hasStaged()) {
            partition.writeStaged();
        } else if (!writes.isUnderWay()) {
            Optional<BackgroundWrite> next = running.size() < RUNNING_MAX ? writes.begin() : Optional.empty();
            next.ifPresentOrElse(write -> run(partition, write), partition::writeStaged);
        }
        countCopies(partition, writes.stagedBytes());
    }

    private void countCopies(Partition partition, long bytes) {
        Long before = bytes == 0 ? copiedBytes.remove(partition) : copiedBytes.put(partition, bytes);
        allCopiedBytes += bytes - (before == null ? 0 : before);
    }

    private void run(Partition partition, BackgroundWrite write) {
        running.put(write, new CompletableFuture<>());
        TimedWrite timed = new TimedWrite(partition, write);
        disks.writersOf(dirOf(partition)).submit(timed::run, timed::report);
    }

    /** Runs on a writer's thread. Its time leaves out the waits for that thread and for the shard. */
    private final class TimedWrite {
        private final Partition partition;
        private final BackgroundWrite write;
        private long beganMs;
        private boolean hasWritten;

        TimedWrite(Partition partition, BackgroundWrite write) {
            this.partition = partition;
            this.write = write;
        }

        void run() {
            beganMs = disks.nowMs();
            hasWritten = write.run();
        }

        /** The log finds a failure in its write. */
        void report(Optional<Throwable> unused) {
            long tookMs = disks.nowMs() - beganMs;
            table.shard().sendEvenIfFull(turn -> ended(this, tookMs, turn));
        }
    }

    private void ended(TimedWrite timed, long tookMs, ShardTurn turn) {
        Partition partition = timed.partition;
        running.remove(timed.write).complete(null);
        countCopies(partition, 0);
        if (table.online(partition.name()) != partition || isStopped) {
            return;
        }
        table.touch(partition, turn);
        if (timed.hasWritten) {
            note(partition, tookMs, turn);
        }
    }

    private void note(Partition partition, long tookMs, ShardTurn turn) {
        if (tookMs < WritePace.SLOW_MS && paces.isEmpty()) {
            return;
        }
        Path dir = dirOf(partition);
        WritePace pace = paces.computeIfAbsent(dir, any -> new WritePace());
        boolean wasSlow = pace.isSlow();
        pace.wrote(tookMs, disks.nowMs());
        if (pace.isClear()) {
            paces.remove(dir);
        }
        if (pace.isSlow() != wasSlow) {
            publish();
        }
        if (pace.isSlow() && !wasSlow && lines.admits(turn)) {
            LOG.info(
                    "The disk of {} is slow: a write took {} ms. If that lasts, check the device and its load",
                    dir,
                    tookMs);
        }
        forgetLater(turn);
    }

    private void forgetLater(ShardTurn turn) {
        if (isForgettingDue || paces.isEmpty()) {
            return;
        }
        isForgettingDue = true;
        turn.timers().at(turn.nowMs() + FORGET_MS / 10, nowMs -> {
            isForgettingDue = false;
            paces.values().removeIf(pace -> disks.nowMs() - pace.lastWriteMs() > FORGET_MS);
            publish();
            forgetLater(turn);
        });
    }

    private void publish() {
        disks.found(
                table.shard(),
                paces.keySet().stream().filter(dir -> paces.get(dir).isSlow()).toList());
    }

    /** Runs {@code task} when the writes that run now have ended. */
    void afterRunning(Runnable task) {
        var unused = CompletableFuture.allOf(running.values().toArray(CompletableFuture<?>[]::new))
                .thenRun(task);
    }

    /** Begins no more writes in the background. Closing a log writes the rest. */
    void stop() {
        isStopped = true;
    }

    private static Path dirOf(Partition partition) {
        return partition.log().folder().getParent();
    }
}

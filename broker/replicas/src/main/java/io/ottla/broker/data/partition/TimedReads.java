package io.ottla.broker.data.partition;

import io.ottla.broker.shard.ShardMessage;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.log.read.ColdRead;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Runs the cold reads of a shard on the threads of their data folders, and tells {@link FolderPaces} how long they take.
 * A read that goes on and on counts as one very slow read after the other. Owned by the shard.
 */
final class TimedReads {
    private static final long LOOK_EVERY_MS = 1_000;
    private static final long NOT_YET = Long.MAX_VALUE;

    private final PartitionTable table;
    private final DiskWork threads;
    private final Set<Read> open = new LinkedHashSet<>();

    /** The folders with a read that seems stuck. Other reads do not speak for them, since they may find cached pages. */
    private final Set<Path> stuckDirs = new HashSet<>();

    private boolean isLookDue;

    private final class Read {
        private final Partition partition;
        private final ColdRead work;
        private final boolean isAwaited;
        private final long askedMs = paces().nowMs();
        private volatile long beganMs = NOT_YET;
        private volatile long endedMs = NOT_YET;
        private long countedToMs = Long.MIN_VALUE;

        Read(Partition partition, ColdRead work, boolean isAwaited) {
            this.partition = partition;
            this.work = work;
            this.isAwaited = isAwaited;
        }

        void run() {
            beganMs = paces().nowMs();
            work.run();
        }

        long uncountedFromMs() {
            return Math.max(beganMs, countedToMs);
        }

        void count(long bytes, long untilMs, ShardTurn turn) {
            paces().took(partition, DiskUse.READ, bytes, uncountedFromMs(), untilMs, turn);
            countedToMs = untilMs;
        }
    }

    TimedReads(PartitionTable table, DiskWork threads) {
        this.table = table;
        this.threads = threads;
    }

    private FolderPaces paces() {
        return table.writes().paces();
    }

    /** Runs a read that a client waits for. The shard then gets {@code ended}. */
    void runAwaited(Partition partition, ColdRead work, ShardMessage ended) {
        run(new Read(partition, work, true), ended);
    }

    /** Runs a read ahead, or one of the scrub. */
    void runAside(Partition partition, ColdRead work, ShardMessage ended) {
        run(new Read(partition, work, false), ended);
    }

    private void run(Read read, ShardMessage ended) {
        open.add(read);
        if (!isLookDue) {
            isLookDue = true;
            table.shard().sendEvenIfFull(this::lookLater);
        }
        threads.forFolder(FolderPaces.dirOf(read.partition)).submit(read::run, outcome -> {
            read.endedMs = paces().nowMs();
            table.shard().sendEvenIfFull(ended);
            table.shard().sendEvenIfFull(turn -> noteEnded(read, turn));
        });
    }

    private void noteEnded(Read read, ShardTurn turn) {
        open.remove(read);
        if (!stuckDirs.contains(FolderPaces.dirOf(read.partition))) {
            read.count(read.work.readBytes(), read.endedMs, turn);
        }
    }

    private void lookLater(ShardTurn turn) {
        turn.timers().at(turn.nowMs() + LOOK_EVERY_MS, nowMs -> look(turn));
    }

    private void look(ShardTurn turn) {
        long nowMs = paces().nowMs();
        long overdueMs = nowMs - DiskUse.READ.verySlowMs;
        stuckDirs.clear();
        for (Read read : open) {
            if (read.endedMs == NOT_YET && read.beganMs <= overdueMs) {
                stuckDirs.add(FolderPaces.dirOf(read.partition));
                if (read.uncountedFromMs() <= overdueMs) {
                    read.count(0, nowMs, turn);
                }
            }
            if (read.isAwaited && read.askedMs <= overdueMs && table.online(read.partition.name()) == read.partition) {
                paces().waits(read.partition, DiskUse.READ, turn);
            }
        }
        isLookDue = !open.isEmpty();
        if (isLookDue) {
            lookLater(turn);
        }
    }
}

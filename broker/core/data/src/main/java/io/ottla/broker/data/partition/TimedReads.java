package io.ottla.broker.data.partition;

import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardMessage;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.job.DiskJobs;
import io.ottla.storage.job.DiskShare;
import io.ottla.storage.log.read.ColdRead;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Runs the cold reads of a shard on the threads of their data folders, and tells {@link FolderPaces} how long they take.
 * A read that goes on and on counts as one very slow read after the other. Reads of history first pass a
 * {@link HistoryQueue}. Owned by the shard.
 */
final class TimedReads {
    private static final long LOOK_EVERY_MS = 1_000;

    /** The pace holds a client back for no longer, so that its request does not time out. */
    private static final long PACED_MS_MAX = 4_000;

    private static final long NOT_YET = Long.MAX_VALUE;

    private final Shard shard;
    private final FolderPaces paces;
    private final DiskJobs jobs;
    private final DiskWork threads;
    private final Set<Read> open = new LinkedHashSet<>();

    /** The folders with a read that seems stuck. Other reads do not speak for them, since they may find cached pages. */
    private final Set<Path> stuckDirs = new HashSet<>();

    private final Map<QueueKey, HistoryQueue<Read>> queues = new LinkedHashMap<>();

    /** The newest open read ahead of each partition. */
    private final Map<Partition, Read> aheads = new HashMap<>();

    private boolean isLookDue;

    /** Copies and replays have a queue each, so that a replay of many partitions cannot starve a replica. */
    enum Kind {
        /** Starts at once. */
        URGENT,
        /** A replica catches up, at the pace of the disk. */
        COPY,
        /** A client reads old records. A pace would prolong the replay without helping producers. */
        REPLAY
    }

    private record QueueKey(Path dir, Kind kind) {}

    private final class Read {
        private final Partition partition;
        private final ColdRead work;
        private final ShardMessage ended;
        private final List<ShardMessage> joined = new ArrayList<>();

        /** Null for an urgent read. */
        private HistoryQueue<Read> queue;

        private long awaitedSinceMs = NOT_YET;
        private volatile long beganMs = NOT_YET;
        private volatile long endedMs = NOT_YET;
        private long countedToMs = Long.MIN_VALUE;

        Read(Partition partition, ColdRead work, ShardMessage ended) {
            this.partition = partition;
            this.work = work;
            this.ended = ended;
        }

        void run() {
            beganMs = paces.nowMs();
            work.run();
        }

        /** A read ahead that a client has joined counts from its beginning. */
        boolean holdsUpClientSince(long timeMs) {
            return awaitedSinceMs != NOT_YET && Math.min(awaitedSinceMs, beganMs) <= timeMs;
        }

        long uncountedFromMs() {
            return Math.max(beganMs, countedToMs);
        }

        void count(long bytes, long untilMs, ShardTurn turn) {
            paces.took(partition, DiskUse.READ, bytes, uncountedFromMs(), untilMs, turn);
            countedToMs = untilMs;
        }
    }

    TimedReads(Shard shard, FolderPaces paces, DiskJobs jobs, DiskWork threads) {
        this.shard = shard;
        this.paces = paces;
        this.jobs = jobs;
        this.threads = threads;
    }

    /** Runs a read that a client waits for. The shard then gets {@code ended}. */
    void runAwaited(Partition partition, ColdRead work, Kind kind, ShardMessage ended) {
        Read read = new Read(partition, work, ended);
        read.awaitedSinceMs = paces.nowMs();
        run(read, kind);
    }

    void runAhead(Partition partition, ColdRead work, Kind kind, ShardMessage ended) {
        Read read = new Read(partition, work, ended);
        aheads.put(partition, read);
        run(read, kind);
    }

    /** Runs a read of a job, which keeps to the disk's pace by itself. */
    void runAside(Partition partition, ColdRead work, ShardMessage ended) {
        run(new Read(partition, work, ended), Kind.URGENT);
    }

    /** Sends {@code ended} after the read ahead that may make {@code work} needless. Returns false if there is none. */
    boolean joinAhead(Partition partition, ColdRead work, ShardMessage ended) {
        Read ahead = aheads.get(partition);
        if (ahead == null || !ahead.work.mayCover(work)) {
            return false;
        }
        ahead.joined.add(ended);
        ahead.awaitedSinceMs = Math.min(ahead.awaitedSinceMs, paces.nowMs());
        if (ahead.queue != null) {
            ahead.queue.promote(ahead);
        }
        return true;
    }

    /** Starts the reads that clients wait for, and drops the others that have not started. The threads end soon. */
    void stop() {
        queues.values().forEach(HistoryQueue::stop);
    }

    private void run(Read read, Kind kind) {
        open.add(read);
        if (!isLookDue) {
            isLookDue = true;
            shard.sendEvenIfFull(this::lookLater);
        }
        Path dir = FolderPaces.dirOf(read.partition);
        if (kind != Kind.URGENT) {
            read.queue = queues.computeIfAbsent(new QueueKey(dir, kind), key -> newQueue(dir, kind));
            read.queue.add(read, read.awaitedSinceMs != NOT_YET);
        } else {
            start(read, threads.forFolder(dir));
        }
    }

    private HistoryQueue<Read> newQueue(Path dir, Kind kind) {
        Optional<DiskShare> pace = kind == Kind.COPY ? Optional.of(jobs.shareOf(dir)) : Optional.empty();
        return new HistoryQueue<>(pace, due -> start(due, threads.forHistory(dir)));
    }

    private void start(Read read, DiskWork pool) {
        pool.submit(read::run, outcome -> {
            read.endedMs = paces.nowMs();
            shard.sendEvenIfFull(read.ended);
            shard.sendEvenIfFull(turn -> noteEnded(read, turn));
        });
    }

    private void noteEnded(Read read, ShardTurn turn) {
        open.remove(read);
        aheads.remove(read.partition, read);
        read.joined.forEach(shard::sendEvenIfFull);
        if (read.queue != null) {
            read.queue.ended(read.work.readBytes(), turn);
        }
        if (!stuckDirs.contains(FolderPaces.dirOf(read.partition))) {
            read.count(read.work.readBytes(), read.endedMs, turn);
        }
    }

    private void lookLater(ShardTurn turn) {
        turn.timers().at(turn.nowMs() + LOOK_EVERY_MS, nowMs -> look(turn));
    }

    private void look(ShardTurn turn) {
        long nowMs = paces.nowMs();
        long overdueMs = nowMs - DiskUse.READ.verySlowMs;
        stuckDirs.clear();
        for (Read read : open) {
            if (read.endedMs == NOT_YET && read.beganMs <= overdueMs) {
                stuckDirs.add(FolderPaces.dirOf(read.partition));
                if (read.uncountedFromMs() <= overdueMs) {
                    read.count(0, nowMs, turn);
                }
            }
            if (read.queue != null && read.awaitedSinceMs <= nowMs - PACED_MS_MAX) {
                read.queue.start(read);
            }
            if (read.holdsUpClientSince(overdueMs) && read.partition.isOnline()) {
                paces.waits(read.partition, DiskUse.READ, turn);
            }
        }
        isLookDue = !open.isEmpty();
        if (isLookDue) {
            lookLater(turn);
        }
    }
}

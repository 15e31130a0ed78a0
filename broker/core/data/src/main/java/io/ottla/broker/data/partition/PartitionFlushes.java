package io.ottla.broker.data.partition;

import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.log.Shortage;
import io.ottla.storage.log.flush.FlushTask;
import io.ottla.storage.segment.FileBudget;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Flushes the logs of one shard in the background. A running flush keeps files open, in addition to those of the file
 * pool. So only a few flushes run at once. The other partitions wait here. Owned by the shard.
 */
final class PartitionFlushes {
    /** Enough to keep the disk threads busy. */
    static final int AT_A_TIME = 16;

    /** A data folder may always run this many, so that the flushes of a sick disk do not hold up the others. */
    private static final int FOR_EACH_FOLDER = 4;

    /** The pause before a flush is tried again after a shortage, such as a full disk. */
    private static final long PAUSE_MS = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(PartitionFlushes.class);

    private final Shard shard;
    private final PartitionFailures failures;
    private final Burst burst;
    private final FolderPaces paces;
    private final FileBudget files;
    private final DiskWork threads;
    private final Map<Path, Folder> folders = new LinkedHashMap<>();

    /** The number of partitions that wait, in all folders. */
    private int waiting;

    /**
     * Partitions in their pause after a shortage. Without this set, every append during the pause would start retries
     * of its own.
     */
    private final Set<Partition> pausing = new HashSet<>();

    /** The ends of the flushes that run. */
    private final Map<FlushTask, CompletableFuture<Void>> running = new HashMap<>();

    private final List<Runnable> awaitingAnEnd = new ArrayList<>();

    /** Null until a flush fits a journal. */
    private JournaledFlushes journaled;

    /** The running flushes that are in a journal. They need no thread, so they do not count for {@link #AT_A_TIME}. */
    private int inJournals;

    private boolean stopped;

    private static final class Folder {
        /** Partitions that may need a flush, first come, first served. */
        private final SequencedSet<Partition> waiting = new LinkedHashSet<>();

        private int running;
    }

    /** A running flush. The thread that runs it notes the times, so they leave out the wait for the shard. */
    final class Flush {
        final FlushTask task;
        private final Partition partition;
        private final Folder folder;
        private final boolean isAwaited;
        private long beganMs;
        private long endedMs;

        private Flush(Partition partition, FlushTask task) {
            this.partition = partition;
            this.task = task;
            this.folder = folderOf(partition);
            this.isAwaited = partition.log().flushes().isAwaited();
        }

        void noteBegun() {
            beganMs = paces.nowMs();
        }

        void noteEnded() {
            endedMs = paces.nowMs();
        }

        private void run() {
            noteBegun();
            task.run();
            noteEnded();
        }
    }

    PartitionFlushes(
            Shard shard,
            PartitionFailures failures,
            Burst burst,
            FolderPaces paces,
            FileBudget files,
            DiskWork threads) {
        this.shard = shard;
        this.failures = failures;
        this.burst = burst;
        this.paces = paces;
        this.files = files;
        this.threads = threads;
    }

    /**
     * Flushes a partition if a flush is due. The flush may have to wait for its turn. The shard gets a message when a
     * flush in the background has ended. After {@link #stop}, the flush ends before this method returns.
     */
    void flushIfDue(Partition partition, ShardTurn turn) {
        if (!pausing.isEmpty() && pausing.contains(partition)) {
            return;
        }
        if (stopped || (hasRoom() && waiting == 0) || folderOf(partition).running < FOR_EACH_FOLDER) {
            begin(partition, turn);
        } else if (folderOf(partition).waiting.add(partition)) {
            waiting++;
        }
    }

    private Folder folderOf(Partition partition) {
        return folders.computeIfAbsent(FolderPaces.dirOf(partition), any -> new Folder());
    }

    private boolean hasRoom() {
        return running.size() - inJournals < AT_A_TIME && (inJournals < AT_A_TIME || inJournals < files.filesMax() / 2);
    }

    /** Runs {@code task} once, when the next flush has ended. */
    void afterNext(Runnable task) {
        awaitingAnEnd.add(task);
    }

    /** True if the last flush of a partition met a shortage, and is tried again after a pause. */
    boolean isPostponed(Partition partition) {
        return pausing.contains(partition);
    }

    /** Runs {@code task} when the flushes that run now have ended. */
    void afterRunning(Runnable task) {
        var unused = CompletableFuture.allOf(running.values().toArray(CompletableFuture<?>[]::new))
                .thenRun(task);
    }

    /** Begins no more flushes in the background, and drops those that wait. Closing the logs flushes the rest. */
    void stop() {
        stopped = true;
        folders.values().forEach(folder -> folder.waiting.clear());
        waiting = 0;
        if (journaled != null) {
            journaled.submit();
        }
    }

    private void begin(Partition partition, ShardTurn turn) {
        try {
            partition.log().flushes().due(turn.nowMs()).ifPresent(task -> run(partition, task, turn));
        } catch (Shortage shortage) {
            LOG.warn("Postponed the flush of {}: {}", partition, shortage.getMessage());
            tryLater(partition, turn);
        }
    }

    private void tryLater(Partition partition, ShardTurn turn) {
        pausing.add(partition);
        turn.timers().at(turn.nowMs() + PAUSE_MS, nowMs -> {
            pausing.remove(partition);
            burst.touch(partition, turn);
        });
    }

    private void run(Partition partition, FlushTask task, ShardTurn turn) {
        if (stopped) {
            // The log can be closed only after this flush.
            task.run();
            partition.log().flushes().complete(task);
            return;
        }
        running.put(task, new CompletableFuture<>());
        Flush flush = new Flush(partition, task);
        flush.folder.running++;
        if (task.fitsJournal()) {
            journaled = journaled == null ? new JournaledFlushes(shard, this::ended) : journaled;
            journaled.add(flush, turn);
            inJournals++;
        } else {
            threads.forFolder(FolderPaces.dirOf(partition))
                    .submit(flush::run, outcome -> shard.sendEvenIfFull(later -> ended(flush, outcome, later)));
        }
    }

    private void ended(Flush flush, Optional<Throwable> failure, ShardTurn turn) {
        Partition partition = flush.partition;
        FlushTask task = flush.task;
        flush.folder.running--;
        inJournals -= task.fitsJournal() ? 1 : 0;
        running.remove(task).complete(null);
        if (failure.isPresent()) {
            failures.failed(partition, failure.get(), turn);
        } else if (partition.isOnline()) {
            partition.log().flushes().complete(task);
            if (flush.isAwaited) {
                paces.took(partition, DiskUse.SYNC, 0, flush.beganMs, flush.endedMs, turn);
                paces.waits(partition, DiskUse.SYNC, turn);
            }
            if (task.hasMissedFile()) {
                failures.checkFiles(partition, turn);
            }
            if (task.isPostponed()) {
                tryLater(partition, turn);
            } else {
                // Answers the producers that waited for this flush, and starts the next one if it is due.
                burst.touch(partition, turn);
            }
        }
        if (waiting > 0) {
            List.copyOf(folders.values()).forEach(folder -> beginWaiting(folder, turn));
        }
        for (int count = awaitingAnEnd.size(); count > 0; count--) {
            awaitingAnEnd.removeFirst().run();
        }
    }

    private void beginWaiting(Folder folder, ShardTurn turn) {
        while ((hasRoom() || folder.running < FOR_EACH_FOLDER) && !folder.waiting.isEmpty()) {
            Partition partition = folder.waiting.removeFirst();
            waiting--;
            if (partition.isOnline()) {
                failures.guarded(partition, turn, () -> begin(partition, turn));
            }
        }
    }
}

package io.ottla.broker.data.partition;

import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.log.Shortage;
import io.ottla.storage.log.flush.FlushTask;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    /** The pause before a flush is tried again after a shortage, such as a full disk. */
    private static final long PAUSE_MS = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(PartitionFlushes.class);

    private final PartitionTable table;
    private final DiskWork threads;
    /** Partitions that may need a flush, first come, first served. */
    private final Set<Partition> waiting = new LinkedHashSet<>();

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

    PartitionFlushes(PartitionTable table, DiskWork threads) {
        this.table = table;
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
        if (stopped || (hasRoom() && waiting.isEmpty())) {
            begin(partition, turn);
        } else {
            waiting.add(partition);
        }
    }

    private boolean hasRoom() {
        return running.size() - inJournals < AT_A_TIME
                && (inJournals < AT_A_TIME
                        || inJournals < table.environment().files().budget().filesMax() / 2);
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
        waiting.clear();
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
            table.touch(partition, turn);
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
        if (task.fitsJournal()) {
            journaled = journaled == null ? new JournaledFlushes(table.shard(), this::ended) : journaled;
            journaled.add(partition, task, turn);
            inJournals++;
        } else {
            threads.submit(
                    task::run,
                    outcome -> table.shard().sendEvenIfFull(later -> ended(partition, task, outcome, later)));
        }
    }

    private void ended(Partition partition, FlushTask task, Optional<Throwable> failure, ShardTurn turn) {
        inJournals -= task.fitsJournal() ? 1 : 0;
        running.remove(task).complete(null);
        if (failure.isPresent()) {
            table.failures().failed(partition, failure.get(), turn);
        } else if (table.online(partition.name()) == partition) {
            partition.log().flushes().complete(task);
            if (task.isPostponed()) {
                tryLater(partition, turn);
            } else {
                // Answers the producers that waited for this flush, and starts the next one if it is due.
                table.touch(partition, turn);
            }
        }
        beginWaiting(turn);
        for (int count = awaitingAnEnd.size(); count > 0; count--) {
            awaitingAnEnd.removeFirst().run();
        }
    }

    private void beginWaiting(ShardTurn turn) {
        while (hasRoom() && !waiting.isEmpty()) {
            Iterator<Partition> first = waiting.iterator();
            Partition partition = first.next();
            first.remove();
            if (table.online(partition.name()) == partition) {
                table.failures().guarded(partition, turn, () -> begin(partition, turn));
            }
        }
    }
}

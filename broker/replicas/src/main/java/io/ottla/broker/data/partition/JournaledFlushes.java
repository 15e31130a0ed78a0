package io.ottla.broker.data.partition;

import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.journal.Journal;
import io.ottla.storage.journal.JournalEntry;
import io.ottla.storage.log.flush.FlushTask;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Hands the flushes of a burst to their journals together, so that they share one fsync and one answer. Owned by a shard. */
final class JournaledFlushes {
    private final Shard shard;
    private final Listener listener;
    private final Map<Journal, List<Flush>> gathered = new LinkedHashMap<>();

    private record Flush(Partition partition, FlushTask task) {}

    /** Is called on the shard. */
    @FunctionalInterface
    interface Listener {
        void ended(Partition partition, FlushTask task, Optional<Throwable> failure, ShardTurn turn);
    }

    JournaledFlushes(Shard shard, Listener listener) {
        this.shard = shard;
        this.listener = listener;
    }

    void add(Partition partition, FlushTask task, ShardTurn turn) {
        if (gathered.isEmpty()) {
            turn.atEndOfBurst(ended -> submit());
        }
        gathered.computeIfAbsent(task.journal(), any -> new ArrayList<>()).add(new Flush(partition, task));
    }

    void submit() {
        gathered.forEach(this::submit);
        gathered.clear();
    }

    private void submit(Journal journal, List<Flush> flushes) {
        List<JournalEntry> entries = new ArrayList<>(flushes.size());
        flushes.forEach(flush -> entries.add(flush.task().entry()));
        journal.submit(entries, failure -> {
            flushes.forEach(flush -> flush.task().endInJournal(failure.isEmpty()));
            shard.sendEvenIfFull(
                    turn -> flushes.forEach(flush -> listener.ended(flush.partition(), flush.task(), failure, turn)));
        });
    }
}

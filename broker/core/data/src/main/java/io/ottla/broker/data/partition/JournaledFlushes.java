package io.ottla.broker.data.partition;

import io.ottla.broker.data.partition.PartitionFlushes.Flush;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.journal.Journal;
import io.ottla.storage.journal.JournalEntry;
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

    /** Is called on the shard. */
    @FunctionalInterface
    interface Listener {
        void ended(Flush flush, Optional<Throwable> failure, ShardTurn turn);
    }

    JournaledFlushes(Shard shard, Listener listener) {
        this.shard = shard;
        this.listener = listener;
    }

    void add(Flush flush, ShardTurn turn) {
        if (gathered.isEmpty()) {
            turn.atEndOfBurst(ended -> submit());
        }
        gathered.computeIfAbsent(flush.task.journal(), any -> new ArrayList<>()).add(flush);
    }

    void submit() {
        gathered.forEach(this::submit);
        gathered.clear();
    }

    private void submit(Journal journal, List<Flush> flushes) {
        List<JournalEntry> entries = new ArrayList<>(flushes.size());
        flushes.forEach(flush -> entries.add(flush.task.entry()));
        flushes.forEach(Flush::noteBegun);
        journal.submit(entries, failure -> {
            flushes.forEach(flush -> flush.task.endInJournal(failure.isEmpty()));
            flushes.forEach(Flush::noteEnded);
            shard.sendEvenIfFull(turn -> flushes.forEach(flush -> listener.ended(flush, failure, turn)));
        });
    }
}

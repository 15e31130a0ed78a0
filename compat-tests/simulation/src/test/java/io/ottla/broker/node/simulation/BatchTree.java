package io.ottla.broker.node.simulation;

import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.storage.epoch.EpochEntry;
import io.ottla.wire.batch.RecordBatch;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * All batches that the replicas of a partition ever had. An epoch and an offset name one batch for ever, and each batch
 * has one predecessor. So every log is a path in this tree, also after an unclean election or a restore.
 */
final class BatchTree {
    private final Map<OffsetAndEpoch, RecordBatch> batches = new HashMap<>();
    private final IdentityHashMap<RecordBatch, RecordBatch> predecessors = new IdentityHashMap<>();
    private final Set<Long> starts = new HashSet<>();

    /** Adds a batch unless it is known, and returns its one instance. */
    RecordBatch add(RecordBatch batch) {
        for (long offset = batch.baseOffset(); offset < batch.nextOffset(); offset++) {
            batches.putIfAbsent(new OffsetAndEpoch(offset, batch.partitionLeaderEpoch()), batch);
        }
        RecordBatch known = at(batch.baseOffset(), batch.partitionLeaderEpoch()).orElseThrow();
        if (!known.bytes().equals(batch.bytes())) {
            throw new AssertionError("two batches have the same epoch and offset: " + known + " and " + batch);
        }
        return known;
    }

    Optional<RecordBatch> at(long offset, int epoch) {
        return Optional.ofNullable(batches.get(new OffsetAndEpoch(offset, epoch)));
    }

    void noteStart(long logStartOffset) {
        starts.add(logStartOffset);
    }

    /**
     * The batch with an offset before a log's first epoch. An unclean election can bring back records that an earlier
     * leader had deleted, and the uploads of that leader name no epochs before its start.
     */
    Optional<RecordBatch> before(EpochEntry first, long offset) {
        Optional<RecordBatch> batch =
                starts.contains(first.startOffset()) ? at(first.startOffset(), first.epoch()) : Optional.empty();
        while (batch.isPresent() && batch.get().baseOffset() > offset) {
            batch = batch.map(predecessors::get);
        }
        return batch;
    }

    /** Notes that a log has these batches in a row. Returns false if another log disagrees. */
    boolean link(RecordBatch before, RecordBatch batch) {
        return predecessors.computeIfAbsent(batch, first -> before) == before;
    }
}

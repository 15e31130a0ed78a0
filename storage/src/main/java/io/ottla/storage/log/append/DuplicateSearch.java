package io.ottla.storage.log.append;

import io.ottla.storage.log.state.LogHealth;
import io.ottla.storage.log.state.Segments;
import io.ottla.storage.producer.AppendVerdict;
import io.ottla.storage.producer.ProducerAppend;
import io.ottla.storage.segment.BatchVisitor;
import io.ottla.storage.segment.LogSegment;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.util.Optional;

/**
 * Looks in the log for a batch that its producer sends again. A producer may repeat its last five batches, but a
 * snapshot has only the last one. If one of the others were refused after a restart, the producer would send them all
 * with a new epoch, and the log would have them twice. Made for one search, on the log's thread.
 */
final class DuplicateSearch implements BatchVisitor {
    /** The search goes backwards through the log, by this many offsets at a time. */
    static final int STEP_OFFSETS = 4_096;

    /**
     * No further step begins after this many batches, which limits the wait for the disk. Enough for 200 producers that
     * each had five batches in flight.
     */
    static final int BATCHES_MAX = 1_000;

    private final ProducerAppend.Records wanted;
    private final LogHealth health;
    private Optional<AppendVerdict> found = Optional.empty();
    /** The batches that were seen. Each step counts as one more, since compaction may have left it without any. */
    private int batches;

    private DuplicateSearch(ProducerAppend.Records wanted, LogHealth health) {
        this.wanted = wanted;
        this.health = health;
    }

    /** Returns the verdict {@link AppendVerdict.Duplicate} if the log has {@code records} before {@code endOffset}. */
    static Optional<AppendVerdict> find(
            ProducerAppend.Records records, long endOffset, Segments segments, LogHealth health) throws IOException {
        DuplicateSearch search = new DuplicateSearch(records, health);
        long end = endOffset;
        while (end > segments.first().baseOffset() && search.found.isEmpty() && search.batches < BATCHES_MAX) {
            LogSegment segment = segments.get(segments.floor(end - 1));
            long start = Math.max(segment.baseOffset(), end - STEP_OFFSETS);
            segment.forEachBatch(start, end, search);
            search.batches++;
            end = start;
        }
        return search.found;
    }

    /** The wanted batch may be among the damaged ones, so the {@link ProducerDoubts} must know of them. */
    @Override
    public void passDamage(long fromOffset, long toOffset) {
        health.noteDamage(fromOffset, toOffset);
    }

    @Override
    public void visit(LogSegment segment, RecordBatch batch, int position) {
        batches++;
        if (batch.producerId() == wanted.producerId()
                && batch.producerEpoch() == wanted.producerEpoch()
                && batch.baseSequence() == wanted.firstSequence()
                && batch.lastSequence() == wanted.lastSequence()) {
            found = Optional.of(
                    new AppendVerdict.Duplicate(batch.baseOffset(), batch.lastOffset(), batch.maxTimestamp()));
        }
    }
}

package io.ottla.storage.log.recovery;

import io.ottla.storage.log.state.ProducerAppends;
import io.ottla.storage.segment.BatchVisitor;
import io.ottla.storage.segment.LogSegment;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.util.Optional;

/**
 * Builds the epochs, the producers and the health from the batches of one segment.
 *
 * @param nextBaseOffset that of the next segment; 0 if there is none
 */
record RecoveredBatches(FoundLog found, EpochRecovery epochs, ProducerRecovery producers, long nextBaseOffset)
        implements BatchVisitor {
    @Override
    public void visit(LogSegment in, RecordBatch batch, int position) throws IOException {
        epochs.note(batch);
        producers.apply(in, batch, position);
    }

    @Override
    public boolean doubts(RecordBatch header) {
        return ProducerAppends.isNews(header, producers.producers());
    }

    @Override
    public void passDamagedBatch(RecordBatch header) {
        epochs.note(header);
        producers.producers().advanceTo(header.nextOffset());
        passDamage(header.baseOffset(), header.nextOffset());
    }

    @Override
    public void passDamagedMarker(long producerId, long offset) {
        producers.producers().applyDamagedMarker(producerId, offset);
    }

    @Override
    public void passDamage(long fromOffset, long toOffset) {
        found.health().noteDamage(fromOffset, toOffset);
    }

    @Override
    public long knownDamageEnd(long offset) {
        return found.knownDamageEnd(offset);
    }

    @Override
    public boolean passesBadSectors() {
        return found.request().keepsBatchesAfterBadSectors();
    }

    /** With an offset or a leader epoch that is too high, the log would seem to be the best one of its partition. */
    @Override
    public Optional<String> doubtLast(RecordBatch batch, long dueOffset) {
        if (!found.hasOtherReplicas()) {
            return Optional.empty();
        }
        long storedEndOffset =
                Math.max(found.request().recoveryPoint(), found.expected().highWatermark());
        if (batch.baseOffset() > dueOffset && batch.nextOffset() > Math.max(nextBaseOffset, storedEndOffset)) {
            return Optional.of("it begins at offset " + batch.baseOffset() + ", but " + dueOffset + " was expected");
        }
        int epoch = batch.partitionLeaderEpoch();
        return epochs.isNew(epoch) && epoch > found.expected().leaderEpoch()
                ? Optional.of("no leader has had its epoch " + epoch)
                : Optional.empty();
    }
}

package io.ottla.storage.compaction;

import io.ottla.storage.producer.ProducerSnapshot;
import io.ottla.wire.batch.RecordBatch;

/**
 * Tells which batches are the last ones of their producers. Compaction may remove the records of such a batch, but
 * keeps its header. Recovery needs the producer's epoch and sequence from this header. Immutable.
 */
public final class LastRecords {
    private final ProducerSnapshot producers;

    public LastRecords(ProducerSnapshot snapshot) {
        producers = snapshot;
    }

    boolean include(RecordBatch batch) {
        if (!batch.hasProducerId()) {
            return false;
        }
        ProducerSnapshot.Entry producer = producers.find(batch.producerId()).orElse(null);
        if (producer == null) {
            return false;
        }
        if (producer.lastOffset() >= 0) {
            return batch.lastOffset() == producer.lastOffset();
        }
        // No records with the producer's epoch are known, only a marker. Recovery reads the epoch from this marker.
        return batch.isControl() && batch.producerEpoch() == producer.epoch();
    }
}

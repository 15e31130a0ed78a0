package io.ottla.broker.data.deadletter;

import io.ottla.broker.data.partition.Arrival;
import io.ottla.broker.data.partition.Batches;
import io.ottla.broker.data.partition.ColdReadGate;
import io.ottla.broker.data.partition.Isolation;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.WaitingReader;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.log.read.AtLeast;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchRules;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Makes one {@link LetterBatch}. It finds the records on the shard, and leaves reading and compression to another thread.
 * One of the two listeners is called, on either thread.
 *
 * @param letters with rising offsets
 * @param onFault gets the description of a fault that may pass
 */
record Composition(
        ColdReadGate coldReads,
        List<Letter> letters,
        BatchRules rules,
        Destination.Copy copy,
        Consumer<LetterBatch> onBatch,
        Consumer<String> onFault) {
    void begin(Partition source, ShardTurn turn) {
        long startOffset = Math.max(letters.getFirst().offset(), source.log().logStartOffset());
        if (copy != Destination.Copy.NOTHING && startOffset < source.log().logEndOffset()) {
            coldReads.read(source.name(), startOffset, LetterBatch.BYTES_MAX, turn, new SourceReader(turn.nowMs()));
        } else {
            build(letters, Optional.empty(), turn.nowMs());
        }
    }

    private void build(List<Letter> first, Optional<LogSlice> slice, long nowMs) {
        Runnable work = () -> {
            ByteBuffer piece = slice.map(LogSlice::toBuffer).orElse(ByteBuffer.allocate(0));
            onBatch.accept(LetterBatch.of(first, piece, rules, copy, nowMs));
        };
        coldReads.runElsewhere(work, failure -> {
            slice.ifPresent(LogSlice::release);
            failure.ifPresent(cause -> onFault.accept("their batch cannot be built: " + cause));
        });
    }

    private final class SourceReader implements WaitingReader {
        private final long nowMs;

        SourceReader(long nowMs) {
            this.nowMs = nowMs;
        }

        @Override
        public void read(Partition partition, long startOffset, int maxBytes, ShardTurn turn) {
            // The records were delivered, so they are committed. A new leader's high watermark may not show that yet.
            Arrival<Batches> batches = coldReads.sources().batchesAt(partition, startOffset, Isolation.LOG_END);
            if (!batches.isReady()) {
                onFault.accept("their records have not arrived from tiered storage");
            } else if (batches.value().read(maxBytes, AtLeast.ONE_BATCH) instanceof LogSlice slice) {
                // A letter gets a CRC of its own, which would hide a changed byte.
                if (coldReads.checks().admit(partition, startOffset, slice)) {
                    build(letters, Optional.of(slice), nowMs);
                } else {
                    failed(ErrorCode.KAFKA_STORAGE_ERROR);
                }
            } else {
                failed(ErrorCode.OFFSET_OUT_OF_RANGE);
            }
        }

        @Override
        public void failed(ErrorCode error) {
            if (error == ErrorCode.CORRUPT_MESSAGE) {
                // No other replica has this record. The next one may be intact.
                build(letters.subList(0, 1), Optional.empty(), nowMs);
            } else {
                onFault.accept("their records cannot be read: " + error);
            }
        }
    }
}

package io.ottla.broker.data.partition;

import io.ottla.storage.log.CompactionMarks;
import io.ottla.storage.log.compact.LogCompactor;
import io.ottla.storage.log.repair.LogRebuilds;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.message.FetchResponse;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The facts about a compacted log that a replica gets with its records, in a tagged field of three 64-bit numbers.
 * Kafka and releases up to 1.1.0 send none.
 *
 * @param marks those of the log that the records come from
 * @param lackedOffset some assigned replica may lack the records from this offset on
 */
public record CompactionNews(CompactionMarks marks, long lackedOffset) {
    private static final int BYTES = 3 * Long.BYTES;

    /** Empty if the log was never compacted, and will not be. Called on the partition's shard. */
    public static Optional<CompactionNews> of(Partition partition) {
        LogCompactor compactor = partition.log().compactor();
        if (!partition.settings().log().cleanup().compacts()
                && compactor.cleanedOffset().isEmpty()) {
            return Optional.empty();
        }
        CompactionMarks marks = compactor.marks().get();
        LogRebuilds rebuilds = partition.log().rebuilds();
        boolean isUnfit =
                partition.leadership().inSync() ? rebuilds.unfitRange().isPresent() : rebuilds.fetches();
        if (isUnfit && !partition.leadership().leads()) {
            marks = new CompactionMarks(CompactionMarks.UNFIT, marks.cleanedOffset());
        }
        return Optional.of(new CompactionNews(marks, partition.lowestReplicaEndOffset()));
    }

    /** A later release may add numbers. A field that is too short counts as absent. */
    public static Optional<CompactionNews> in(FetchResponse.PartitionData data) {
        for (RawTaggedField field : data.unknownTaggedFields()) {
            if (field.tag() == PrivateTags.COMPACTION && field.data().length >= BYTES) {
                ByteBuffer in = ByteBuffer.wrap(field.data());
                return Optional.of(new CompactionNews(new CompactionMarks(in.getLong(), in.getLong()), in.getLong()));
            }
        }
        return Optional.empty();
    }

    public RawTaggedField toField() {
        ByteBuffer out = ByteBuffer.allocate(BYTES)
                .putLong(marks.removedOffset())
                .putLong(marks.cleanedOffset())
                .putLong(lackedOffset);
        return new RawTaggedField(PrivateTags.COMPACTION, out.array());
    }
}

package io.ottla.broker.data.follow;

import io.ottla.storage.log.read.LogSlice;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.FetchResponse.PartitionData;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Keeps the records of a {@linkplain TrialReads trial read} off the network. The asked replica checks them itself, and
 * sends their first offset and their end, as two 64-bit numbers. Kafka and releases up to 1.1.0 send the records.
 */
public final class Receipts {
    static final RawTaggedField WANTED = new RawTaggedField(PrivateTags.RECEIPT, new byte[0]);
    private static final int BYTES = 2 * Long.BYTES;

    private Receipts() {}

    /** The partition of a follower's request for a receipt; empty for any other request. */
    public static Optional<FetchRequest.FetchPartition> wantedBy(FetchRequest request) {
        if (!request.unknownTaggedFields().contains(WANTED) || request.topics().size() != 1) {
            return Optional.empty();
        }
        List<FetchRequest.FetchPartition> partitions =
                request.topics().getFirst().partitions();
        return partitions.size() == 1 ? Optional.of(partitions.getFirst()) : Optional.empty();
    }

    /** Replaces the records of an answer, which are in the page cache by now. Damaged ones stay in it. */
    public static void issue(FetchRequest.FetchPartition asked, FetchResponse response) {
        if (response.responses().isEmpty()) {
            return;
        }
        PartitionData data = response.responses().getFirst().partitions().getFirst();
        if (data.records() instanceof LogSlice slice) {
            check(slice, asked, data.highWatermark()).ifPresent(sound -> {
                ByteBuffer offsets =
                        ByteBuffer.allocate(BYTES).putLong(sound.firstOffset()).putLong(sound.endOffset());
                List<RawTaggedField> fields = new ArrayList<>(data.unknownTaggedFields());
                fields.add(new RawTaggedField(PrivateTags.RECEIPT, offsets.array()));
                data.records(BufferRecords.EMPTY).unknownTaggedFields(fields);
                slice.release();
            });
        }
    }

    private static Optional<TrialReads.Delivered> check(
            LogSlice slice, FetchRequest.FetchPartition asked, long highWatermark) {
        try {
            return TrialReads.check(slice.toBuffer(), asked.fetchOffset(), asked.currentLeaderEpoch(), highWatermark);
        } catch (UncheckedIOException unreadable) {
            return Optional.empty();
        }
    }

    static Optional<TrialReads.Delivered> in(PartitionData data) {
        return data.unknownTaggedFields().stream()
                .filter(field -> field.tag() == PrivateTags.RECEIPT && field.data().length >= BYTES)
                .map(field -> ByteBuffer.wrap(field.data()))
                .map(in -> new TrialReads.Delivered(in.getLong(), in.getLong(), data.highWatermark()))
                .findFirst();
    }
}

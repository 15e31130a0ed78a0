package io.ottla.broker.data.partition;

import io.ottla.storage.retention.Arrivals;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.message.FetchResponse;
import java.nio.ByteBuffer;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * The tagged field in which a follower gets the {@link Arrivals} of its records. Kafka and releases up to 1.4.0 send none.
 *
 * <pre>
 *   offset int64, timeMs int64    for each step
 *   crc    int32                  CRC-32C of the steps, since a flipped bit in a time could stop retention
 * </pre>
 */
public final class ArrivalNews {
    private static final int STEP_BYTES = 2 * Long.BYTES;

    private ArrivalNews() {}

    public static RawTaggedField toField(Arrivals arrivals) {
        ByteBuffer out = ByteBuffer.allocate(arrivals.steps().size() * STEP_BYTES + Integer.BYTES);
        arrivals.steps().forEach(step -> out.putLong(step.offset()).putLong(step.timeMs()));
        out.putInt(crcOf(out.array()));
        return new RawTaggedField(PrivateTags.ARRIVALS, out.array());
    }

    /** A damaged field counts as absent. The next response has its last step again. */
    public static Arrivals in(FetchResponse.PartitionData data) {
        for (RawTaggedField field : data.unknownTaggedFields()) {
            byte[] bytes = field.data();
            if (field.tag() == PrivateTags.ARRIVALS && bytes.length % STEP_BYTES == Integer.BYTES) {
                ByteBuffer in = ByteBuffer.wrap(bytes);
                if (in.getInt(bytes.length - Integer.BYTES) == crcOf(bytes)) {
                    return Arrivals.of(Stream.generate(() -> new Arrivals.Step(in.getLong(), in.getLong()))
                            .limit(bytes.length / STEP_BYTES));
                }
            }
        }
        return Arrivals.NONE;
    }

    private static int crcOf(byte[] field) {
        CRC32C crc = new CRC32C();
        crc.update(field, 0, field.length - Integer.BYTES);
        return (int) crc.getValue();
    }
}

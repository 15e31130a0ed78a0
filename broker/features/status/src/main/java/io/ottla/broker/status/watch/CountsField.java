package io.ottla.broker.status.watch;

import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.io.Sizes;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.io.WireWriter;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A tagged field of DescribeCluster, by which one broker asks another for {@link FindingCounts}. Kafka and earlier
 * releases ignore it. In the response, it is empty until the first survey has ended. Then it holds:
 *
 * <pre>
 *   is complete          bool
 *   until the end:
 *     count              int64
 *     int32 times        label, value: compact strings
 * </pre>
 */
public final class CountsField {
    private static final int TAG = PrivateTags.FINDINGS;

    static final List<RawTaggedField> WANTED = List.of(new RawTaggedField(TAG, new byte[0]));

    private CountsField() {}

    public static List<RawTaggedField> of(Optional<FindingCounts> result) {
        return result.map(found -> List.of(new RawTaggedField(TAG, bytesOf(found))))
                .orElse(WANTED);
    }

    private static byte[] bytesOf(FindingCounts found) {
        int size = 1;
        for (Map<String, String> labels : found.counts().keySet()) {
            size += Long.BYTES
                    + Integer.BYTES
                    + textsOf(labels).mapToInt(text -> Sizes.string(true, text)).sum();
        }
        byte[] bytes = new byte[size];
        WireWriter out = new WireWriter(ByteBuffer.wrap(bytes));
        out.writeBool(found.isComplete());
        found.counts().forEach((labels, count) -> {
            out.writeInt64(count);
            out.writeInt32(labels.size());
            textsOf(labels).forEach(text -> out.writeString(true, false, text, "label"));
        });
        return bytes;
    }

    private static Stream<String> textsOf(Map<String, String> labels) {
        return labels.entrySet().stream().flatMap(label -> Stream.of(label.getKey(), label.getValue()));
    }

    /** Returns empty if the broker takes no surveys for this one. */
    static Optional<RawTaggedField> find(List<RawTaggedField> ofResponse) {
        return ofResponse.stream().filter(field -> field.tag() == TAG).findFirst();
    }

    /** Returns empty if the first survey still runs. */
    static Optional<FindingCounts> read(RawTaggedField field) {
        WireReader in = new WireReader(ByteBuffer.wrap(field.data()));
        if (in.remaining() == 0) {
            return Optional.empty();
        }
        boolean isComplete = in.readBool();
        Map<Map<String, String>, Long> counts = new LinkedHashMap<>();
        while (in.remaining() > 0) {
            long count = in.readInt64();
            Map<String, String> labels = new TreeMap<>();
            for (int left = in.readInt32(); left > 0; left--) {
                labels.put(in.readString(true, false, "label"), in.readString(true, false, "value"));
            }
            counts.put(labels, count);
        }
        return Optional.of(new FindingCounts(isComplete, counts));
    }
}

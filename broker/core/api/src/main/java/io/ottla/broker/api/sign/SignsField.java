package io.ottla.broker.api.sign;

import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.io.Sizes;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.io.WireWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A tagged field of DescribeCluster, by which a client asks a broker for its signs. Kafka and earlier releases ignore
 * it. In the answer, the field holds:
 *
 * <pre>
 *   until the end:
 *     type, topic, group, detail   compact strings; the topic and the group are empty if the sign has none
 *     partition                    int32
 *     amount                       int64
 * </pre>
 *
 * <p>A reader skips the types that it does not know.
 */
public final class SignsField {
    private static final int TAG = PrivateTags.SIGNS;

    /** The tagged fields of a request that asks for the signs. */
    public static final List<RawTaggedField> WANTED = List.of(new RawTaggedField(TAG, new byte[0]));

    private static final TopicPartition NO_PARTITION = new TopicPartition("", -1);

    private SignsField() {}

    public static boolean isWanted(List<RawTaggedField> ofRequest) {
        return ofRequest.stream().anyMatch(field -> field.tag() == TAG);
    }

    public static List<RawTaggedField> of(List<Sign> signs) {
        int size = 0;
        for (Sign sign : signs) {
            size += texts(sign).stream()
                            .mapToInt(text -> Sizes.string(true, text))
                            .sum()
                    + Integer.BYTES
                    + Long.BYTES;
        }
        byte[] bytes = new byte[size];
        WireWriter out = new WireWriter(ByteBuffer.wrap(bytes));
        for (Sign sign : signs) {
            texts(sign).forEach(text -> out.writeString(true, false, text, "sign"));
            out.writeInt32(sign.partition().orElse(NO_PARTITION).partition());
            out.writeInt64(sign.amount());
        }
        return List.of(new RawTaggedField(TAG, bytes));
    }

    private static List<String> texts(Sign sign) {
        return List.of(
                sign.type().name(),
                sign.partition().orElse(NO_PARTITION).topic(),
                sign.group().orElse(""),
                sign.detail());
    }

    /** Returns empty if the broker does not tell its signs, or not to this user. */
    public static Optional<List<Sign>> in(List<RawTaggedField> ofAnswer) {
        return ofAnswer.stream()
                .filter(field -> field.tag() == TAG)
                .findFirst()
                .map(field -> read(new WireReader(ByteBuffer.wrap(field.data()))));
    }

    private static List<Sign> read(WireReader in) {
        List<Sign> signs = new ArrayList<>();
        while (in.remaining() > 0) {
            String name = in.readString(true, false, "type");
            String topic = in.readString(true, false, "topic");
            var group = Optional.of(in.readString(true, false, "group")).filter(id -> !id.isEmpty());
            String detail = in.readString(true, false, "detail");
            var partition =
                    Optional.of(new TopicPartition(topic, in.readInt32())).filter(any -> !topic.isEmpty());
            long amount = in.readInt64();
            Arrays.stream(Sign.Type.values())
                    .filter(type -> type.name().equals(name))
                    .forEach(type -> signs.add(new Sign(type, partition, group, amount, detail)));
        }
        return signs;
    }
}

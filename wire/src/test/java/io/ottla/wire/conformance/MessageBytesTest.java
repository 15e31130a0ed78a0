package io.ottla.wire.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.io.Message;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Fills each message with random values, and encodes it in each version. Ottla and Kafka must write the same bytes, and
 * read the same values from them.
 */
@Tag("full")
class MessageBytesTest {
    private static final int ROUNDS = 15;

    static List<MessagePair> pairs() {
        return MessagePair.all();
    }

    @ParameterizedTest
    @MethodSource("pairs")
    void bytesAreAsInKafka(MessagePair pair) {
        for (int version = pair.lowestVersion(); version <= pair.highestVersion(); version++) {
            Shape shape = pair.shape(version);
            for (int round = 0; round < ROUNDS; round++) {
                check(pair, version, shape, round);
            }
        }
    }

    private static void check(MessagePair pair, int version, Shape shape, int round) {
        Random random = Seeds.random(pair, version, round);
        ValueTree tree = ValueTree.full(shape, random);
        String seed = Seeds.describe(pair, version, round);
        Message ours = OttlaMessages.build(pair.ours(), tree);
        org.apache.kafka.common.protocol.Message theirs = ReferenceMessages.build(pair.theirs(), tree);

        byte[] ourBytes = OttlaMessages.encode(ours, version);
        assertThat(ourBytes).as(seed).isEqualTo(ReferenceMessages.encode(theirs, version));

        Message readByUs = OttlaMessages.decode(pair.ours(), ByteBuffer.wrap(ourBytes), version);
        assertThat(readByUs).as(seed).isEqualTo(ours).hasSameHashCodeAs(ours).hasToString(ours.toString());
        assertThat(ReferenceMessages.decode(pair.theirs(), ourBytes, version))
                .as(seed)
                .isEqualTo(theirs);
        // The reader has separate code for direct buffers.
        ByteBuffer direct =
                ByteBuffer.allocateDirect(ourBytes.length).put(ourBytes).flip();
        assertThat(OttlaMessages.decode(pair.ours(), direct, version)).as(seed).isEqualTo(ours);
        assertThat(direct.remaining()).as(seed).isZero();
    }
}

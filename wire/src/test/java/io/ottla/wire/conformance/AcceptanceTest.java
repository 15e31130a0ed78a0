package io.ottla.wire.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.io.MalformedMessage;
import io.ottla.wire.io.Message;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests damaged messages that Ottla still accepts. Kafka must read the same values from them. Messages that Ottla
 * refuses are not compared, because Kafka accepts more. For example, Kafka reads any negative length as null.
 */
@Tag("full")
class AcceptanceTest {
    private static final int ROUNDS = 40;
    private static final int INPUT_BYTES_MAX = 4 * 1024;

    static List<MessagePair> pairs() {
        return MessagePair.all();
    }

    @ParameterizedTest
    @MethodSource("pairs")
    void damagedMessagesThatOttlaAcceptsAreReadAlikeByKafka(MessagePair pair) {
        int lowest = pair.lowestVersion();
        int versions = pair.highestVersion() - lowest + 1;
        for (int round = 0; round < ROUNDS; round++) {
            Random random = Seeds.random(pair, -2, round);
            int version = lowest + random.nextInt(versions);
            ValueTree tree = ValueTree.full(pair.shape(version), random);
            byte[] bytes = OttlaMessages.encode(OttlaMessages.build(pair.ours(), tree), version);
            if (bytes.length > 0 && bytes.length <= INPUT_BYTES_MAX) {
                damage(bytes, random);
                check(pair, version, bytes, Seeds.describe(pair, version, round));
            }
        }
    }

    /**
     * Writes mostly small numbers. They often leave the message readable, for example with a length that means null.
     */
    private static void damage(byte[] bytes, Random random) {
        for (int count = 1 + random.nextInt(2); count > 0; count--) {
            int at = random.nextInt(bytes.length);
            switch (random.nextInt(4)) {
                case 0 -> bytes[at] = 0;
                case 1 -> bytes[at] = (byte) random.nextInt(3);
                case 2 -> bytes[at] = (byte) random.nextInt();
                default -> Arrays.fill(bytes, at, Math.min(bytes.length, at + 4), (byte) 0xff);
            }
        }
    }

    private static void check(MessagePair pair, int version, byte[] bytes, String seed) {
        Message ours;
        try {
            ours = OttlaMessages.decode(pair.ours(), ByteBuffer.wrap(bytes), version);
        } catch (MalformedMessage e) {
            return;
        }
        org.apache.kafka.common.protocol.Message theirs = ReferenceMessages.decode(pair.theirs(), bytes, version);
        Optional<byte[]> ourBytes = rewritten(() -> OttlaMessages.encode(ours, version));
        Optional<byte[]> theirBytes = rewritten(() -> ReferenceMessages.encode(theirs, version));
        assertThat(ourBytes.map(Arrays::toString)).as(seed).isEqualTo(theirBytes.map(Arrays::toString));
    }

    /** Returns empty when the message cannot be written, as with unknown tagged fields in the wrong order. */
    private static Optional<byte[]> rewritten(Supplier<byte[]> encoding) {
        try {
            return Optional.of(encoding.get());
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }
}

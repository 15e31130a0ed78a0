package io.ottla.wire.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import com.sun.management.ThreadMXBean;
import io.ottla.wire.io.MalformedMessage;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests reading arbitrary bytes. The reader must return a message or throw {@link MalformedMessage}. A small
 * input must not cost much memory.
 */
@Tag("full")
class HostileBytesTest {
    private static final int ROUNDS = 4;
    private static final int MUTATIONS = 12;
    private static final int INPUT_BYTES_MAX = 32 * 1024;
    private static final int PLACES_MAX = 2_000;

    /** The highest number of bytes of memory per input byte. Nested empty lists need the most. */
    private static final long ALLOCATED_PER_BYTE_MAX = 80;

    /** The memory that a read may take independently of its input: for the reader, the message and the error text. */
    private static final long ALLOCATED_BASE_MAX = 4 * 1024;

    private static final int WARM_UPS_MAX = 5;

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /** The count 1,000,000, as encoded in compact lists and in older lists. */
    private static final List<byte[]> LARGE_COUNTS =
            List.of(new byte[] {(byte) 0xc1, (byte) 0x84, 0x3d}, new byte[] {0, 0x0f, 0x42, 0x40});

    static List<MessagePair> pairs() {
        return MessagePair.all();
    }

    static List<MessagePair> requests() {
        return pairs().stream()
                .filter(pair -> pair.ours().getSimpleName().endsWith("Request"))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("pairs")
    void everyIncompleteMessageIsMalformed(MessagePair pair) {
        for (int version = pair.lowestVersion(); version <= pair.highestVersion(); version++) {
            for (int round = 0; round < ROUNDS; round++) {
                Random random = Seeds.random(pair, version, round);
                byte[] whole = wholeMessage(pair, version, random);
                for (int cut = 0; cut < whole.length; cut += 1 + random.nextInt(1 + whole.length / 8)) {
                    if (readsWithin(pair, version, Arrays.copyOf(whole, cut))) {
                        fail("read %d of %d bytes: %s", cut, whole.length, Seeds.describe(pair, version, round));
                    }
                }
            }
        }
    }

    @ParameterizedTest
    @MethodSource("pairs")
    void damagedMessagesThrowNothingButMalformedMessage(MessagePair pair) {
        for (int version = pair.lowestVersion(); version <= pair.highestVersion(); version++) {
            for (int round = 0; round < ROUNDS; round++) {
                Random random = Seeds.random(pair, version, ~round);
                byte[] whole = wholeMessage(pair, version, random);
                for (int mutation = 0; mutation < MUTATIONS && whole.length > 0; mutation++) {
                    byte[] damaged = whole.clone();
                    damage(damaged, random);
                    readsWithin(pair, version, damaged);
                }
            }
        }
    }

    @ParameterizedTest
    @MethodSource("pairs")
    void randomBytesThrowNothingButMalformedMessage(MessagePair pair) {
        for (int version = pair.lowestVersion(); version <= pair.highestVersion(); version++) {
            Random random = Seeds.random(pair, version, 0);
            for (int size : new int[] {1, 7, 40, 300, 3_000}) {
                byte[] bytes = new byte[size];
                random.nextBytes(bytes);
                readsWithin(pair, version, bytes);
                // Small numbers are valid lengths, so the reader gets further.
                for (int index = 0; index < size; index++) {
                    bytes[index] &= 3;
                }
                readsWithin(pair, version, bytes);
                Arrays.fill(bytes, (byte) 1);
                readsWithin(pair, version, bytes);
                Arrays.fill(bytes, (byte) 0xff);
                readsWithin(pair, version, bytes);
            }
        }
    }

    /**
     * Every byte is replaced in turn. So the count of each list is replaced, too, even in nested lists and tagged
     * fields.
     */
    @ParameterizedTest
    @MethodSource("requests")
    void aSmallRequestCannotClaimAMillionElements(MessagePair pair) {
        for (int version = pair.lowestVersion(); version <= pair.highestVersion(); version++) {
            byte[] whole = wholeMessage(pair, version, Seeds.random(pair, version, 0));
            for (int at = 0; at < Math.min(whole.length, PLACES_MAX); at++) {
                for (byte[] count : LARGE_COUNTS) {
                    byte[] claiming = whole.clone();
                    System.arraycopy(count, 0, claiming, at, Math.min(count.length, whole.length - at));
                    readsWithin(pair, version, claiming);
                }
            }
        }
    }

    private static byte[] wholeMessage(MessagePair pair, int version, Random random) {
        byte[] bytes;
        do {
            ValueTree tree = ValueTree.full(pair.shape(version), random);
            bytes = OttlaMessages.encode(OttlaMessages.build(pair.ours(), tree), version);
        } while (bytes.length > INPUT_BYTES_MAX);
        return bytes;
    }

    private static void damage(byte[] bytes, Random random) {
        int at = random.nextInt(bytes.length);
        ByteBuffer target = ByteBuffer.wrap(bytes, at, bytes.length - at);
        switch (random.nextInt(6)) {
            case 0 -> bytes[at] ^= (byte) (1 << random.nextInt(8));
            case 1 -> bytes[at] = (byte) 0xff;
            case 2 -> putIfRoom(target, Integer.MAX_VALUE);
            case 3 -> putIfRoom(target, -1 - random.nextInt(100));
            // The largest count that the reader does not refuse at once: the number of remaining bytes.
            case 4 -> putIfRoom(target, bytes.length - at - Integer.BYTES);
            default -> {
                for (int index = at; index < Math.min(bytes.length, at + 5); index++) {
                    bytes[index] = (byte) random.nextInt();
                }
            }
        }
    }

    private static void putIfRoom(ByteBuffer target, int value) {
        if (target.remaining() >= Integer.BYTES) {
            target.putInt(value);
        }
    }

    /**
     * Returns true if {@code bytes} are read, and false if they are malformed. Fails the test if this takes too much
     * memory.
     */
    private static boolean readsWithin(MessagePair pair, int version, byte[] bytes) {
        long limit = ALLOCATED_BASE_MAX + ALLOCATED_PER_BYTE_MAX * bytes.length;
        long allocated = Long.MAX_VALUE;
        boolean read = false;
        // The first reads also allocate memory for the JVM itself, to load classes and link string concatenations.
        for (int attempt = 0; attempt < WARM_UPS_MAX && allocated > limit; attempt++) {
            long before = THREADS.getCurrentThreadAllocatedBytes();
            read = reads(pair, version, bytes);
            allocated = THREADS.getCurrentThreadAllocatedBytes() - before;
        }
        assertThat(allocated)
                .as("%s version %d: allocated for %d bytes", pair, version, bytes.length)
                .isLessThanOrEqualTo(limit);
        return read;
    }

    private static boolean reads(MessagePair pair, int version, byte[] bytes) {
        try {
            OttlaMessages.decode(pair.ours(), ByteBuffer.wrap(bytes), version);
            return true;
        } catch (MalformedMessage e) {
            return false;
        }
    }
}

package io.ottla.broker.mirror.transfer.stock;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.registry.payload.Framed;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SchemaSignsTest {
    private static final byte[] PLAIN = {'a', 'b'};

    private static boolean showsSign(SimpleRecord... records) {
        return SchemaSigns.inBatches(
                MemoryRecords.withRecords(Compression.NONE, records).buffer());
    }

    /** The registry skips a million ids at each restore and each promotion. */
    static Stream<Framed.Pointer> pointers() {
        return Stream.of(
                new Framed.Id(7),
                new Framed.Id(17_000_001),
                new Framed.Id(Integer.MAX_VALUE),
                new Framed.Guid(new UUID(-5, 9)));
    }

    @ParameterizedTest
    @MethodSource("pointers")
    void eachPointerOfTheRegistryIsASign(Framed.Pointer pointer) {
        byte[] framed = pointer.before(PLAIN);
        SimpleRecord tombstone = new SimpleRecord(PLAIN, null);

        assertThat(showsSign(new SimpleRecord(framed, PLAIN))).isTrue();
        assertThat(showsSign(tombstone, tombstone, new SimpleRecord(PLAIN, framed)))
                .isTrue();
    }

    @Test
    void randomBytesAreNoSign() {
        Random random = new Random(1);
        Stream<SimpleRecord> records = Stream.generate(() -> {
            byte[] value = new byte[32];
            random.nextBytes(value);
            return new SimpleRecord(value);
        });

        assertThat(showsSign(records.limit(2_000).toArray(SimpleRecord[]::new))).isFalse();
    }
}

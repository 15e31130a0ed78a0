package io.ottla.broker.mirror.keep;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.registry.payload.Framed;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class SchemaTallyTest {
    private static final byte[] PLAIN = {'a', 'b'};

    private final SchemaTally tally = new SchemaTally();

    private void add(byte[] key, byte[] value) {
        tally.add(RecordBatch.at(new BatchBuilder().append(0, key, value).build(), 0));
    }

    static Stream<Framed.Pointer> pointers() {
        return Stream.of(new Framed.Id(7), new Framed.Id(17_000_001), new Framed.Guid(new UUID(-5, 9)));
    }

    @ParameterizedTest
    @MethodSource("pointers")
    void twoRecordsWithOneSchemaShowAmongManyOthers(Framed.Pointer pointer) {
        for (int count = 0; count < 100; count++) {
            add(PLAIN, PLAIN);
        }
        add(PLAIN, pointer.before(new byte[] {1, 2, 3}));
        assertThat(tally.showsSchemas()).isFalse();

        add(PLAIN, pointer.before(PLAIN));

        assertThat(tally.showsSchemas()).isTrue();
    }

    @Test
    void oneKeyWithALowIdShowsInASmallSample() {
        add(new Framed.Id(100_001).before(PLAIN), null);

        assertThat(tally.showsSchemas()).isTrue();
    }

    /** A time in milliseconds begins like the ids of Confluent Cloud. */
    @ParameterizedTest
    @ValueSource(longs = {0, 1 << 24, 1_800_000_000_000L, 1L << 55, (1L << 56) + 1, -200})
    void numbersShowNoSchemas(long first) {
        for (long number = first; number < first + 100; number++) {
            byte[] bytes = ByteBuffer.allocate(Long.BYTES).putLong(number).array();
            add(bytes, bytes);
            assertThat(tally.showsSchemas()).isFalse();
        }
    }

    @Test
    void randomBytesShowNoSchemas() {
        Random random = new Random(1);
        byte[] value = new byte[32];
        for (int count = 0; count < 200_000; count++) {
            random.nextBytes(value);
            add(null, value);
        }

        assertThat(tally.showsSchemas()).isFalse();
    }
}

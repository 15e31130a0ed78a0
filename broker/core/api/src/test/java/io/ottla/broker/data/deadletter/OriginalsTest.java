package io.ottla.broker.data.deadletter;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.wire.batch.Compression;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

/** Tests how the records for the copies in dead letters are found. */
class OriginalsTest {
    private static final int BATCH_HEADER_BYTES = 61;

    @Test
    void aBatchThatCannotBeDecompressedHasNoRecordsToCopy() {
        ByteBuffer broken =
                Records.builder(0, "a").compression(Compression.GZIP).build();
        broken.putShort(BATCH_HEADER_BYTES, (short) 0);

        try (Originals originals = new Originals(broken)) {
            assertThat(originals.reach(0)).isTrue();
            assertThat(originals.at(0)).isEmpty();
        }
    }
}

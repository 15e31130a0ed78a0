package io.ottla.wire.batch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchRules.Unpack;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import net.jpountz.xxhash.XXHashFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A producer's LZ4 frame must suit all consumers, while a stored frame is read in any form that a broker has accepted. */
class Lz4FramesTest {
    private static final long NOW = 1_700_000_000_000L;
    private static final BatchRules UNSAMPLED = BatchRules.DEFAULTS.unpacking(Unpack.IF_NEEDED);

    /** The halves of a record with the value "abcdabcd0123456789ab", as uncompressed blocks. */
    private static final String FIRST = "0a000080" + "340000000128" + "61626364";

    private static final String SECOND = "11000080" + "61626364" + "303132333435363738396162" + "00";

    /** The second half as a compressed block, whose first four bytes are a match in the first block. */
    private static final String LINKED = "11000000" + "000400" + "d0" + "303132333435363738396162" + "00";

    private static final String END = "00000000";

    @ParameterizedTest
    @CsvSource({
        "linked blocks, 4040, " + FIRST + LINKED + END,
        "empty compressed block, 6040, " + FIRST + "0100000000" + SECOND + END,
        "empty uncompressed block, 6040, " + FIRST + "00000080" + SECOND + END,
        "stated size of 0, 68400000000000000000, " + FIRST + SECOND + END,
        "wrong stated size, 68400100000000000000, " + FIRST + SECOND + END,
        "wrong content checksum, 6440, " + FIRST + SECOND + END + "01020304"
    })
    void aStoredFrameIsRead(String form, String descriptor, String blocks) {
        try (RecordReader records = RecordReader.open(RecordBatch.at(batch(descriptor, blocks), 0), 1_000)) {
            assertThat(records.next().value()).as(form).isEqualTo(UTF_8.encode("abcdabcd0123456789ab"));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "UNKNOWN_SERVER_ERROR, 4040, " + FIRST + LINKED + END,
        "INVALID_RECORD, 6040, " + FIRST + "0100000000" + SECOND + END,
        "INVALID_RECORD, 6040, " + FIRST + "00000080" + SECOND + END
    })
    void aFrameThatStopsJavasConsumerIsRefusedOutsideTheSample(ErrorCode error, String descriptor, String blocks) {
        assertThat(BatchAdmission.decide(batch(descriptor, blocks), 13, UNSAMPLED, NOW))
                .isInstanceOfSatisfying(
                        Admission.Refused.class,
                        refused -> assertThat(refused.error()).isEqualTo(error));
    }

    @Test
    void aPlainFrameOutsideTheSampleStaysCompressed() {
        assertThat(BatchAdmission.decide(batch("6040", FIRST + SECOND + END), 13, UNSAMPLED, NOW))
                .isInstanceOfSatisfying(
                        Admission.Admitted.class,
                        admitted -> assertThat(admitted.unpackedBytes()).isZero());
    }

    private static ByteBuffer batch(String descriptor, String blocks) {
        ByteBuffer plain = new BatchBuilder()
                .compression(Compression.LZ4)
                .append(NOW, null, new byte[0])
                .build();
        byte[] fields = HexFormat.of().parseHex(descriptor);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write(ReferenceBatches.bytes(plain), 0, RecordBatch.HEADER_SIZE);
        bytes.writeBytes(HexFormat.of().parseHex("04224d18" + descriptor));
        bytes.write(XXHashFactory.safeInstance().hash32().hash(fields, 0, fields.length, 0) >> Byte.SIZE);
        bytes.writeBytes(HexFormat.of().parseHex(blocks));
        ByteBuffer batch =
                ByteBuffer.wrap(bytes.toByteArray()).putInt(Long.BYTES, bytes.size() - Long.BYTES - Integer.BYTES);
        RecordBatch.at(batch, 0).stampCrc();
        return ReferenceBatches.direct(batch);
    }
}

package io.ottla.wire.batch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.ottla.wire.api.ErrorCode;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the check of compressed batches in direct memory. Those in the heap are read as streams, and serve as the model. */
class UnpackSpaceTest {
    private static final long NOW = 1_700_000_000_000L;
    private static final int VERSION = 13;
    private static final int VALUE_BYTES = 1_000;

    /** For the few objects that describe a batch and its verdict, which an uncompressed batch needs too. */
    private static final int FIXED_BYTES_MAX = 1_536;

    /** Until its code is compiled, the library of zstd allocates a few objects for each 128 KiB. */
    private static final int LIBRARY_SHARE = 256;

    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void aCheckAllocatesNoBuffers(Compression compression) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        for (int records : new int[] {1, 900}) {
            ByteBuffer batch = ReferenceBatches.direct(batch(compression, records));
            long leastBytes = Long.MAX_VALUE;
            for (int attempt = 0; attempt < 5; attempt++) {
                long before = threads.getCurrentThreadAllocatedBytes();
                Admission admission = BatchAdmission.decide(batch, VERSION, BatchRules.DEFAULTS, NOW);
                leastBytes = Math.min(leastBytes, threads.getCurrentThreadAllocatedBytes() - before);
                assertThat(admission).isInstanceOf(Admission.Admitted.class);
            }
            assertThat(leastBytes)
                    .as("%d records", records)
                    .isLessThan(FIXED_BYTES_MAX + records * VALUE_BYTES / LIBRARY_SHARE);
        }
    }

    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void aFlippedBitOrAMissingEndGetsTheVerdictOfTheStream(Compression compression) {
        ByteBuffer sound = batch(compression, 1);
        for (int position = RecordBatch.HEADER_SIZE; position < sound.limit(); position++) {
            ByteBuffer flipped = ByteBuffer.wrap(ReferenceBatches.bytes(sound));
            flipped.put(position, (byte) (flipped.get(position) ^ (1 << (position % 8))));
            ByteBuffer cut = ByteBuffer.wrap(ReferenceBatches.bytes(sound))
                    .limit(position)
                    .putInt(RecordBatch.LENGTH, position - RecordBatch.LENGTH_PREFIX_SIZE);
            for (ByteBuffer damaged : List.of(flipped, cut)) {
                RecordBatch.at(damaged, 0).stampCrc();
                assertThat(errorOf(ReferenceBatches.direct(damaged), BatchRules.DEFAULTS))
                        .as("at %d", position)
                        .isEqualTo(errorOf(damaged, BatchRules.DEFAULTS));
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void theLimitsForBatchesAndRecordsHoldToTheByte(Compression compression) {
        ByteBuffer batch = ReferenceBatches.direct(batch(compression, 1));
        int size = batch(Compression.NONE, 1).remaining() - RecordBatch.HEADER_SIZE;
        int recordBytes = size - 2;

        assertThat(errorOf(batch, limits(size, size, recordBytes))).isEqualTo(ErrorCode.NONE);
        assertThat(errorOf(batch, limits(size - 1, size, recordBytes))).isEqualTo(ErrorCode.MESSAGE_TOO_LARGE);
        assertThat(errorOf(batch, limits(size, size, recordBytes - 1))).isEqualTo(ErrorCode.INVALID_RECORD);
        assertThat(BatchAdmission.decide(batch, VERSION, limits(size, recordBytes - 1, size), NOW, record -> null))
                .isInstanceOf(Admission.Refused.class);
    }

    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void aBatchThatIsLargerThanASpaceIsAdmitted(Compression compression) {
        ByteBuffer batch = new BatchBuilder()
                .compression(compression)
                .append(NOW, null, new byte[UnpackSpace.LARGEST_BYTES])
                .build();
        assertThat(errorOf(ReferenceBatches.direct(batch), BatchRules.DEFAULTS)).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void aBatchIsAdmittedWhileAllSpacesAreTaken() {
        List<UnpackSpace> taken = new ArrayList<>();
        try {
            for (UnpackSpace space = UnpackSpace.take(); space != null; space = UnpackSpace.take()) {
                assertThat(taken).doesNotContain(space);
                taken.add(space);
            }
            assertThat(errorOf(ReferenceBatches.direct(batch(Compression.LZ4, 3)), BatchRules.DEFAULTS))
                    .isEqualTo(ErrorCode.NONE);
        } finally {
            taken.forEach(UnpackSpace::close);
        }
    }

    @Test
    void aBatchIsAdmittedWhenDirectMemoryIsUsedUp() throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:MaxDirectMemorySize=64k",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        OneCheck.class.getName())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);

        assertThat(process.waitFor()).as(output).isZero();
    }

    /** Checks one batch, in a JVM of its own. */
    public static final class OneCheck {
        private OneCheck() {}

        public static void main(String[] args) {
            ByteBuffer batch = new BatchBuilder()
                    .compression(Compression.GZIP)
                    .append(NOW, null, new byte[VALUE_BYTES])
                    .build();
            ByteBuffer direct =
                    ByteBuffer.allocateDirect(batch.remaining()).put(batch).flip();
            if (BatchAdmission.decide(direct, VERSION, BatchRules.DEFAULTS, NOW) instanceof Admission.Refused refused) {
                throw new IllegalStateException(refused.reason());
            }
        }
    }

    private static ErrorCode errorOf(ByteBuffer batch, BatchRules rules) {
        return BatchAdmission.decide(batch, VERSION, rules, NOW) instanceof Admission.Refused refused
                ? refused.error()
                : ErrorCode.NONE;
    }

    private static BatchRules limits(int batchBytes, int keptBytes, int recordBytes) {
        return new BatchRules(
                BatchRules.DEFAULTS.batchBytesMax(),
                false,
                BatchRules.Timestamps.DEFAULTS,
                Optional.empty(),
                new BatchRules.Unpacking(batchBytes, keptBytes, recordBytes, BatchRules.Unpack.ALWAYS));
    }

    /** As Kafka's Java client writes it. */
    private static ByteBuffer batch(Compression compression, int records) {
        Random random = new Random(1);
        return ReferenceBatches.build(
                compression,
                0,
                IntStream.range(0, records)
                        .mapToObj(offset -> new BatchRecord(offset, NOW, null, text(random), List.of()))
                        .toList());
    }

    private static ByteBuffer text(Random random) {
        StringBuilder text = new StringBuilder();
        while (text.length() < VALUE_BYTES) {
            text.append("word ").append(random.nextInt(10));
        }
        return ByteBuffer.wrap(text.toString().getBytes(UTF_8));
    }
}

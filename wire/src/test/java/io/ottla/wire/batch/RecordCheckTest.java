package io.ottla.wire.batch;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.ottla.wire.api.ErrorCode;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A {@link RecordCheck} sees the parts of each record, in bounded memory. */
class RecordCheckTest {
    private static final long NOW = 1_000_000;
    private static final byte[] NAME = "name".getBytes(StandardCharsets.UTF_8);

    private static Admission decide(BatchBuilder batch, RecordCheck check) {
        return BatchAdmission.decide(batch.build(), 9, BatchRules.DEFAULTS, NOW, check);
    }

    private static ByteBuffer part(Random random) {
        byte[] bytes = new byte[random.nextInt(1 << random.nextInt(17))];
        random.nextBytes(bytes);
        return random.nextInt(5) == 0 ? null : ByteBuffer.wrap(bytes);
    }

    @ParameterizedTest
    @EnumSource
    void theCheckSeesEachKeyValueAndHeader(Compression compression) {
        Random random = new Random(5);
        BatchBuilder batch = new BatchBuilder().compression(compression);
        List<List<ByteBuffer>> written = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            List<ByteBuffer> parts = Arrays.asList(part(random), part(random), part(random));
            List<RecordHeader> headers = List.of(
                    new RecordHeader("name", part(random)),
                    new RecordHeader("name", parts.get(2)),
                    new RecordHeader("game", part(random)));
            batch.append(NOW, parts.get(0), parts.get(1), headers);
            written.add(parts);
        }
        Iterator<List<ByteBuffer>> expected = written.iterator();

        Admission admission = decide(
                batch,
                record -> expected.next().equals(Arrays.asList(record.key(), record.value(), record.header(NAME)))
                        ? null
                        : "differs");

        assertThat(admission).isInstanceOf(Admission.Admitted.class);
        assertThat(expected).isExhausted();
    }

    @Test
    void aRecordThatUnpacksPastTheLimitForMemoryIsRefused() {
        var rules = new BatchRules(
                1 << 20,
                false,
                BatchRules.Timestamps.DEFAULTS,
                Optional.empty(),
                new BatchRules.Unpacking(1 << 30, 50_000, BatchRules.ANY_RECORD_BYTES, BatchRules.Unpack.IF_NEEDED));
        ByteBuffer batch = new BatchBuilder()
                .compression(Compression.GZIP)
                .append(NOW, null, new byte[50_000])
                .build();

        assertThat(BatchAdmission.decide(batch, 9, rules, NOW, record -> null))
                .isInstanceOfSatisfying(
                        Admission.Refused.class,
                        refused -> assertThat(refused.error()).isEqualTo(ErrorCode.MESSAGE_TOO_LARGE));
    }

    @Test
    void uncompressedRecordsTakeNoMemory() {
        int count = 20_000;
        BatchBuilder builder = new BatchBuilder();
        ByteBuffer part = ByteBuffer.allocate(1);
        for (int i = 0; i < count; i++) {
            builder.append(NOW, part, part, List.of(new RecordHeader("name", part)));
        }
        ByteBuffer batch = builder.build();
        RecordCheck check =
                record -> record.key().equals(record.value()) && part.equals(record.header(NAME)) ? null : "differs";
        assertThat(BatchAdmission.decide(batch, 9, BatchRules.DEFAULTS, NOW, check))
                .isInstanceOf(Admission.Admitted.class);

        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        var _ = BatchAdmission.decide(batch, 9, BatchRules.DEFAULTS, NOW, check);
        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(count);
    }
}

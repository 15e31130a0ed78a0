package io.ottla.broker.schemas;

import io.ottla.registry.topic.TopicRecord;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.RecordHeader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.random.RandomGenerator;

/** A random number in a header of a batch's last record. A writer whose answer was lost finds its batch by it. */
final class Mark {
    static final long NONE = 0;

    private static final String HEADER = "ottla.write";

    private Mark() {}

    static long draw(RandomGenerator random) {
        return random.nextLong() | 1;
    }

    static ByteBuffer batchOf(List<TopicRecord> records, long mark, long nowMs) {
        var header = new RecordHeader(HEADER, ByteBuffer.allocate(Long.BYTES).putLong(0, mark));
        BatchBuilder batch = new BatchBuilder();
        for (TopicRecord record : records) {
            batch.append(
                    nowMs,
                    bytes(record.key()),
                    record.value().map(Mark::bytes).orElse(null),
                    batch.recordCount() == records.size() - 1 ? List.of(header) : List.of());
        }
        return batch.build();
    }

    private static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    static long in(BatchRecord record) {
        for (RecordHeader header : record.headers()) {
            ByteBuffer value = header.value();
            if (header.key().equals(HEADER) && value != null && value.remaining() == Long.BYTES) {
                return value.getLong(value.position());
            }
        }
        return NONE;
    }
}

package io.ottla.bench.soak.load;

import io.ottla.bench.soak.history.Event;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;

/** The bytes of a record follow from its id, which is in a header. So a reader can tell damage. */
final class Payloads {
    private static final String ID = "id";

    private Payloads() {}

    static Headers headers(long id) {
        return new RecordHeaders()
                .add(ID, ByteBuffer.allocate(Long.BYTES).putLong(id).array());
    }

    static byte[] value(long id) {
        SplittableRandom random = new SplittableRandom(id);
        byte[] bytes = new byte[random.nextInt(20, 300)];
        random.nextBytes(bytes);
        return bytes;
    }

    /** Returns {@link Event#NONE} for a record that no client of the soak has made. */
    static long id(Headers headers, Long key, byte[] value) {
        Header header = headers.lastHeader(ID);
        if (header == null || header.value() == null || header.value().length != Long.BYTES) {
            return Event.NONE;
        }
        long id = ByteBuffer.wrap(header.value()).getLong();
        boolean isTombstone = key != null && value == null;
        return isTombstone || Arrays.equals(value, value(id)) ? id : Event.NONE;
    }

    static long id(ConsumerRecord<Long, byte[]> record) {
        return id(record.headers(), record.key(), record.value());
    }

    static List<Long> ids(List<ConsumerRecord<Long, byte[]>> records) {
        return records.stream().map(Payloads::id).toList();
    }

    static List<Long> offsets(List<ConsumerRecord<Long, byte[]>> records) {
        return records.stream().map(ConsumerRecord::offset).toList();
    }
}

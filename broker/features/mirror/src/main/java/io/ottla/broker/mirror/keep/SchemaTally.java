package io.ottla.broker.mirror.keep;

import io.ottla.registry.payload.Framed;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.RecordReader;
import io.ottla.wire.io.MalformedMessage;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/**
 * Judges by some batches of a topic whether it uses schemas. Nothing else hints at a registry here, so numbers and random
 * bytes must not count, however many are sampled. Pure.
 */
final class SchemaTally {
    private static final int UNPACKED_BYTES_MAX = 16 << 20;
    private static final int RECORDS_OF_BATCH_MAX = 500;

    private final Prefixes keys = new Prefixes();
    private final Prefixes values = new Prefixes();
    private boolean hasHeader;
    private boolean isUnreadable;

    void add(RecordBatch batch) {
        try (RecordReader records = RecordReader.open(batch, UNPACKED_BYTES_MAX)) {
            for (int count = 0; count < RECORDS_OF_BATCH_MAX && records.hasNext(); count++) {
                BatchRecord record = records.next();
                keys.count(record.key());
                values.count(record.value());
                hasHeader |= record.headers().stream()
                        .anyMatch(header -> header.key().equals(Framed.KEY_HEADER)
                                || header.key().equals(Framed.VALUE_HEADER));
            }
        } catch (MalformedMessage unreadable) {
            isUnreadable = true;
        }
    }

    /** Also true after a batch that cannot be read, since nothing rules schemas out then. */
    boolean showsSchemas() {
        return hasHeader || isUnreadable || keys.showSchemas() || values.showSchemas();
    }

    /**
     * The beginnings of the keys, or of the values. They show schemas if two different ones name the same schema, or if
     * many have a low id. Each number from 2^24 to 2^56 begins like an id, so those of eight bytes never suffice.
     */
    private static final class Prefixes {
        /** One in 65,536 random values begins like an id below this number. */
        private static final int LOW_ID_LIMIT = 1 << 24;

        private static final int VALUES_PER_LOW_ID_MAX = 10;

        private final Map<Framed.Pointer, Digest> firstUses = new HashMap<>();
        private boolean isSchemaShared;
        private int all;
        private int lowIds;

        private record Digest(int bytes, int hash) {}

        void count(ByteBuffer data) {
            if (data != null && !isSchemaShared) {
                all++;
                Framed.of(data, null).ifPresent(framed -> count(framed.pointer(), data));
            }
        }

        private void count(Framed.Pointer pointer, ByteBuffer data) {
            boolean mayBeNumber = data.remaining() == Long.BYTES;
            if (pointer instanceof Framed.Id(int id)) {
                if (id <= 0) {
                    return;
                }
                lowIds += id < LOW_ID_LIMIT && !mayBeNumber ? 1 : 0;
            }
            var digest = new Digest(data.remaining(), mayBeNumber ? 0 : data.hashCode());
            isSchemaShared = !firstUses.computeIfAbsent(pointer, _ -> digest).equals(digest);
        }

        boolean showSchemas() {
            return isSchemaShared || (lowIds > 0 && lowIds * VALUES_PER_LOW_ID_MAX >= all);
        }
    }
}

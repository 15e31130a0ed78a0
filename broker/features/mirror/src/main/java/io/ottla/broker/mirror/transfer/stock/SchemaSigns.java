package io.ottla.broker.mirror.transfer.stock;

import io.ottla.registry.payload.Framed;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.RecordReader;
import io.ottla.wire.io.MalformedMessage;
import java.nio.ByteBuffer;
import java.util.Map;

/** Tells whether a topic seems to need the schemas of a registry. Pure. */
public final class SchemaSigns {
    private static final int UNPACKED_BYTES_MAX = 16 << 20;

    /** Other binary data rarely begins like an id below this number. */
    private static final int LOW_ID_LIMIT = 1 << 24;

    private static final byte WITH_ID = 0;
    private static final byte WITH_GUID = 1;
    private static final int GUID_BYTES = 16;

    private SchemaSigns() {}

    /** True if the topic's settings make a broker validate records against schemas. */
    public static boolean inSettings(Map<String, String> settings) {
        return settings.entrySet().stream()
                .anyMatch(setting -> setting.getKey().matches(".*[.]schema([.]id)?[.]validation")
                        && !setting.getValue().matches("none|false"));
    }

    /** True if the records name schemas, or cannot be read. Ignores a last batch that is truncated. */
    public static boolean inBatches(ByteBuffer batches) {
        Prefixes keys = new Prefixes();
        Prefixes values = new Prefixes();
        for (int position = batches.position(); batches.limit() - position >= RecordBatch.HEADER_SIZE; ) {
            RecordBatch batch = RecordBatch.at(batches, position);
            if (batch.magic() != RecordBatch.MAGIC || batch.sizeInBytes() < RecordBatch.HEADER_SIZE) {
                return true;
            }
            if (batch.sizeInBytes() > batches.limit() - position) {
                // Without any whole batch, nothing rules schemas out.
                return position == batches.position() || keys.areFrequent() || values.areFrequent();
            }
            if (!batch.isControl() && inBatch(batch, keys, values)) {
                return true;
            }
            position += batch.sizeInBytes();
        }
        return keys.areFrequent() || values.areFrequent();
    }

    private static boolean inBatch(RecordBatch batch, Prefixes keys, Prefixes values) {
        try (RecordReader records = RecordReader.open(batch, UNPACKED_BYTES_MAX)) {
            while (records.hasNext()) {
                BatchRecord record = records.next();
                keys.count(record.key());
                values.count(record.value());
                if (beginsWithLowId(record.key())
                        || beginsWithLowId(record.value())
                        || record.headers().stream()
                                .anyMatch(header -> header.key().equals(Framed.KEY_HEADER)
                                        || header.key().equals(Framed.VALUE_HEADER))) {
                    return true;
                }
            }
            return false;
        } catch (MalformedMessage unreadable) {
            return true;
        }
    }

    private static boolean beginsWithLowId(ByteBuffer bytes) {
        int id = idIn(bytes);
        return id > 0 && id < LOW_ID_LIMIT;
    }

    /** Confluent's serializers write the byte 0, and then the id in four bytes. Returns 0 for other bytes. */
    private static int idIn(ByteBuffer bytes) {
        return bytes != null && bytes.remaining() > Integer.BYTES && bytes.get(bytes.position()) == WITH_ID
                ? bytes.getInt(bytes.position() + 1)
                : 0;
    }

    /**
     * Counts the keys or values that begin with any id or with a GUID. About one in 170 random values begins like that,
     * so a single match among many values is no sign.
     */
    private static final class Prefixes {
        private static final int VALUES_PER_MATCH_MAX = 10;

        private long all;
        private long matches;

        void count(ByteBuffer bytes) {
            if (bytes != null) {
                all++;
                if (idIn(bytes) > 0 || (bytes.remaining() > GUID_BYTES && bytes.get(bytes.position()) == WITH_GUID)) {
                    matches++;
                }
            }
        }

        boolean areFrequent() {
            return matches > 0 && matches * VALUES_PER_MATCH_MAX >= all;
        }
    }
}

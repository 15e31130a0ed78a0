package io.ottla.wire.batch;

import io.ottla.wire.io.Varint;
import java.nio.ByteBuffer;

/**
 * Reads the fields of a batch's records, and notes the irregular ones. Kafka accepts an irregular field and Java's
 * consumer reads it, but librdkafka gets another value. For use by one thread.
 */
final class FieldReader {
    private static final int VARINT_BYTES_MAX = 5;

    /** The last byte of the longest varint has room for four bits. */
    private static final int LAST_BYTE_MAX = 0x0F;

    /** librdkafka takes this bit of a record's attributes for the timestamp type. */
    private static final int APPEND_TIME_BIT = 0x08;

    private boolean areRegular = true;

    /** Java's consumer drops the bits beyond the 32nd, while librdkafka reads 64 bits. */
    int varint(ByteBuffer in) {
        int at = in.position();
        int value = Varint.read(in);
        if (in.position() - at == VARINT_BYTES_MAX && in.get(in.position() - 1) > LAST_BYTE_MAX) {
            areRegular = false;
        }
        return value;
    }

    /** Java's consumer takes each negative size for null, and librdkafka only -1. */
    int nullableSize(ByteBuffer in) {
        int size = varint(in);
        if (size < -1) {
            areRegular = false;
        }
        return size;
    }

    void attributes(ByteBuffer in) {
        if ((in.get() & APPEND_TIME_BIT) != 0) {
            areRegular = false;
        }
    }

    /** Tells if all fields so far were regular. */
    boolean areRegular() {
        return areRegular;
    }
}

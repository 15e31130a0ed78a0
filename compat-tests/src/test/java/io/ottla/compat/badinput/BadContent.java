package io.ottla.compat.badinput;

import static org.apache.kafka.common.protocol.Errors.INVALID_RECORD;
import static org.apache.kafka.common.protocol.Errors.NONE;
import static org.apache.kafka.common.protocol.Errors.UNKNOWN_SERVER_ERROR;

import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.CompressionType;

/** Faults inside a compressed batch whose header and CRC are right. A broker sees them only if it unpacks the batch. */
enum BadContent {
    OFFSETS_FROM_300,
    OFFSETS_WITH_A_GAP,
    OFFSETS_BACKWARDS,
    OFFSETS_ALL_ZERO,
    OFFSETS_NEGATIVE,
    RECORD_MISSING,
    ALL_RECORDS_MISSING,
    EXTRA_RECORD,
    LAST_RECORD_ENDS_EARLY,
    ZEROS_AFTER_THE_RECORDS,
    NO_PACKED_BYTES,
    PACKED_BYTES_END_IN_THEIR_HEADER,
    PACKED_BYTES_END_HALFWAY,
    LAST_4_PACKED_BYTES_MISSING,
    LAST_8_PACKED_BYTES_MISSING,
    LAST_PACKED_BYTE_MISSING,
    ZEROS_AFTER_THE_PACKED_BYTES;

    ByteBuffer in(PackedRecords records) {
        int last = records.count() - 1;
        return switch (this) {
            case OFFSETS_FROM_300 -> records.withOffsets(index -> 300 + index);
            case OFFSETS_WITH_A_GAP -> records.withOffsets(index -> index == last ? index + 1 : index);
            case OFFSETS_BACKWARDS -> records.withOffsets(index -> last - index);
            case OFFSETS_ALL_ZERO -> records.withOffsets(index -> 0);
            case OFFSETS_NEGATIVE -> records.withOffsets(index -> index - 1);
            case RECORD_MISSING -> records.holding(records.count() - 1);
            case ALL_RECORDS_MISSING -> records.holding(0);
            case EXTRA_RECORD -> records.holding(records.count() + 1);
            case LAST_RECORD_ENDS_EARLY -> records.withUnpackedSize(size -> size - 10);
            case ZEROS_AFTER_THE_RECORDS -> records.withUnpackedSize(size -> size + 10);
            case NO_PACKED_BYTES -> records.withPackedSize(size -> 0);
            case PACKED_BYTES_END_IN_THEIR_HEADER -> records.withPackedSize(size -> 5);
            case PACKED_BYTES_END_HALFWAY -> records.withPackedSize(size -> size / 2);
            case LAST_8_PACKED_BYTES_MISSING -> records.withPackedSize(size -> size - 8);
            case LAST_4_PACKED_BYTES_MISSING -> records.withPackedSize(size -> size - 4);
            case LAST_PACKED_BYTE_MISSING -> records.withPackedSize(size -> size - 1);
            case ZEROS_AFTER_THE_PACKED_BYTES -> records.withPackedSize(size -> size + 10);
        };
    }

    /** Kafka's answer, if the topic keeps the producer's compression. */
    Errors error(CompressionType codec) {
        return switch (this) {
            case OFFSETS_FROM_300, OFFSETS_WITH_A_GAP, OFFSETS_BACKWARDS, OFFSETS_ALL_ZERO, OFFSETS_NEGATIVE ->
                UNKNOWN_SERVER_ERROR;
            case RECORD_MISSING, ALL_RECORDS_MISSING, EXTRA_RECORD, LAST_RECORD_ENDS_EARLY, ZEROS_AFTER_THE_RECORDS ->
                INVALID_RECORD;
            case NO_PACKED_BYTES -> codec == CompressionType.ZSTD ? INVALID_RECORD : UNKNOWN_SERVER_ERROR;
            case PACKED_BYTES_END_IN_THEIR_HEADER,
                    PACKED_BYTES_END_HALFWAY,
                    LAST_8_PACKED_BYTES_MISSING,
                    LAST_4_PACKED_BYTES_MISSING,
                    LAST_PACKED_BYTE_MISSING -> UNKNOWN_SERVER_ERROR;
            // These two codecs ignore the bytes after their end, so consumers get all records.
            case ZEROS_AFTER_THE_PACKED_BYTES ->
                codec == CompressionType.GZIP || codec == CompressionType.LZ4 ? NONE : UNKNOWN_SERVER_ERROR;
        };
    }
}

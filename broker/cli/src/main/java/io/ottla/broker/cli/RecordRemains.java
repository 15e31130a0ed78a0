package io.ottla.broker.cli;

import io.ottla.storage.disk.Sectors;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.io.MalformedMessage;
import io.ottla.wire.io.Varint;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Finds the records that are left in damaged batches. No checksum vouches for them. An instance serves one range of bytes.
 *
 * <pre>
 *   H r r ? ? ? r r      H: a batch's header   r: a record   ?: an unreadable sector, which hides the second header
 *   └─┬─┘       └┬┘
 *   a part      a part without a header
 * </pre>
 *
 * <p>Of a compressed batch, only the records before the first unreadable sector can be unpacked.
 */
final class RecordRemains {
    private static final ByteBuffer FILLER = ByteBuffer.wrap(Sectors.FILLER.getBytes(StandardCharsets.US_ASCII));

    /** Bytes of a value may look like a record. So many in a row hardly do. */
    private static final int CONVINCING_RECORDS = 3;

    private static final int LENGTH_AT = 8;
    private static final int MAGIC_AT = 16;
    private static final int LAST_OFFSET_DELTA_AT = 23;
    private static final int PRODUCER_ID_AT = 43;
    private static final int RECORD_COUNT_AT = 57;

    private final ByteBuffer bytes;
    private final OptionalLong endOffset;
    private final List<Part> parts = new ArrayList<>();

    /** The last header that was passed, and the position at which its batch ends. */
    private int headerPosition = -1;

    private int batchEnd;

    /**
     * Records that follow each other, as a batch with a wrong CRC.
     *
     * @param hasHeader false if the timestamps, the leader epoch and the producer are unknown
     * @param hasOffsets false if the offsets are unknown too
     */
    record Part(RecordBatch batch, boolean hasHeader, boolean hasOffsets) {}

    /** Records from one position up to {@code end}, with rising offsets. */
    private record Run(int end, int count, int lastOffsetDelta) {}

    private RecordRemains(ByteBuffer bytes, OptionalLong endOffset) {
        this.bytes = bytes;
        this.endOffset = endOffset;
    }

    /** @param endOffset the offset after the last batch, if it is known */
    static List<Part> in(ByteBuffer bytes, OptionalLong endOffset) {
        RecordRemains remains = new RecordRemains(bytes, endOffset);
        int position = 0;
        while (position < bytes.limit()) {
            int end = fillerFrom(bytes, position);
            while (position < end) {
                position = remains.readAt(position, end);
            }
            position = afterFiller(bytes, end);
        }
        return remains.parts;
    }

    static boolean hasUnreadableSector(ByteBuffer bytes) {
        return fillerFrom(bytes, 0) < bytes.limit();
    }

    /** The next filler's position, or the end of the bytes. A file's last sector may hold only the start of a filler. */
    private static int fillerFrom(ByteBuffer bytes, int start) {
        for (int position = start; position < bytes.limit(); position++) {
            int count = Math.min(FILLER.limit(), bytes.limit() - position);
            if (bytes.get(position) == FILLER.get(0)
                    && bytes.slice(position, count).equals(FILLER.slice(0, count))) {
                return position;
            }
        }
        return bytes.limit();
    }

    private static int afterFiller(ByteBuffer bytes, int start) {
        int position = start;
        while (position < bytes.limit() && bytes.get(position) == FILLER.get((position - start) % FILLER.limit())) {
            position++;
        }
        // The first readable bytes may look like the start of another filler.
        return position == bytes.limit() ? position : position - (position - start) % FILLER.limit();
    }

    /** Takes the header or the records at a position, and returns where to go on. The bytes before {@code end} are readable. */
    private int readAt(int position, int end) {
        if (position >= batchEnd && isHeader(position, end)) {
            RecordBatch header = RecordBatch.at(bytes, position);
            headerPosition = position;
            batchEnd = position + header.sizeInBytes();
            if (!header.isCompressed()) {
                return position + RecordBatch.HEADER_SIZE;
            }
            int readableEnd = Math.min(end, batchEnd);
            parts.add(new Part(
                    batchOf(position + RecordBatch.HEADER_SIZE, readableEnd, header.recordCount()), true, true));
            return readableEnd;
        }
        boolean hasHeader = position < batchEnd;
        if (hasHeader && RecordBatch.at(bytes, headerPosition).isCompressed()) {
            return Math.min(end, batchEnd);
        }
        Run run = runAt(position, hasHeader ? Math.min(end, batchEnd) : end);
        boolean isAtBorder = position == headerPosition + RecordBatch.HEADER_SIZE
                || run.end() == batchEnd
                || run.end() == bytes.limit()
                || isHeader(run.end(), end);
        if (run.count() < (isAtBorder ? 1 : CONVINCING_RECORDS)) {
            return position + 1;
        }
        parts.add(
                hasHeader
                        ? new Part(batchOf(position, run.end(), run.count()), true, true)
                        : withoutHeader(position, run));
        return run.end();
    }

    private boolean isHeader(int position, int end) {
        if (end - position < RecordBatch.HEADER_SIZE) {
            return false;
        }
        RecordBatch header = RecordBatch.at(bytes, position);
        return header.magic() == RecordBatch.MAGIC
                && header.baseOffset() >= 0
                && header.sizeInBytes() >= RecordBatch.HEADER_SIZE
                && header.sizeInBytes() <= bytes.limit() - position
                && header.recordCount() >= 0
                && header.recordCount() - 1 <= header.lastOffsetDelta();
    }

    private Run runAt(int position, int end) {
        Run run = new Run(position, 0, -1);
        ByteBuffer in = bytes.slice(0, end).position(position);
        while (in.hasRemaining()) {
            int offsetDelta = offsetDeltaOfRecord(in);
            if (offsetDelta <= run.lastOffsetDelta()) {
                break;
            }
            run = new Run(in.position(), run.count() + 1, offsetDelta);
        }
        return run;
    }

    /** Passes one record. Returns -1 unless its fields fill exactly its length. */
    private static int offsetDeltaOfRecord(ByteBuffer in) {
        try {
            int length = Varint.read(in);
            if (length <= 0 || length > in.remaining() || in.get(in.position()) != 0) {
                return -1;
            }
            ByteBuffer record = in.slice(in.position() + 1, length - 1);
            in.position(in.position() + length);
            Varint.readLong(record);
            int offsetDelta = Varint.read(record);
            boolean isKeyWhole = skipField(record);
            boolean isValueWhole = isKeyWhole && skipField(record);
            int headers = isValueWhole ? Varint.read(record) : -1;
            while (headers > 0 && skipField(record) && skipField(record)) {
                headers--;
            }
            return headers == 0 && !record.hasRemaining() ? offsetDelta : -1;
        } catch (MalformedMessage | BufferUnderflowException noRecord) {
            return -1;
        }
    }

    private static boolean skipField(ByteBuffer record) {
        int length = Varint.read(record);
        if (length < -1 || length > record.remaining()) {
            return false;
        }
        record.position(record.position() + Math.max(0, length));
        return true;
    }

    /** A batch with the last header, and these bytes as its records. */
    private RecordBatch batchOf(int start, int end, int count) {
        return batchOf(bytes.slice(headerPosition, RecordBatch.HEADER_SIZE), start, end, count);
    }

    private RecordBatch batchOf(ByteBuffer header, int start, int end, int count) {
        ByteBuffer batch = ByteBuffer.allocate(RecordBatch.HEADER_SIZE + end - start)
                .put(header)
                .put(bytes.slice(start, end - start))
                .flip();
        batch.putInt(LENGTH_AT, batch.limit() - RecordBatch.LENGTH_PREFIX_SIZE).putInt(RECORD_COUNT_AT, count);
        return RecordBatch.at(batch, 0);
    }

    /** The offsets are counted back from those that follow. After compaction, the true ones may be lower. */
    private Part withoutHeader(int position, Run run) {
        OptionalLong nextOffset = isHeader(run.end(), bytes.limit())
                ? OptionalLong.of(RecordBatch.at(bytes, run.end()).baseOffset())
                : run.end() == bytes.limit() ? endOffset : OptionalLong.empty();
        ByteBuffer header = ByteBuffer.allocate(RecordBatch.HEADER_SIZE)
                .putLong(0, Math.max(0, nextOffset.orElse(0) - 1 - run.lastOffsetDelta()))
                .put(MAGIC_AT, RecordBatch.MAGIC)
                .putInt(LAST_OFFSET_DELTA_AT, run.lastOffsetDelta())
                .putLong(PRODUCER_ID_AT, RecordBatch.NO_PRODUCER_ID);
        return new Part(batchOf(header, position, run.end(), run.count()), false, nextOffset.isPresent());
    }
}

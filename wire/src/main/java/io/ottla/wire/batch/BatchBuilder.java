package io.ottla.wire.batch;

import io.ottla.wire.io.Varint;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Builds a record batch: first set its properties, then append records, then call {@link #build}. For use by one
 * thread, and one batch.
 *
 * <pre>{@code
 * ByteBuffer batch = new BatchBuilder()
 *         .compression(Compression.LZ4)
 *         .producer(producerId, producerEpoch, baseSequence)
 *         .append(timestamp, key, value)
 *         .build();
 * }</pre>
 *
 * <p>An uncompressed batch has exactly the bytes of Kafka's builder.
 */
public final class BatchBuilder {
    private static final int INITIAL_CAPACITY = 512;
    private static final int PIECE_BYTES = 16 * 1024;

    /** The header's space, followed by the uncompressed records. */
    private final GrowingBytes unpacked;

    private Compression compression = Compression.NONE;
    private int level;
    private long baseOffset;
    private int leaderEpoch = RecordBatch.NO_LEADER_EPOCH;
    private long producerId = RecordBatch.NO_PRODUCER_ID;
    private short producerEpoch = RecordBatch.NO_PRODUCER_EPOCH;
    private int baseSequence = RecordBatch.NO_SEQUENCE;
    private int flags;
    private long appendTime = RecordBatch.NO_TIMESTAMP;

    private long baseTimestamp = RecordBatch.NO_TIMESTAMP;
    private boolean baseTimestampIsSet;
    private long maxTimestamp = RecordBatch.NO_TIMESTAMP;
    private long lastOffset = -1;
    private int recordCount;
    private boolean replacesAnother;
    private boolean copiesHeaders;

    public BatchBuilder() {
        this(INITIAL_CAPACITY);
    }

    /** @param sizeInBytes the expected uncompressed size; the batch may get larger */
    public BatchBuilder(int sizeInBytes) {
        this(new GrowingBytes(Math.max(RecordBatch.HEADER_SIZE, sizeInBytes)));
    }

    private BatchBuilder(GrowingBytes empty) {
        unpacked = empty;
        unpacked.reserve(RecordBatch.HEADER_SIZE);
    }

    /**
     * For compaction: starts a batch that replaces {@code batch}. The base offset, producer, epochs and compression
     * stay the same. Unusual values in the old batch are accepted, for example timestamps before 1970.
     *
     * @param sizeInBytes the expected uncompressed size
     */
    public static BatchBuilder inPlaceOf(RecordBatch batch, int sizeInBytes) {
        return inPlaceOf(batch, new BatchBuilder(sizeInBytes));
    }

    /** Builds in {@code room} if the records fit. The batch is then valid only until the next use of that buffer. */
    public static BatchBuilder inPlaceOf(RecordBatch batch, ByteBuffer room) {
        return inPlaceOf(batch, new BatchBuilder(new GrowingBytes(room)));
    }

    private static BatchBuilder inPlaceOf(RecordBatch batch, BatchBuilder builder) {
        builder.baseOffset(batch.baseOffset())
                .leaderEpoch(batch.partitionLeaderEpoch())
                .producer(batch.producerId(), batch.producerEpoch(), batch.baseSequence())
                .compression(Compression.forId(batch.compressionId()).orElse(Compression.NONE));
        builder.flags = batch.attributes()
                & (RecordBatch.TRANSACTIONAL_BIT | RecordBatch.CONTROL_BIT | RecordBatch.LOG_APPEND_TIME_BIT);
        builder.appendTime = batch.maxTimestamp();
        builder.replacesAnother = true;
        return builder;
    }

    /** Starts a batch that replaces a legacy message, with the same compression and kind of timestamps. */
    static BatchBuilder inPlaceOf(LegacyFields message) {
        BatchBuilder builder = new BatchBuilder(RecordBatch.HEADER_SIZE + message.sizeInBytes())
                .compression(Compression.forId(message.compressionId()).orElse(Compression.NONE));
        builder.replacesAnother = true;
        return message.hasAppendTime() ? builder.appendTime(message.timestamp()) : builder;
    }

    /** Compresses the records at the default level. */
    public BatchBuilder compression(Compression newCompression) {
        return compression(newCompression, newCompression.defaultLevel());
    }

    /** Compresses the records at {@code newLevel}. */
    public BatchBuilder compression(Compression newCompression, int newLevel) {
        if (!newCompression.hasLevel(newLevel)) {
            throw new IllegalArgumentException(newCompression.configName() + " has no level " + newLevel);
        }
        this.compression = newCompression;
        this.level = newLevel;
        return this;
    }

    /** Sets the first record's offset. The default is 0. */
    public BatchBuilder baseOffset(long newBaseOffset) {
        requireEmpty();
        this.baseOffset = newBaseOffset;
        this.lastOffset = newBaseOffset - 1;
        return this;
    }

    /** Sets the epoch of the leader that appends the batch. The default is none. */
    public BatchBuilder leaderEpoch(int newLeaderEpoch) {
        this.leaderEpoch = newLeaderEpoch;
        return this;
    }

    /** Sets the idempotent producer. */
    public BatchBuilder producer(long newProducerId, short newProducerEpoch, int newBaseSequence) {
        this.producerId = newProducerId;
        this.producerEpoch = newProducerEpoch;
        this.baseSequence = newBaseSequence;
        return this;
    }

    /** Marks the records as part of a transaction. The marker that ends a transaction also needs {@link #control}. */
    public BatchBuilder transactional() {
        flags |= RecordBatch.TRANSACTIONAL_BIT;
        return this;
    }

    /** Marks the records as control records. Their keys come from {@link ControlType}. */
    public BatchBuilder control() {
        flags |= RecordBatch.CONTROL_BIT;
        return this;
    }

    /** Sets the broker's append time, which replaces the timestamps of the records. */
    public BatchBuilder appendTime(long newAppendTime) {
        flags |= RecordBatch.LOG_APPEND_TIME_BIT;
        this.appendTime = newAppendTime;
        return this;
    }

    /** Sets the time from which compaction may remove the batch's tombstones and markers. */
    public BatchBuilder deleteHorizonMs(long deleteHorizonMs) {
        requireEmpty();
        flags |= RecordBatch.DELETE_HORIZON_BIT;
        this.baseTimestamp = deleteHorizonMs;
        this.baseTimestampIsSet = true;
        return this;
    }

    /**
     * Keeps the bytes of the header names of records that were read from a batch. Otherwise, names are encoded anew
     * as Kafka does it, which changes a name that is not UTF-8.
     */
    public BatchBuilder copyHeaders() {
        this.copiesHeaders = true;
        return this;
    }

    /** Adds a record at the next offset. Key and value may be null. The buffers' positions stay unchanged. */
    public BatchBuilder append(long timestamp, ByteBuffer key, ByteBuffer value) {
        return append(new BatchRecord(lastOffset + 1, timestamp, key, value, List.of()));
    }

    /** Adds a record at the next offset. Key and value may be null. */
    public BatchBuilder append(long timestamp, byte[] key, byte[] value) {
        return append(timestamp, wrap(key), wrap(value));
    }

    /** Adds a record with headers at the next offset. */
    public BatchBuilder append(long timestamp, ByteBuffer key, ByteBuffer value, List<RecordHeader> headers) {
        return append(new BatchRecord(lastOffset + 1, timestamp, key, value, headers));
    }

    /** Adds a record at its own offset, which must be higher than that of the record before. */
    public BatchBuilder append(BatchRecord record) {
        if (record.offset() <= lastOffset || record.offset() - baseOffset > Integer.MAX_VALUE) {
            throw new IllegalArgumentException("offset " + record.offset() + " cannot follow " + lastOffset
                    + " in a batch that begins at " + baseOffset);
        }
        if (record.timestamp() < RecordBatch.NO_TIMESTAMP && !replacesAnother) {
            throw new IllegalArgumentException("a record cannot have the timestamp " + record.timestamp());
        }
        if (!baseTimestampIsSet) {
            baseTimestamp = record.timestamp();
            baseTimestampIsSet = true;
        }
        encode(record);
        lastOffset = record.offset();
        maxTimestamp = Math.max(maxTimestamp, record.timestamp());
        recordCount++;
        return this;
    }

    /**
     * Sets a last offset beyond the last record. For example, compaction may remove the last records, but keeps the
     * batch's last offset. For a batch without records, also set {@link #maxTimestamp}.
     */
    public BatchBuilder lastOffset(long newLastOffset) {
        if (newLastOffset < lastOffset || newLastOffset < baseOffset) {
            throw new IllegalArgumentException(
                    "a batch with offsets " + baseOffset + " to " + lastOffset + " cannot end at " + newLastOffset);
        }
        this.lastOffset = newLastOffset;
        return this;
    }

    /**
     * Sets the largest timestamp of a batch without records. A batch with records needs no call: {@link #append} keeps
     * the largest timestamp.
     */
    public BatchBuilder maxTimestamp(long newMaxTimestamp) {
        this.maxTimestamp = newMaxTimestamp;
        return this;
    }

    /** The number of records so far. */
    public int recordCount() {
        return recordCount;
    }

    /** The uncompressed size so far. */
    public int unpackedSizeInBytes() {
        return unpacked.size();
    }

    /** Returns the batch, from position 0 to the limit. Call it once, after the last record. */
    public ByteBuffer build() {
        if (lastOffset < baseOffset) {
            throw new IllegalStateException("the batch has neither records nor offsets");
        }
        boolean transactional = (flags & RecordBatch.TRANSACTIONAL_BIT) != 0;
        if (transactional && producerId == RecordBatch.NO_PRODUCER_ID && !replacesAnother) {
            throw new IllegalStateException("a transactional batch needs a producer");
        }
        Compression used = recordCount == 0 ? Compression.NONE : compression;
        ByteBuffer bytes = used == Compression.NONE ? unpacked.view() : packed();
        writeHeader(bytes, used);
        return bytes;
    }

    private ByteBuffer packed() {
        GrowingBytes batch = new GrowingBytes(unpackedSizeInBytes());
        batch.reserve(RecordBatch.HEADER_SIZE);
        try (OutputStream records = compression.codec().pack(batch, level)) {
            copy(unpacked.view().position(RecordBatch.HEADER_SIZE), records);
        } catch (IOException e) {
            throw new UncheckedIOException("compression in memory failed", e);
        }
        return batch.view();
    }

    private static void copy(ByteBuffer source, OutputStream target) throws IOException {
        if (source.hasArray()) {
            target.write(source.array(), source.arrayOffset() + source.position(), source.remaining());
            return;
        }
        byte[] piece = new byte[PIECE_BYTES];
        while (source.hasRemaining()) {
            int count = Math.min(piece.length, source.remaining());
            source.get(piece, 0, count);
            target.write(piece, 0, count);
        }
    }

    private void writeHeader(ByteBuffer bytes, Compression used) {
        boolean stampedByBroker = (flags & RecordBatch.LOG_APPEND_TIME_BIT) != 0;
        bytes.putLong(RecordBatch.BASE_OFFSET, baseOffset);
        bytes.putInt(RecordBatch.LENGTH, bytes.limit() - RecordBatch.LENGTH_PREFIX_SIZE);
        bytes.putInt(RecordBatch.LEADER_EPOCH, leaderEpoch);
        bytes.put(RecordBatch.MAGIC_AT, RecordBatch.MAGIC);
        bytes.putShort(RecordBatch.ATTRIBUTES, (short) (flags | used.id()));
        bytes.putInt(RecordBatch.LAST_OFFSET_DELTA, (int) (lastOffset - baseOffset));
        bytes.putLong(RecordBatch.BASE_TIMESTAMP, baseTimestamp);
        bytes.putLong(RecordBatch.MAX_TIMESTAMP, stampedByBroker ? appendTime : maxTimestamp);
        bytes.putLong(RecordBatch.PRODUCER_ID, producerId);
        bytes.putShort(RecordBatch.PRODUCER_EPOCH, producerEpoch);
        bytes.putInt(RecordBatch.BASE_SEQUENCE, baseSequence);
        bytes.putInt(RecordBatch.RECORD_COUNT, recordCount);
        RecordBatch.at(bytes, 0).stampCrc();
    }

    private void encode(BatchRecord record) {
        int offsetDelta = (int) (record.offset() - baseOffset);
        long timestampDelta = record.timestamp() - baseTimestamp;
        PackedHeaders copied = copiesHeaders && record.headers() instanceof PackedHeaders read ? read : null;
        int size = 1
                + Varint.sizeOfLong(timestampDelta)
                + Varint.sizeOf(offsetDelta)
                + sizeOf(record.key())
                + sizeOf(record.value())
                + Varint.sizeOf(record.headers().size())
                + (copied == null ? sizeOf(record.headers()) : copied.sumOfParts(BatchBuilder::sizeOf));
        unpacked.putVarint(size);
        unpacked.write(0);
        unpacked.putVarlong(timestampDelta);
        unpacked.putVarint(offsetDelta);
        put(record.key());
        put(record.value());
        unpacked.putVarint(record.headers().size());
        if (copied != null) {
            copied.forEachPart(this::put);
            return;
        }
        for (RecordHeader header : record.headers()) {
            put(ByteBuffer.wrap(header.key().getBytes(StandardCharsets.UTF_8)));
            put(header.value());
        }
    }

    private static int sizeOf(ByteBuffer part) {
        return part == null ? Varint.sizeOf(-1) : Varint.sizeOf(part.remaining()) + part.remaining();
    }

    private static int sizeOf(List<RecordHeader> headers) {
        int size = 0;
        for (RecordHeader header : headers) {
            int nameSize = header.key().getBytes(StandardCharsets.UTF_8).length;
            size += Varint.sizeOf(nameSize) + nameSize + sizeOf(header.value());
        }
        return size;
    }

    private void put(ByteBuffer part) {
        if (part == null) {
            unpacked.putVarint(-1);
        } else {
            unpacked.putVarint(part.remaining());
            unpacked.put(part);
        }
    }

    private static ByteBuffer wrap(byte[] bytes) {
        return bytes == null ? null : ByteBuffer.wrap(bytes);
    }

    private void requireEmpty() {
        if (recordCount > 0) {
            throw new IllegalStateException("the batch has records already");
        }
    }
}

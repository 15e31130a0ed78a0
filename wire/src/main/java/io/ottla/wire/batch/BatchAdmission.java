package io.ottla.wire.batch;

import static io.ottla.wire.api.ErrorCode.CORRUPT_MESSAGE;
import static io.ottla.wire.api.ErrorCode.INVALID_RECORD;
import static io.ottla.wire.api.ErrorCode.MESSAGE_TOO_LARGE;
import static io.ottla.wire.api.ErrorCode.UNKNOWN_SERVER_ERROR;
import static io.ottla.wire.api.ErrorCode.UNSUPPORTED_COMPRESSION_TYPE;

import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.codec.Lz4Frame;
import io.ottla.wire.io.MalformedMessage;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Checks the records that a client sends for one partition: they must be a single batch that the topic accepts. The
 * error codes and the order of the checks are Kafka's. Any thread may call this class.
 *
 * <p>By default, each batch is checked record by record. {@link BatchRules.Unpack} can spare a compressed batch that
 * work, so that only its header is checked. It is still unpacked when
 *
 * <ul>
 *   <li>the topic requires it: records need keys, have a maximum age or size, or are stored with another compression;
 *   <li>the header is suspicious. For example, its largest timestamp is too far in the future;
 *   <li>its LZ4 frame has an unusual form. Some producers link the blocks of their large batches only, which a sample
 *       would miss;
 *   <li>the caller passes a {@link RecordCheck}.
 * </ul>
 *
 * <p>A batch with a plausible header and invalid records is refused only if it is unpacked.
 *
 * <p>If the records are checked one by one, a wrong largest timestamp in the header is corrected in place. A batch that
 * only Java's consumer can read is rebuilt, so that librdkafka gets its records too ({@link FrameForms}, {@link
 * FieldReader}).
 */
public final class BatchAdmission {
    /** The first version of Produce requests that may hold zstd batches (KIP-110). */
    private static final int PRODUCE_VERSION_WITH_ZSTD = 7;
    /** The size of the smallest record, which has neither key, value nor headers; its size field included. */
    private static final int SMALLEST_RECORD = 7;

    private BatchAdmission() {}

    /**
     * Checks the bytes from position to limit of {@code records}.
     *
     * @param produceVersion the version of the Produce request
     * @param nowMs the broker's time, in milliseconds since the epoch
     */
    public static Admission decide(ByteBuffer records, int produceVersion, BatchRules rules, long nowMs) {
        return decide(records, produceVersion, rules, nowMs, null);
    }

    /**
     * Checks a batch, and in the same pass the content of its records.
     *
     * @param content null if any content will do
     */
    public static Admission decide(
            ByteBuffer records, int produceVersion, BatchRules rules, long nowMs, RecordCheck content) {
        RecordBatch batch = RecordBatch.at(records, records.position());
        Admission.Refused refused = checkFrame(records, produceVersion);
        if (refused == null) {
            refused = checkHeader(batch, rules);
        }
        return refused == null ? decideOnRecords(batch, rules, nowMs, content) : refused;
    }

    /**
     * Checks that there is exactly one complete batch of the current format. An incomplete batch after it is ignored.
     */
    private static Admission.Refused checkFrame(ByteBuffer records, int produceVersion) {
        try {
            BatchCursor cursor = new BatchCursor(records);
            if (!cursor.advance()) {
                return refuse(INVALID_RECORD, "the " + records.remaining() + " bytes hold no complete batch");
            }
            RecordBatch batch = cursor.batch();
            if (batch.magic() != RecordBatch.MAGIC) {
                return refuse(
                        INVALID_RECORD,
                        "messages of format v" + batch.magic() + " are no longer accepted, only v" + RecordBatch.MAGIC);
            }
            if (produceVersion < PRODUCE_VERSION_WITH_ZSTD && batch.compressionId() == Compression.ZSTD.id()) {
                return refuse(
                        UNSUPPORTED_COMPRESSION_TYPE,
                        "Produce requests of version " + produceVersion + " cannot hold zstd batches");
            }
            if (produceVersion < PRODUCE_VERSION_WITH_ZSTD && batch.compressionId() > Compression.ZSTD.id()) {
                return unknownCompression(batch);
            }
            if (cursor.advance()) {
                return refuse(INVALID_RECORD, "there is more than one batch for the partition");
            }
            return null;
        } catch (MalformedMessage e) {
            return refuse(CORRUPT_MESSAGE, e.getMessage());
        }
    }

    private static Admission.Refused checkHeader(RecordBatch batch, BatchRules rules) {
        if (batch.baseOffset() != 0) {
            return refuse(INVALID_RECORD, "the batch's base offset is " + batch.baseOffset() + " instead of 0");
        }
        if (batch.sizeInBytes() > rules.batchBytesMax()) {
            return tooLarge(batch, rules);
        }
        if (!batch.isCrcValid()) {
            return refuse(CORRUPT_MESSAGE, "the batch's CRC does not match its bytes");
        }
        if (Compression.forId(batch.compressionId()).isEmpty()) {
            return unknownCompression(batch);
        }
        if (batch.lastOffsetDelta() < 0
                || batch.recordCount() <= 0
                || batch.recordCount() - 1 != batch.lastOffsetDelta()) {
            return refuse(
                    INVALID_RECORD,
                    "the batch states " + batch.recordCount() + " records, but its last offset delta is "
                            + batch.lastOffsetDelta());
        }
        if (batch.isControl()) {
            return refuse(INVALID_RECORD, "clients may not write control records");
        }
        if (batch.hasProducerId() && batch.baseSequence() < 0) {
            return refuse(INVALID_RECORD, "an idempotent batch has the sequence " + batch.baseSequence());
        }
        return null;
    }

    private static Admission decideOnRecords(RecordBatch batch, BatchRules rules, long nowMs, RecordCheck content) {
        Compression source = Compression.forId(batch.compressionId()).orElseThrow();
        BatchRules.Packing packing = rules.packing().orElse(new BatchRules.Packing(source, source.defaultLevel()));
        boolean repack = packing.compression() != source;
        if (source == Compression.NONE
                || repack
                || content != null
                || isAskedToUnpack(batch, source, rules)
                || mustUnpack(batch, rules, nowMs)) {
            return inspect(batch, source, packing, rules, new RecordInspection(batch, rules, nowMs, content));
        }
        if (cannotHoldItsRecords(batch)) {
            return refuse(
                    INVALID_RECORD,
                    "the batch states " + batch.recordCount() + " records, more than its bytes can unpack to");
        }
        stampTimestamp(batch, rules, batch.maxTimestamp());
        return new Admission.Admitted(batch, false, false, 0);
    }

    /** Checks the records one by one. */
    private static Admission inspect(
            RecordBatch batch,
            Compression source,
            BatchRules.Packing packing,
            BatchRules rules,
            RecordInspection inspection) {
        Optional<String> missingLibrary = source.missingLibrary().or(packing.compression()::missingLibrary);
        if (missingLibrary.isPresent()) {
            return refuse(UNSUPPORTED_COMPRESSION_TYPE, missingLibrary.get());
        }
        long blockBytes = SnappyBlocks.largest(batch);
        long blockBytesMax =
                Math.min(rules.unpacking().bytesMax(), rules.unpacking().blockBytesMax());
        if (blockBytes > blockBytesMax) {
            return refuse(
                    MESSAGE_TOO_LARGE,
                    "a block of snappy unpacks to " + blockBytes + " bytes, but the broker has memory for "
                            + blockBytesMax + "; send smaller batches, or use another compression");
        }
        Admission.Refused refused = inspection.run();
        if (refused != null) {
            return refused;
        }
        if (packing.compression() != source) {
            return repack(batch, packing, rules, inspection);
        }
        if (!inspection.offsetsInOrder() && source != Compression.NONE) {
            // Kafka corrects the offsets of compressed records only if it changes their compression.
            return refuse(UNKNOWN_SERVER_ERROR, "the offsets of the compressed records do not count up from 0");
        }
        long statedTimestamp = batch.maxTimestamp();
        stampTimestamp(batch, rules, inspection.maxTimestamp());
        if (!inspection.offsetsInOrder() || !inspection.isRegular()) {
            return repack(batch, packing, rules, inspection);
        }
        return new Admission.Admitted(
                batch, false, batch.maxTimestamp() != statedTimestamp, inspection.unpackedBytes());
    }

    private static boolean isAskedToUnpack(RecordBatch batch, Compression source, BatchRules rules) {
        return switch (rules.unpacking().when()) {
            case IF_NEEDED -> false;
            case IF_POSSIBLE ->
                source.missingLibrary().isEmpty()
                        && SnappyBlocks.largest(batch) <= rules.unpacking().blockBytesMax();
            case ALWAYS -> true;
        };
    }

    private static boolean mustUnpack(RecordBatch batch, BatchRules rules, long nowMs) {
        if (rules.keysRequired()
                || batch.timestampType() == TimestampType.LOG_APPEND_TIME
                || canHoldTooLargeRecord(batch, rules)
                || (batch.compressionId() == Compression.LZ4.id() && !Lz4Frame.isPlain(batch.records()))) {
            return true;
        }
        if (rules.timestamps().type() == TimestampType.LOG_APPEND_TIME) {
            return false;
        }
        return rules.timestamps().beforeMaxMs() != Long.MAX_VALUE
                || batch.maxTimestamp() < batch.baseTimestamp()
                || batch.maxTimestamp() - nowMs > rules.timestamps().afterMaxMs();
    }

    private static boolean canHoldTooLargeRecord(RecordBatch batch, BatchRules rules) {
        return rules.unpacking().recordBytesMax() < BatchRules.ANY_RECORD_BYTES
                && unpackedBytesMax(batch) > rules.unpacking().recordBytesMax();
    }

    /** The size that the records cannot exceed when they are unpacked. */
    private static long unpackedBytesMax(RecordBatch batch) {
        int packedBytes = batch.sizeInBytes() - RecordBatch.HEADER_SIZE;
        return (long) packedBytes
                * Compression.forId(batch.compressionId()).orElseThrow().growthMax();
    }

    /**
     * Tells if the header states more records than the bytes can possibly unpack to. Such a batch would waste offsets.
     */
    private static boolean cannotHoldItsRecords(RecordBatch batch) {
        return (long) batch.recordCount() * SMALLEST_RECORD > unpackedBytesMax(batch);
    }

    /** Corrects the largest timestamp. With LogAppendTime, the partition sets this timestamp later. */
    private static void stampTimestamp(RecordBatch batch, BatchRules rules, long maxTimestamp) {
        if (rules.timestamps().type() == TimestampType.CREATE_TIME) {
            batch.stampMaxTimestamp(TimestampType.CREATE_TIME, maxTimestamp);
        }
    }

    /**
     * Rebuilds the batch with consecutive offsets, regular fields and the wanted compression. Kafka rebuilds a batch only
     * for another compression, so only then do its stricter rules for producers, timestamps and header names apply.
     */
    private static Admission repack(
            RecordBatch batch, BatchRules.Packing packing, BatchRules rules, RecordInspection inspection) {
        int unpackedBytes = inspection.unpackedBytes();
        if (unpackedBytes > rules.unpacking().repackedBytesMax()) {
            return refuse(
                    MESSAGE_TOO_LARGE,
                    "the batch must be recompressed, but unpacks to " + unpackedBytes + " bytes; the limit is "
                            + rules.unpacking().repackedBytesMax());
        }
        boolean isConverted = packing.compression().id() != batch.compressionId();
        if (isConverted && !hasConsistentProducer(batch)) {
            return refuse(UNKNOWN_SERVER_ERROR, "the batch's producer lacks its id, its epoch or its sequence");
        }
        int sizeInBytes = RecordBatch.HEADER_SIZE + unpackedBytes;
        BatchBuilder builder = isConverted
                ? builderForProducerOf(batch, sizeInBytes)
                : BatchBuilder.inPlaceOf(batch, sizeInBytes).copyHeaders();
        builder.compression(packing.compression(), packing.level());
        try (RecordReader records = RecordReader.open(batch, rules.unpacking().bytesMax())) {
            while (records.hasNext()) {
                BatchRecord record = records.next();
                if (isConverted && record.timestamp() < RecordBatch.NO_TIMESTAMP) {
                    return refuse(UNKNOWN_SERVER_ERROR, "a record has the timestamp " + record.timestamp());
                }
                builder.append(record.timestamp(), record.key(), record.value(), record.headers());
            }
        }
        RecordBatch repacked = RecordBatch.at(builder.build(), 0);
        if (repacked.sizeInBytes() > rules.batchBytesMax()) {
            return tooLarge(repacked, rules);
        }
        if (!isConverted) {
            stampTimestamp(repacked, rules, inspection.maxTimestamp());
        }
        return new Admission.Admitted(repacked, true, !isConverted || !inspection.offsetsInOrder(), unpackedBytes);
    }

    private static BatchBuilder builderForProducerOf(RecordBatch batch, int sizeInBytes) {
        BatchBuilder builder =
                new BatchBuilder(sizeInBytes).producer(batch.producerId(), batch.producerEpoch(), batch.baseSequence());
        return batch.isTransactional() ? builder.transactional() : builder;
    }

    private static boolean hasConsistentProducer(RecordBatch batch) {
        return batch.producerId() == RecordBatch.NO_PRODUCER_ID
                ? !batch.isTransactional()
                : batch.producerEpoch() != RecordBatch.NO_PRODUCER_EPOCH && batch.baseSequence() >= 0;
    }

    private static Admission.Refused unknownCompression(RecordBatch batch) {
        return refuse(UNKNOWN_SERVER_ERROR, "unknown compression id " + batch.compressionId());
    }

    private static Admission.Refused tooLarge(RecordBatch batch, BatchRules rules) {
        return refuse(
                MESSAGE_TOO_LARGE,
                "the batch has " + batch.sizeInBytes() + " bytes; the limit is " + rules.batchBytesMax());
    }

    private static Admission.Refused refuse(ErrorCode error, String reason) {
        return new Admission.Refused(error, reason);
    }
}

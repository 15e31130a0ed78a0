package io.ottla.wire.batch;

import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.MalformedMessage;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks the structure, key and timestamp of each record in a batch. Also checks the number of records. Allocates
 * nothing for a valid record that is uncompressed or in an {@link UnpackSpace}. An instance serves one batch and thread. Call
 * {@link #run} first. The other methods return what it has found.
 */
final class RecordInspection {
    private final RecordBatch batch;
    private final BatchRules rules;
    private final long nowMs;
    /** Null if any content will do. */
    private final RecordCheck content;

    private final List<RecordFault> faults = new ArrayList<>(0);
    private boolean timestampFault;
    private long maxTimestamp = RecordBatch.NO_TIMESTAMP;
    private boolean offsetsInOrder = true;
    private int unpackedBytes;
    private boolean isUnpackedAtOnce;
    private boolean hasRegularFields;

    RecordInspection(RecordBatch batch, BatchRules rules, long nowMs, RecordCheck content) {
        this.batch = batch;
        this.rules = rules;
        this.nowMs = nowMs;
        this.content = content;
    }

    /** Checks all records. Returns the reason for refusing the batch, or null. */
    Admission.Refused run() {
        try (UnpackSpace space = batch.isCompressed() && batch.buffer().isDirect() ? UnpackSpace.take() : null;
                RecordInput bytes = open(space)) {
            inspectAll(bytes);
        } catch (UnpackedSizeException e) {
            return new Admission.Refused(ErrorCode.MESSAGE_TOO_LARGE, e.getMessage());
        } catch (UnpackException | MalformedMessage e) {
            return new Admission.Refused(DamageError.of(batch, rules), e.getMessage());
        }
        if (faults.isEmpty()) {
            return null;
        }
        ErrorCode error = timestampFault ? ErrorCode.INVALID_TIMESTAMP : ErrorCode.INVALID_RECORD;
        return new Admission.Refused(error, "the topic does not accept some records of the batch", List.copyOf(faults));
    }

    private RecordInput open(UnpackSpace space) throws UnpackException {
        BatchRules.Unpacking limits = rules.unpacking();
        ByteBuffer unpacked = space == null ? null : space.unpack(batch, limits.bytesMax());
        isUnpackedAtOnce = unpacked != null;
        return unpacked == null
                ? RecordInput.ofProduced(batch, limits)
                : new RecordInput(unpacked, limits.recordBytesMax());
    }

    /** The largest timestamp of the records. */
    long maxTimestamp() {
        return maxTimestamp;
    }

    /** Tells if the offsets are consecutive. */
    boolean offsetsInOrder() {
        return offsetsInOrder;
    }

    /** Tells if librdkafka gets the same records from the batch as Java's consumer. */
    boolean isRegular() {
        return hasRegularFields && (isUnpackedAtOnce || FrameForms.isRegular(batch, unpackedBytes));
    }

    /** The unpacked size of the records; 0 if they are not compressed. */
    int unpackedBytes() {
        return unpackedBytes;
    }

    private void inspectAll(RecordInput bytes) throws UnpackException {
        RecordFrame frame = new RecordFrame();
        RecordView view = content == null ? null : new RecordView(frame);
        boolean stampedByBroker = batch.timestampType() == TimestampType.LOG_APPEND_TIME;
        long baseTimestamp = batch.baseTimestamp();
        int recordCount = batch.recordCount();
        for (int index = 0; index < recordCount; index++) {
            if (view == null) {
                bytes.nextWithoutValue(frame, 0);
            } else {
                bytes.nextWithin(frame, rules.unpacking().repackedBytesMax());
            }
            long timestamp = stampedByBroker ? batch.maxTimestamp() : baseTimestamp + frame.timestampDelta();
            maxTimestamp = Math.max(maxTimestamp, timestamp);
            offsetsInOrder &= frame.offsetDelta() == index;
            if (rules.keysRequired() && !frame.hasKey()) {
                addFault(index, "has no key, which a compacted topic needs");
            } else {
                inspectTimestamp(index, timestamp, stampedByBroker);
            }
            if (view != null) {
                inspectContent(index, view.moved());
            }
        }
        if (!bytes.isAtEnd()) {
            throw new MalformedMessage("a batch holds more than the " + recordCount + " records it states");
        }
        unpackedBytes = bytes.unpackedBytes();
        hasRegularFields = bytes.hasRegularFields();
    }

    private void inspectTimestamp(int index, long timestamp, boolean stampedByBroker) {
        boolean claimsTime =
                rules.timestamps().type() == TimestampType.CREATE_TIME && timestamp != RecordBatch.NO_TIMESTAMP;
        if (claimsTime && isOutOfRange(timestamp)) {
            timestampFault = true;
            String limit = timestamp < nowMs
                    ? rules.timestamps().beforeMaxMs() + " ms before"
                    : rules.timestamps().afterMaxMs() + " ms after";
            addFault(
                    index,
                    "has the timestamp " + timestamp + ", which is more than " + limit + " the broker's " + nowMs);
        } else if (!claimsTime && stampedByBroker) {
            timestampFault = true;
            addFault(index, "has a LogAppendTime timestamp, which only a broker may set");
        }
    }

    /** A record gets only one fault, since clients keep one for each index. */
    private void inspectContent(int index, RecordView record) {
        String fault = faults.isEmpty() || faults.getLast().index() != index ? content.faultOf(record) : null;
        if (fault != null) {
            addFault(index, fault);
        }
    }

    private boolean isOutOfRange(long timestamp) {
        long ageMs = nowMs - timestamp;
        return ageMs > rules.timestamps().beforeMaxMs()
                || -ageMs > rules.timestamps().afterMaxMs();
    }

    private void addFault(int index, String reason) {
        if (faults.size() < Admission.Refused.FAULTS_MAX) {
            faults.add(new RecordFault(index, "record " + index + " " + reason));
        }
    }
}

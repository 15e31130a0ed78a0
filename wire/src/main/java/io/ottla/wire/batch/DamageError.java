package io.ottla.wire.batch;

import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.MalformedMessage;

/**
 * Finds Kafka's error for a batch whose records are known to be damaged.
 *
 * <p>Kafka answers UNKNOWN_SERVER_ERROR if the codec fails, and INVALID_RECORD if a record is malformed. Damaged bytes
 * often cause both: they unpack to nonsense, and the codec notices it later. The first failure decides, so this class
 * reads the batch again in Kafka's order. Kafka reads whole records if it recompresses them. Otherwise it goes from
 * field to field, and ignores the size that a record states. In uncompressed records, a size of more than five bytes
 * counts as a failure of the server too.
 */
final class DamageError {
    private DamageError() {}

    static ErrorCode of(RecordBatch batch, BatchRules rules) {
        boolean isRepacked = rules.packing().isPresent()
                && rules.packing().get().compression().id() != batch.compressionId();
        try (RecordInput in = RecordInput.ofProduced(batch, rules.unpacking())) {
            RecordFrame frame = new RecordFrame();
            boolean areOffsetsInOrder = true;
            for (int index = 0; index < batch.recordCount(); index++) {
                if (!batch.isCompressed() && in.isAtEndlessSize()) {
                    return ErrorCode.UNKNOWN_SERVER_ERROR;
                }
                if (isRepacked || !batch.isCompressed()) {
                    in.nextWithoutValue(frame, 0);
                } else {
                    areOffsetsInOrder &= skipFields(in) == index;
                }
            }
            // A codec checks its checksum at the end. After that, Kafka fails at its attempt to correct offsets.
            return in.isAtEnd() && !areOffsetsInOrder ? ErrorCode.UNKNOWN_SERVER_ERROR : ErrorCode.INVALID_RECORD;
        } catch (UnpackedSizeException e) {
            // The rest of the batch decides. A caller with a low limit tries again with the full one.
            return ErrorCode.MESSAGE_TOO_LARGE;
        } catch (MalformedMessage e) {
            return ErrorCode.INVALID_RECORD;
        } catch (UnpackException e) {
            return ErrorCode.UNKNOWN_SERVER_ERROR;
        }
    }

    /** Skips one record, and returns its offset delta. {@link RecordFrame} shows its fields. */
    private static int skipFields(RecordInput in) throws UnpackException {
        notNegative(in.readRecordSize());
        in.skip(1);
        in.readVarlong();
        int offsetDelta = in.readVarint();
        skipNullable(in);
        skipNullable(in);
        for (int headers = notNegative(in.readVarint()); headers > 0; headers--) {
            in.skip(notNegative(in.readVarint()));
            skipNullable(in);
        }
        return offsetDelta;
    }

    private static void skipNullable(RecordInput in) throws UnpackException {
        in.skip(Math.max(0, in.readVarint()));
    }

    private static int notNegative(int size) {
        if (size < 0) {
            throw new MalformedMessage("a record has the size or count " + size);
        }
        return size;
    }
}

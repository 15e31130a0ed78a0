package io.ottla.wire.batch;

import io.ottla.wire.io.MalformedMessage;

/**
 * Converts messages of the formats v0 and v1 to batches, so that other code needs to know only one format. Logs from
 * before Kafka 0.11 have such messages. The records keep their offsets, timestamps, keys, values and compression.
 */
public final class LegacyBatch {
    /** The limit for the unpacked size, unless the caller has its own. A conversion needs a few times as much heap. */
    private static final int UNPACKED_BYTES_MAX = (int)
            Math.min(BatchRules.DEFAULT_UNPACKED_BYTES_MAX, Runtime.getRuntime().maxMemory() / 16);

    private LegacyBatch() {}

    /** Checks the CRC of a whole batch or legacy message, as a {@link BatchCursor} finds it. */
    public static boolean isIntact(RecordBatch stored) {
        return stored.magic() == RecordBatch.MAGIC
                ? stored.isCrcValid()
                : new LegacyFields(stored.bytes()).isCrcValid();
    }

    /** Like {@link #upgraded(RecordBatch, int)}, with a limit that suits the heap. */
    public static RecordBatch upgraded(RecordBatch stored) {
        return upgraded(stored, UNPACKED_BYTES_MAX);
    }

    /**
     * Returns a new batch with the records of a legacy message. A batch of the current format is returned as it is.
     *
     * @throws MalformedMessage when a legacy message is damaged, or unpacks to more than {@code unpackedBytesMax}
     */
    public static RecordBatch upgraded(RecordBatch stored, int unpackedBytesMax) {
        if (stored.magic() == RecordBatch.MAGIC) {
            return stored;
        }
        LegacyFields message = new LegacyFields(stored.bytes());
        if (!message.isCrcValid()) {
            throw new MalformedMessage("the message at offset " + message.offset() + " is damaged: its CRC is wrong");
        }
        BatchBuilder batch = BatchBuilder.inPlaceOf(message);
        if (message.compressionId() == Compression.NONE.id()) {
            batch.baseOffset(message.offset()).append(message.timestamp(), message.key(), message.value());
        } else {
            unpack(message, batch, unpackedBytesMax);
        }
        return RecordBatch.at(batch.build(), 0);
    }

    private static void unpack(LegacyFields message, BatchBuilder batch, int unpackedBytesMax) {
        try (PackedMessages inner = PackedMessages.open(message.bytes(), unpackedBytesMax)) {
            while (inner.advance()) {
                if (message.offset() - inner.offset() > Integer.MAX_VALUE) {
                    throw new MalformedMessage(
                            "the message at offset " + message.offset() + " contains the offset " + inner.offset());
                }
                if (batch.recordCount() == 0) {
                    batch.baseOffset(inner.offset());
                }
                batch.append(inner.readRecord());
            }
        }
    }
}

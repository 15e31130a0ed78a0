package io.ottla.testkit.aged;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The kinds of batches in an {@link AgedLog}. Unless a kind says otherwise, a record's key is its offset, as an int64. */
public final class Content {
    /** The size of each batch of {@link #expiredProducers}. */
    public static final int SMALL_BATCH_BYTES = 84;

    /** Far above the ids that a young cluster hands out. */
    private static final long FIRST_PRODUCER_ID = 1L << 40;

    private static final int BATCH_RECORDS = 16;

    private interface Step {
        void append(GrowingLog log, long step) throws IOException;
    }

    private final Step step;

    private Content(Step step) {
        this.step = step;
    }

    /** Batches of 16 records, without a producer id. */
    public static Content events(int valueBytes) {
        return new Content((log, step) -> log.append(records(log, BATCH_RECORDS, valueBytes)));
    }

    /** A compacted log that was copied from another broker: it has gaps, and its first epoch begins after offset 0. */
    public static Content movedKeys(int valueBytes) {
        return new Content((log, step) -> {
            log.skip(log.random().nextInt(1, 100));
            log.append(records(log, BATCH_RECORDS, valueBytes));
        });
    }

    /** Like {@link #events}, but every eighth record has the key of the record before it. */
    public static Content repeatedKeys(int valueBytes) {
        return new Content((log, step) -> {
            AgedBatch batch = new AgedBatch();
            for (long offset = log.endOffset(); batch.count() < BATCH_RECORDS; offset++) {
                batch.add(ByteBuffer.allocate(Long.BYTES).putLong(0, offset - offset / 8), log.noise(valueBytes));
            }
            log.append(batch);
        });
    }

    /** Batches of one small record, each from another idempotent producer. */
    public static Content expiredProducers() {
        return new Content((log, step) -> log.append(records(log, 1, Long.BYTES).from(FIRST_PRODUCER_ID + step)));
    }

    /** Transactions of one batch, each from another producer. About a quarter of them are aborted. */
    public static Content transactions(int valueBytes) {
        return new Content((log, step) -> log.appendTransaction(
                records(log, BATCH_RECORDS, valueBytes),
                FIRST_PRODUCER_ID + step,
                log.random().nextInt(4) > 0));
    }

    /**
     * One of the {@code partitions} of {@code __consumer_offsets}, compacted and moved. Each {@link #group} has
     * committed its own number as the offset of all partitions of a topic.
     */
    public static Content offsets(int partition, int partitions, String topic, int topicPartitions) {
        return new Content((log, step) -> {
            if (Math.abs(group(step).hashCode() % partitions) == partition) {
                log.skip(log.random().nextInt(1, 100));
                AgedBatch batch = new AgedBatch();
                for (int i = 0; i < topicPartitions; i++) {
                    batch.add(offsetKey(group(step), topic, i), offsetValue(step, log.nowMs()));
                }
                log.append(batch);
            }
        });
    }

    /** The name of a group in {@link #offsets}. Their numbers begin at 0. */
    public static String group(long number) {
        return "aged-" + number;
    }

    void append(GrowingLog log, long number) throws IOException {
        step.append(log, number);
    }

    private static AgedBatch records(GrowingLog log, int count, int valueBytes) {
        AgedBatch batch = new AgedBatch();
        for (int i = 0; i < count; i++) {
            batch.add(ByteBuffer.allocate(Long.BYTES).putLong(0, log.endOffset() + i), log.noise(valueBytes));
        }
        return batch;
    }

    /** OffsetCommitKey, after its record type. */
    private static ByteBuffer offsetKey(String group, String topic, int partition) {
        ByteBuffer key =
                ByteBuffer.allocate(10 + group.length() + topic.length()).putShort((short) 1);
        for (String name : List.of(group, topic)) {
            key.putShort((short) name.length()).put(name.getBytes(StandardCharsets.US_ASCII));
        }
        return key.putInt(partition).flip();
    }

    /** Version 3 of OffsetCommitValue, without a leader epoch or metadata. */
    private static ByteBuffer offsetValue(long offset, long commitMs) {
        return ByteBuffer.allocate(24)
                .putShort((short) 3)
                .putLong(offset)
                .putInt(-1)
                .putShort((short) 0)
                .putLong(commitMs)
                .flip();
    }
}

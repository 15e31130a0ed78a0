package io.ottla.broker.status.hot;

import io.ottla.broker.data.traffic.Tally;
import io.ottla.broker.data.traffic.Volume;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchCursor;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.RecordScan;
import io.ottla.wire.io.MalformedMessage;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;

/**
 * Counts the keys in a range of a partition, piece by piece. Each piece comes from the middle of the largest unread gap.
 * So the pieces are spread over the range whenever the reading stops, and in the end each record is counted once.
 *
 * <pre>
 *   1111......3333......2222......4444......
 * </pre>
 */
final class KeySample {
    private static final int PIECE_BYTES = 256 << 10;
    private static final int KEYS_MAX = 256;
    private static final int KEY_BYTES_MAX = 1 << 20;

    /** Limits the time for one batch. Values are skipped, so they take no memory. */
    private static final int UNPACKED_BYTES_MAX = 64 << 20;

    private final Inquiry inquiry;
    private final LedPartition source;
    private final Tally<SampledKey> keys = new Tally<>(KEYS_MAX);
    private final Queue<OffsetRange> gaps =
            new PriorityQueue<>(Comparator.comparingLong(OffsetRange::size).reversed());

    private long offsetsRead;
    private long offsetsOfLargestPiece;

    KeySample(Inquiry inquiry, LedPartition source, OffsetRange range) {
        this.inquiry = inquiry;
        this.source = source;
        addGap(range.start(), range.end());
    }

    LedPartition source() {
        return source;
    }

    Tally<SampledKey> keys() {
        return keys;
    }

    /** May exceed the number of records, since markers of transactions have offsets too. */
    long offsetsRead() {
        return offsetsRead;
    }

    /** True if records were read, and all of them lack a key. */
    boolean isKeyless() {
        return keys.sums().keySet().equals(Set.of(SampledKey.NONE));
    }

    boolean hasMore() {
        return !gaps.isEmpty();
    }

    /** Reads at least one batch, even if the budget is spent. A gap that cannot be read is dropped. */
    void readPiece(ReadBudget budget) {
        OffsetRange gap = gaps.remove();
        boolean isWide = offsetsOfLargestPiece > 0 && gap.size() > 2 * offsetsOfLargestPiece;
        long start = isWide ? gap.start() + gap.size() / 2 : gap.start();
        addGap(gap.start(), start);
        long next = read(new OffsetRange(start, gap.end()), PIECE_BYTES, budget);
        if (next == start) {
            return;
        }
        if (next < gap.end() && !budget.isSpent()) {
            // A fetch ends before a batch that does not fit. Without this batch, samples would lack large records.
            next = read(new OffsetRange(next, gap.end()), 1, budget);
        }
        offsetsOfLargestPiece = Math.max(offsetsOfLargestPiece, next - start);
        addGap(next, gap.end());
    }

    /** Counts the records of one fetch, and returns the first offset that is still unread. */
    private long read(OffsetRange wanted, int bytesMax, ReadBudget budget) {
        try {
            return inquiry.ask(
                            source.leader(), brokers -> PartitionReads.fetch(brokers, source, wanted.start(), bytesMax))
                    .flatMap(this::batchesOf)
                    .map(batches -> countBatches(batches, wanted, budget))
                    .orElse(wanted.start());
        } catch (MalformedMessage e) {
            noteUnread(e.getMessage());
            return wanted.start();
        }
    }

    private Optional<ByteBuffer> batchesOf(PartitionReads.Fetched answer) {
        if (answer.errorCode() == ErrorCode.TOPIC_AUTHORIZATION_FAILED.code()) {
            inquiry.note("To see the keys and clients of " + source.partition().topic()
                    + ", you need the right Read on this topic.");
        } else if (answer.errorCode() != ErrorCode.NONE.code()) {
            noteUnread("the leader responds with " + ErrorCode.forCode(answer.errorCode()));
        } else if (answer.batches().isEmpty()) {
            inquiry.giveUp(source.leader(), "your quota allows no more reads");
        }
        return answer.batches();
    }

    private long countBatches(ByteBuffer bytes, OffsetRange wanted, ReadBudget budget) {
        BatchCursor batches = new BatchCursor(bytes);
        long next = wanted.start();
        while (next < wanted.end() && (next == wanted.start() || !budget.isSpent()) && batches.advance()) {
            RecordBatch batch = batches.batch();
            if (batch.magic() != RecordBatch.MAGIC || !batch.isCrcValid()) {
                throw new MalformedMessage("a batch is damaged, or from before Kafka 0.11");
            }
            long end = Math.clamp(batch.nextOffset(), next, wanted.end());
            offsetsRead += batch.isControl() ? end - next : countBatch(batch, new OffsetRange(next, end));
            next = end;
        }
        budget.spend(bytes.remaining());
        return next;
    }

    /** Returns the number of offsets that it has read. */
    private long countBatch(RecordBatch batch, OffsetRange wanted) {
        long counted = 0;
        try (RecordScan records = RecordScan.open(batch, UNPACKED_BYTES_MAX, KEY_BYTES_MAX)) {
            while (records.advance()) {
                if (wanted.contains(records.offset())) {
                    long bytes = Math.max(0L, records.keySize()) + Math.max(0L, records.valueSize());
                    keys.add(SampledKey.of(records.key(), records.keySize()), new Volume(1, bytes));
                    counted++;
                }
            }
            return wanted.size();
        } catch (MalformedMessage e) {
            noteUnread(e.getMessage());
            return counted;
        }
    }

    private void addGap(long start, long end) {
        if (start < end) {
            gaps.add(new OffsetRange(start, end));
        }
    }

    private void noteUnread(String reason) {
        inquiry.note("Some records of " + source.partition().topic() + " were not read: " + reason + ".");
    }
}

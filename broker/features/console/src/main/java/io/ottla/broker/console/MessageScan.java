package io.ottla.broker.console;

import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.wire.batch.BatchCursor;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.RecordReader;
import io.ottla.wire.io.MalformedMessage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One pass over a range of offsets in a partition, with limited work. It skips each batch that cannot be read, and
 * notes its offsets as a gap.
 */
final class MessageScan {
    /** The highest number of bytes of a fetch. Only its first batch may be larger. No fetch follows after this many. */
    private static final int FETCH_BYTES = 1 << 20;

    /** The highest number of bytes of an unpacked batch. A scan also stops after more work than this. */
    private static final int UNPACKED_BYTES_MAX = 16 << 20;

    // The limits of a read of a long search. Each collection of garbage has to copy what the read holds.
    private static final int LITTLE_BYTES = 64 << 10;
    private static final int LITTLE_RECORDS_MAX = 10_000;

    private static final int GAPS_MAX = 16;

    private final ClusterClient client;
    private final LedPartition source;
    private final long endOffset;
    private final int recordsMax;
    private final List<BatchRecord> records = new ArrayList<>();
    private final List<String> gaps = new ArrayList<>();
    private long nextOffset;
    private long workBytes;

    private MessageScan(ClusterClient client, LedPartition source, long from, long end, int recordsMax) {
        this.client = client;
        this.source = source;
        this.nextOffset = from;
        this.endOffset = end;
        this.recordsMax = recordsMax;
    }

    /** Reads the first messages that lie at or after the offset {@code from}, and before {@code end}. */
    static MessageScan read(ClusterClient client, LedPartition source, long from, long end, int recordsMax)
            throws IOException, Refusal {
        MessageScan scan = new MessageScan(client, source, from, end, recordsMax);
        scan.run();
        return scan;
    }

    /** Like {@link #read}, but stops after a few batches. */
    static MessageScan readLittle(ClusterClient client, LedPartition source, long from, long end)
            throws IOException, Refusal {
        MessageScan scan = new MessageScan(client, source, from, end, LITTLE_RECORDS_MAX);
        scan.fetchOnce(LITTLE_BYTES);
        return scan;
    }

    List<BatchRecord> records() {
        return records;
    }

    /** For each skipped batch, a sentence with its place and the reason. */
    List<String> gaps() {
        return gaps;
    }

    /** The first offset that was neither read nor skipped. */
    long nextOffset() {
        return nextOffset;
    }

    boolean hasReachedEnd() {
        return nextOffset >= endOffset;
    }

    /** The bytes that were fetched and unpacked, and a flat amount for each gap. */
    long workBytes() {
        return workBytes;
    }

    private boolean wantsMore() {
        return !hasReachedEnd() && records.size() < recordsMax && gaps.size() < GAPS_MAX;
    }

    private void run() throws IOException, Refusal {
        long asked;
        // A fetch stops at the end of a segment, and before damage. So one fetch may not be enough.
        do {
            asked = nextOffset;
            fetchOnce(FETCH_BYTES);
        } while (nextOffset > asked && wantsMore() && workBytes < FETCH_BYTES);
    }

    private void fetchOnce(int bytesMax) throws IOException, Refusal {
        Optional<ByteBuffer> batches = fetch(nextOffset, bytesMax);
        if (batches.isPresent()) {
            addBatches(batches.get());
        } else {
            skip(
                    nextOffset,
                    endOfDamage(),
                    "the broker finds damage on its disk, or cannot read its bucket; see its log");
        }
    }

    /** Returns empty if the broker finds the batch at this offset damaged. */
    private Optional<ByteBuffer> fetch(long offset, int bytesMax) throws IOException, Refusal {
        try {
            return Optional.of(Fetches.read(client, source, offset, bytesMax));
        } catch (Refusal e) {
            if (e.status() != Refusal.BAD_MESSAGE) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /**
     * Finds the offset at which the broker sends batches again. It logs each refusal, so the steps double until a fetch
     * succeeds, and then halve.
     */
    private long endOfDamage() throws IOException, Refusal {
        long damaged = nextOffset;
        long good = endOffset;
        while (good - damaged > 1) {
            long tried = damaged + Math.clamp(damaged - nextOffset, 1, (good - damaged) / 2);
            if (fetch(tried, 1).isPresent()) {
                good = tried;
            } else {
                damaged = tried;
            }
        }
        return good;
    }

    private void addBatches(ByteBuffer bytes) {
        workBytes += bytes.remaining();
        long workBytesMax = workBytes + UNPACKED_BYTES_MAX;
        BatchCursor batches = new BatchCursor(bytes);
        try {
            while (wantsMore() && workBytes <= workBytesMax && batches.advance()) {
                addBatch(batches.batch());
            }
        } catch (MalformedMessage e) {
            // Without a header, the end of the batch is unknown. The next fetch may find a batch behind it.
            skip(nextOffset, nextOffset + 1, e.getMessage());
        }
    }

    private void addBatch(RecordBatch batch) {
        if (batch.magic() != RecordBatch.MAGIC) {
            // In the old formats, a batch has the offset of its last message.
            skip(nextOffset, batch.baseOffset() + 1, "the format is from before Kafka 0.11");
        } else if (!batch.isCrcValid()) {
            skip(batch.baseOffset(), batch.nextOffset(), "the checksum of the batch is wrong");
        } else {
            try {
                records.addAll(batch.isControl() ? List.of() : wantedOf(batch));
                nextOffset = records.size() == recordsMax ? records.getLast().offset() + 1 : batch.nextOffset();
            } catch (MalformedMessage e) {
                skip(batch.baseOffset(), batch.nextOffset(), e.getMessage());
            }
        }
    }

    private List<BatchRecord> wantedOf(RecordBatch batch) {
        List<BatchRecord> wanted = new ArrayList<>();
        try (RecordReader reader = RecordReader.open(batch, UNPACKED_BYTES_MAX)) {
            while (reader.hasNext()) {
                BatchRecord record = reader.next();
                if (batch.isCompressed()) {
                    workBytes += size(record.key()) + (long) size(record.value());
                }
                boolean isInRange = record.offset() >= nextOffset && record.offset() < endOffset;
                if (isInRange && records.size() + wanted.size() < recordsMax) {
                    wanted.add(record);
                }
            }
        }
        return wanted;
    }

    private static int size(ByteBuffer bytes) {
        return bytes == null ? 0 : bytes.remaining();
    }

    private void skip(long from, long end, String reason) {
        nextOffset = Math.max(nextOffset + 1, end);
        long last = nextOffset - 1;
        String offsets = from >= last ? "offset " + last : "offsets " + from + " to " + last;
        gaps.add(offsets + " of partition " + source.partition() + " cannot be shown: " + reason);
        workBytes += FETCH_BYTES / GAPS_MAX;
    }
}

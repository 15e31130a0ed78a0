package io.ottla.broker.data.share.order;

import io.ottla.broker.data.partition.TopicSettings;
import io.ottla.broker.data.share.flight.BatchTaker;
import io.ottla.broker.data.share.flight.Keys;
import io.ottla.broker.data.share.flight.RecordKey;
import io.ottla.wire.batch.BatchCursor;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.LegacyBatch;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.RecordReader;
import io.ottla.wire.batch.RecordScan;
import io.ottla.wire.batch.UnpackedBatch;
import io.ottla.wire.io.MalformedMessage;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the keys in a piece of a log. The shard offers it the batches, and then another thread runs it. Used once.
 */
public final class KeyScan implements BatchTaker {
    /** A batch that unpacks to more is sent as it is stored. */
    private static final int KEPT_BATCH_BYTES_MAX = 4 << 20;

    private final long firstOffset;
    private final long roomEndOffset;
    private final int recordsMax;
    private final Set<Long> abortedLastOffsets = new HashSet<>();
    private final List<Keys.Entry> records = new ArrayList<>();
    private final List<UnpackedBatch> unpacked = new ArrayList<>();
    private long endOffset;
    private long keptBytesLeft;

    /**
     * @param roomEndOffset the scan goes on to the end of the batch before this offset
     * @param recordsMax the scan ends here even within a batch
     * @param keptBytesMax the room for {@link #unpacked}
     */
    public KeyScan(long firstOffset, long roomEndOffset, int recordsMax, long keptBytesMax) {
        this.firstOffset = firstOffset;
        this.roomEndOffset = roomEndOffset;
        this.recordsMax = recordsMax;
        this.keptBytesLeft = keptBytesMax;
        this.endOffset = firstOffset;
    }

    @Override
    public boolean wantsMore() {
        return endOffset < roomEndOffset;
    }

    @Override
    public boolean offer(long baseOffset, long lastOffset, boolean isAborted) {
        endOffset = Math.max(endOffset, lastOffset + 1);
        if (isAborted) {
            abortedLastOffsets.add(lastOffset);
        }
        return true;
    }

    /** @param piece the offered batches */
    public void run(ByteBuffer piece) {
        BatchCursor batches = new BatchCursor(piece);
        while (!isFull() && batches.advance()) {
            RecordBatch batch = LegacyBatch.upgraded(batches.batch(), TopicSettings.REPACKED_BYTES_MAX);
            if (!batch.isControl() && !abortedLastOffsets.contains(batch.lastOffset())) {
                scan(batch);
            }
        }
        if (isFull()) {
            endOffset = records.getLast().offset() + 1;
        }
    }

    private boolean isFull() {
        return records.size() == recordsMax;
    }

    private void scan(RecordBatch batch) {
        int before = records.size();
        long next = Math.max(firstOffset, batch.baseOffset());
        try (RecordScan scan = RecordScan.open(batch, Integer.MAX_VALUE, RecordKey.BYTES_MAX)) {
            while (!isFull() && scan.advance()) {
                if (scan.offset() >= next && scan.offset() <= batch.lastOffset()) {
                    records.add(new Keys.Entry(
                            scan.offset(), scan.hasKey() ? RecordKey.of(scan.key(), scan.keySize()) : null));
                    next = scan.offset() + 1;
                }
            }
            keep(batch, records.subList(before, records.size()));
        } catch (MalformedMessage unreadable) {
            // No member can read these records either. They get the batch as it is, and reject it.
            for (; !isFull() && next <= batch.lastOffset(); next++) {
                records.add(new Keys.Entry(next, null));
            }
        }
    }

    private void keep(RecordBatch batch, List<Keys.Entry> found) {
        int bytesMax = (int) Math.min(keptBytesLeft, KEPT_BATCH_BYTES_MAX);
        if (found.isEmpty() || batch.sizeInBytes() > bytesMax) {
            return;
        }
        List<BatchRecord> whole = new ArrayList<>(found.size());
        try (RecordReader reader = RecordReader.open(batch, bytesMax)) {
            while (whole.size() < found.size()) {
                BatchRecord record = reader.next();
                if (record.offset() == found.get(whole.size()).offset()) {
                    whole.add(record);
                }
            }
        } catch (MalformedMessage tooLarge) {
            return;
        }
        unpacked.add(UnpackedBatch.of(batch, whole));
        keptBytesLeft -= unpacked.getLast().heapBytes();
    }

    public Keys keys() {
        return new Keys(firstOffset, endOffset, records);
    }

    /** The records of those batches that had room. */
    public List<UnpackedBatch> unpacked() {
        return unpacked;
    }
}

package io.ottla.broker.data.share.order;

import io.ottla.broker.data.partition.TopicSettings;
import io.ottla.broker.data.share.flight.BatchTaker;
import io.ottla.broker.data.share.flight.Keys;
import io.ottla.broker.data.share.flight.RecordKey;
import io.ottla.storage.segment.CorruptLogException;
import io.ottla.storage.segment.Damage;
import io.ottla.wire.batch.BatchCursor;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.LegacyBatch;
import io.ottla.wire.batch.MissingLibraryException;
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
    /** The run has passed the offsets below this one. */
    private long nextOffset;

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
        this.nextOffset = firstOffset;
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

    /**
     * @param piece the offered batches
     * @throws CorruptLogException when a checksum is wrong. The small batches would hide that from the members
     * @throws MalformedMessage when the library of a batch's codec is missing
     */
    public void run(ByteBuffer piece) {
        BatchCursor batches = new BatchCursor(piece);
        while (!isFull() && batches.advance()) {
            RecordBatch stored = batches.batch();
            if (!LegacyBatch.isIntact(stored)) {
                throw new CorruptLogException(
                        Damage.at(nextOffset, "the batch at offset " + nextOffset + " has a wrong CRC"));
            }
            // A legacy message names only the last of its offsets.
            boolean isLegacy = stored.magic() != RecordBatch.MAGIC;
            long lastOffset = isLegacy ? stored.baseOffset() : stored.lastOffset();
            if (isLegacy) {
                scanOrPass(stored, lastOffset);
            } else if (!stored.isControl() && !abortedLastOffsets.contains(lastOffset)) {
                nextOffset = Math.max(nextOffset, stored.baseOffset());
                scanOrPass(stored, lastOffset);
            }
            nextOffset = Math.max(nextOffset, lastOffset + 1);
        }
        if (isFull()) {
            endOffset = records.getLast().offset() + 1;
        }
    }

    private boolean isFull() {
        return records.size() == recordsMax;
    }

    private void scanOrPass(RecordBatch stored, long lastOffset) {
        try {
            scan(LegacyBatch.upgraded(stored, TopicSettings.REPACKED_BYTES_MAX), lastOffset);
        } catch (MalformedMessage unreadable) {
            if (unreadable.getCause() instanceof MissingLibraryException) {
                throw unreadable;
            }
            // No member can read these records either. They get the batch as it is, and reject it.
            while (!isFull() && nextOffset <= lastOffset) {
                records.add(new Keys.Entry(nextOffset++, null));
            }
        }
    }

    private void scan(RecordBatch batch, long lastOffset) {
        int before = records.size();
        try (RecordScan scan = RecordScan.open(batch, Integer.MAX_VALUE, RecordKey.BYTES_MAX)) {
            while (!isFull() && scan.advance()) {
                if (scan.offset() >= nextOffset && scan.offset() <= lastOffset) {
                    records.add(new Keys.Entry(
                            scan.offset(), scan.hasKey() ? RecordKey.of(scan.key(), scan.keySize()) : null));
                    nextOffset = scan.offset() + 1;
                }
            }
        }
        keep(batch, records.subList(before, records.size()));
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

package io.ottla.broker.data.share.order;

import io.ottla.broker.data.share.flight.Selection;
import io.ottla.wire.batch.UnpackedBatch;
import io.ottla.wire.message.ShareFetchResponse.AcquiredRecords;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/** The unpacked records of one share partition, as far as they have room. Owned by a shard. */
public final class KeptBatches {
    private static final int BYTES_MAX = 16 << 20;
    private static final int OBJECT_BYTES = 150;

    private final NavigableMap<Long, UnpackedBatch> byLastOffset = new TreeMap<>();
    private final Room room;
    private long bytes;

    /** The heap that all share partitions of a shard may fill with records. */
    public static final class Room {
        private long bytesLeft;

        public Room(long bytes) {
            bytesLeft = bytes;
        }
    }

    public KeptBatches(Room room) {
        this.room = room;
    }

    public long bytesLeft() {
        return Math.min(room.bytesLeft, BYTES_MAX - bytes);
    }

    /** The room if all batches were dropped. */
    public long bytesMax() {
        return bytes + bytesLeft();
    }

    /** Keeps a batch if it has room. It replaces those that it overlaps. */
    public void add(UnpackedBatch batch) {
        Map.Entry<Long, UnpackedBatch> next = byLastOffset.ceilingEntry(batch.firstOffset());
        while (next != null && next.getValue().firstOffset() <= batch.lastOffset()) {
            drop(next.getKey());
            next = byLastOffset.higherEntry(next.getKey());
        }
        if (fits(batch)) {
            byLastOffset.put(batch.lastOffset(), batch);
            count(OBJECT_BYTES + batch.heapBytes());
        }
    }

    /** Drops idle batches until another one fits. The last go first, since the oldest records are delivered first. */
    public void makeRoom(UnpackedBatch batch, Predicate<UnpackedBatch> isIdle) {
        Map.Entry<Long, UnpackedBatch> last = byLastOffset.lastEntry();
        while (last != null && !fits(batch)) {
            if (isIdle.test(last.getValue())) {
                drop(last.getKey());
            }
            last = byLastOffset.lowerEntry(last.getKey());
        }
    }

    private boolean fits(UnpackedBatch batch) {
        return OBJECT_BYTES + batch.heapBytes() <= bytesLeft();
    }

    public void dropIf(Predicate<UnpackedBatch> isDone) {
        byLastOffset.values().stream().filter(isDone).toList().forEach(batch -> drop(batch.lastOffset()));
    }

    public void dropBefore(long offset) {
        while (!byLastOffset.isEmpty() && byLastOffset.firstKey() < offset) {
            drop(byLastOffset.firstKey());
        }
    }

    private void drop(long lastOffset) {
        count(-OBJECT_BYTES - byLastOffset.remove(lastOffset).heapBytes());
    }

    private void count(long change) {
        bytes += change;
        room.bytesLeft -= change;
    }

    public boolean has(long offset) {
        return at(offset) != null;
    }

    private UnpackedBatch at(long offset) {
        Map.Entry<Long, UnpackedBatch> next = byLastOffset.ceilingEntry(offset);
        return next != null && next.getValue().firstOffset() <= offset ? next.getValue() : null;
    }

    /**
     * Offers the batches of the next available records, up to the first that is missing here.
     *
     * @param takesAnySize true if the first batch may be larger than {@code maxBytes}
     * @return the offset of the missing record, if one has ended the offer
     */
    public OptionalLong offer(Selection selection, long boundOffset, int maxBytes, boolean takesAnySize) {
        long used = 0;
        while (selection.wantsMore()) {
            UnpackedBatch batch = at(selection.nextOffset());
            if (batch == null) {
                return OptionalLong.of(selection.nextOffset());
            }
            boolean fits = used + batch.sizeInBytes() <= maxBytes || (used == 0 && takesAnySize);
            if (!fits || batch.lastOffset() >= boundOffset) {
                break;
            }
            used += batch.sizeInBytes();
            selection.offer(batch.firstOffset(), batch.lastOffset(), false);
        }
        return OptionalLong.empty();
    }

    /** Batches with just the records that were chosen from those on offer. */
    public ByteBuffer batchesOf(List<AcquiredRecords> acquired) {
        long[] offsets = acquired.stream()
                .flatMapToLong(range -> LongStream.rangeClosed(range.firstOffset(), range.lastOffset()))
                .toArray();
        List<ByteBuffer> small = new ArrayList<>();
        for (int first = 0, end = 0; first < offsets.length; first = end) {
            UnpackedBatch batch = at(offsets[first]);
            while (end < offsets.length && offsets[end] <= batch.lastOffset()) {
                end++;
            }
            small.add(batch.with(Arrays.copyOfRange(offsets, first, end)));
        }
        ByteBuffer all = ByteBuffer.allocate(
                small.stream().mapToInt(ByteBuffer::remaining).sum());
        small.forEach(all::put);
        return all.flip();
    }
}

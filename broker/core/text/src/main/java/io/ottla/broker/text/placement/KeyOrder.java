package io.ottla.broker.text.placement;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;

/**
 * Notices a key's record that follows a newer record of that key, so that a copy would end with the key's old value.
 * Offsets tell the order within a partition, and timestamps the order between partitions. A table that outgrows its share
 * of the heap moves to temporary files.
 */
public final class KeyOrder {
    private static final int SLOT_BYTES = 4 * Long.BYTES;
    private static final int SLOTS_MIN = 1 << 10;

    /** One mapping holds under 2 GiB. */
    private static final int SLOTS_MAX = 1 << 27;

    private static final int HEAP_SHARE = 6;

    private final long heapSlotsMax;
    private Table table;
    private int keyCount;
    private boolean canGrow = true;
    private boolean hasMissedKeys;

    /** An open hash table, in which the fingerprint 0 marks a free slot. */
    private record Table(LongBuffer fingerprints, LongBuffer timestampsMs, LongBuffer offsets, LongBuffer partitions) {
        static Table onHeap(int slots) {
            return new Table(
                    LongBuffer.allocate(slots),
                    LongBuffer.allocate(slots),
                    LongBuffer.allocate(slots),
                    LongBuffer.allocate(slots));
        }

        static Table inFiles(int slots) throws IOException {
            return new Table(mapped(slots), mapped(slots), mapped(slots), mapped(slots));
        }

        private static LongBuffer mapped(int slots) throws IOException {
            long bytes = (long) slots * Long.BYTES;
            try (FileChannel file = FileChannel.open(
                    Files.createTempFile("ottla-keys", null),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE)) {
                // In a sparse file, a full disk would show only as a fault at some later access.
                ByteBuffer zeros = ByteBuffer.allocate(SLOTS_MIN * Long.BYTES);
                for (long written = 0; written < bytes; ) {
                    written += file.write(zeros.clear());
                }
                return file.map(FileChannel.MapMode.READ_WRITE, 0, bytes).asLongBuffer();
            }
        }

        int slots() {
            return fingerprints.capacity();
        }

        /** Returns the key's slot, or a free one. */
        int slotOf(long fingerprint) {
            int mask = slots() - 1;
            int slot = Long.hashCode(fingerprint) & mask;
            while (fingerprints.get(slot) != fingerprint && fingerprints.get(slot) != 0) {
                slot = (slot + 1) & mask;
            }
            return slot;
        }

        void put(int slot, long fingerprint, long partition, long offset, long timestampMs) {
            fingerprints.put(slot, fingerprint);
            timestampsMs.put(slot, timestampMs);
            offsets.put(slot, offset);
            partitions.put(slot, partition);
        }

        void copyTo(Table larger) {
            for (int at = 0; at < slots(); at++) {
                long fingerprint = fingerprints.get(at);
                if (fingerprint != 0) {
                    int slot = larger.slotOf(fingerprint);
                    larger.put(slot, fingerprint, partitions.get(at), offsets.get(at), timestampsMs.get(at));
                }
            }
        }
    }

    /** @param heapBytes the size of the heap, of which the table takes at most a sixth */
    public KeyOrder(long heapBytes) {
        heapSlotsMax = heapBytes / HEAP_SHARE / SLOT_BYTES;
        table = Table.onHeap(SLOTS_MIN);
    }

    /**
     * Notes a record, and tells if it may be older than the key's last record. Equal timestamps in two partitions leave
     * the order open, except for a tombstone, which a writer sends to several partitions at once.
     *
     * @param fingerprint stands for the key; see {@link Partitioner#fingerprintOf}
     */
    public boolean isLate(long fingerprint, int partition, long offset, long timestampMs, boolean isTombstone) {
        if (isFull() && canGrow) {
            canGrow = grow();
        }
        int slot = table.slotOf(fingerprint);
        boolean isKnown = table.fingerprints().get(slot) == fingerprint;
        if (!isKnown && isFull()) {
            hasMissedKeys = true;
            return false;
        }
        long lastMs = table.timestampsMs().get(slot);
        boolean isLate = isKnown
                && timestampMs <= lastMs
                && (table.partitions().get(slot) == partition
                        ? offset < table.offsets().get(slot)
                        : timestampMs < lastMs || !isTombstone);
        keyCount += isKnown ? 0 : 1;
        table.put(slot, fingerprint, partition, offset, timestampMs);
        return isLate;
    }

    /** True once a key was not noted, beyond 100 million keys or for lack of room in the temporary directory. */
    public boolean hasMissedKeys() {
        return hasMissedKeys;
    }

    private boolean isFull() {
        return keyCount >= table.slots() / 4 * 3;
    }

    private boolean grow() {
        int slots = 2 * table.slots();
        if (slots > SLOTS_MAX) {
            return false;
        }
        try {
            Table larger = slots <= heapSlotsMax ? Table.onHeap(slots) : Table.inFiles(slots);
            table.copyTo(larger);
            table = larger;
            return true;
        } catch (IOException toldByHasMissedKeys) {
            return false;
        }
    }
}

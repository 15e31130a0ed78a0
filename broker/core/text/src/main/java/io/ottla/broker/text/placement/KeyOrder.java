package io.ottla.broker.text.placement;

import io.ottla.broker.text.Words;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * Notices a key's record that follows a newer record of that key, so that a copy would end with the key's old value.
 * Offsets tell the order within a partition, and timestamps the order between partitions. A table that outgrows its share
 * of the heap moves to temporary files. They take at most 4 GiB, and 6 GiB while the table grows to that size. On Unix,
 * a file loses its name as soon as it is open, so even a killed process leaves none behind.
 */
public final class KeyOrder {
    private static final int SLOT_BYTES = 4 * Long.BYTES;
    private static final int SLOTS_MIN = 1 << 10;

    /** One mapping holds under 2 GiB. */
    private static final int SLOTS_MAX = 1 << 27;

    private static final int HEAP_SHARE = 6;

    private final long heapSlotsMax;
    private final Path directory;
    private final ToLongFunction<Path> freeBytes;
    private Table table;

    /** Holds the table's files, whose space is free again once it is closed. Empty while the table is on the heap. */
    private Optional<Arena> mappings = Optional.empty();

    private int keyCount;

    /** Tells why the table cannot grow. */
    private Optional<String> obstacle = Optional.empty();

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

        static Table inFiles(int slots, Path directory, Arena arena) throws IOException {
            return new Table(
                    mapped(slots, directory, arena),
                    mapped(slots, directory, arena),
                    mapped(slots, directory, arena),
                    mapped(slots, directory, arena));
        }

        private static LongBuffer mapped(int slots, Path directory, Arena arena) throws IOException {
            long bytes = (long) slots * Long.BYTES;
            try (FileChannel file = FileChannel.open(
                    Files.createTempFile(directory, "ottla-keys", null),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE)) {
                // In a sparse file, a full disk would show only as a fault at some later access.
                ByteBuffer zeros = ByteBuffer.allocate(SLOTS_MIN * Long.BYTES);
                for (long written = 0; written < bytes; ) {
                    written += file.write(zeros.clear());
                }
                return file.map(FileChannel.MapMode.READ_WRITE, 0, bytes, arena)
                        .asByteBuffer()
                        .asLongBuffer();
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
        this(
                heapBytes,
                Path.of(System.getProperty("java.io.tmpdir")),
                path -> path.toFile().getUsableSpace());
    }

    /** @param freeBytes tells the free space in the directory for the files */
    public KeyOrder(long heapBytes, Path directory, ToLongFunction<Path> freeBytes) {
        this.directory = directory;
        this.freeBytes = freeBytes;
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
        if (isFull() && obstacle.isEmpty()) {
            obstacle = grow();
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

    /** Once a key was not noted, tells the user why, and what helps. */
    public Optional<String> causeOfMissedKeys() {
        return hasMissedKeys ? obstacle : Optional.empty();
    }

    private boolean isFull() {
        return keyCount >= table.slots() / 4 * 3;
    }

    /** Doubles the table, or returns the obstacle. */
    private Optional<String> grow() {
        int slots = 2 * table.slots();
        if (slots > SLOTS_MAX) {
            return Optional.of("there are over 100 million keys; take fewer partitions at a time");
        }
        if (slots <= heapSlotsMax) {
            moveTo(Table.onHeap(slots));
            return Optional.empty();
        }
        return growInFiles(slots)
                .map(flaw -> "the temporary directory " + directory + " " + flaw
                        + "; choose another by KAFKA_OPTS=-Djava.io.tmpdir=DIR");
    }

    /** Returns the directory's flaw, if the table stays as it is. */
    @SuppressWarnings("MustBeClosedChecker") // The arena lasts until the next growth, or until the command ends.
    private Optional<String> growInFiles(int slots) {
        if (!Files.isDirectory(directory)) {
            return Optional.of("does not exist");
        }
        // Half of the free space is left to other programs, such as a broker on the same disk.
        long wantedBytes = 2L * slots * SLOT_BYTES;
        long presentBytes = freeBytes.applyAsLong(directory);
        if (presentBytes < wantedBytes) {
            return Optional.of("has " + Words.size(presentBytes) + " free, but needs " + Words.size(wantedBytes));
        }
        Arena arena = Arena.ofShared();
        try {
            moveTo(Table.inFiles(slots, directory, arena));
        } catch (IOException failure) {
            arena.close();
            return Optional.of("cannot be written (" + failure.getMessage() + ")");
        }
        mappings.ifPresent(Arena::close);
        mappings = Optional.of(arena);
        return Optional.empty();
    }

    private void moveTo(Table larger) {
        table.copyTo(larger);
        table = larger;
    }
}

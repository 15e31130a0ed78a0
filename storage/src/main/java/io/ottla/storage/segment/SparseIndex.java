package io.ottla.storage.segment;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.FileSteps;
import io.ottla.storage.disk.Fsync;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * The {@code .index} or {@code .timeindex} file of a segment. The keys are offsets or timestamps. Keys and values both
 * grow from entry to entry.
 *
 * <p>The newest entries are kept in memory, because most searches look for them. New entries are written to the file
 * several hundred at a time. If the process dies before that, recovery rebuilds them from the segment. Used by one
 * {@link SegmentIndexes}.
 *
 * <p>An entry in a bad sector reads as the last readable entry before it, or as zeros. A search then starts earlier in
 * the segment, and finds the same batch.
 *
 * <pre>
 *   entry   0 ............ windowStart ....... written ....... entries
 *   file    [--------------------------------------)
 *   memory                 [----------------------------------)
 * </pre>
 */
final class SparseIndex {
    private static final int WINDOW = 1024;
    /** Leaves room in the window for the entries of one more write. */
    private static final int FULL = WINDOW - 64;

    private static final int SMALLEST_WINDOW = 8;

    // Shared by the idle indexes of very many partitions.
    private static final long[] NO_KEYS = {};
    private static final int[] NO_VALUES = {};

    private final LogFile file;
    private final IndexLayout layout;
    private int entries;
    private int written;
    private int windowStart;
    private long[] keys = NO_KEYS;
    private int[] values = NO_VALUES;
    /** True if the file lacks entries, or has bytes after its last entry. */
    private boolean unfinished;
    /** True if a power failure could damage the file. */
    private boolean unforced;

    private boolean hasUsedStandIn;

    /** Opens the index in {@code file}, which has {@code entries} entries. */
    SparseIndex(LogFile file, IndexLayout layout, int entries) {
        this.file = file;
        this.layout = layout;
        this.entries = entries;
        this.written = entries;
        this.windowStart = entries;
    }

    LogFile file() {
        return file;
    }

    int entries() {
        return entries;
    }

    /** The number of entries in the file. After {@link #finish}, the file has all entries. */
    int inFile() {
        return written;
    }

    long bytesInFile() {
        return (long) written * layout.entrySize();
    }

    /** The length of the file when all entries are written. */
    long sizeInBytes() {
        return (long) entries * layout.entrySize();
    }

    /**
     * Adds an entry. Its key and value must be larger than those of the last entry. The window grows until {@link
     * #writeIfFull} or {@link #writeLater}.
     */
    void append(long key, int value) throws IOException {
        if (entries > 0) {
            loadNewest();
            if (key <= keys[entries - 1 - windowStart]) {
                throw new IllegalArgumentException("Entry " + key + " of " + file.path()
                        + " is not above the last one, " + keys[entries - 1 - windowStart]);
            }
        }
        int at = entries - windowStart;
        if (at == keys.length) {
            int capacity = at < WINDOW ? Math.clamp(at * 2L, SMALLEST_WINDOW, WINDOW) : at * 2;
            keys = Arrays.copyOf(keys, capacity);
            values = Arrays.copyOf(values, capacity);
        }
        keys[at] = key;
        values[at] = value;
        entries++;
        noteChanged();
    }

    long key(int entry) throws IOException {
        return entry >= windowStart ? keys[entry - windowStart] : layout.key(readEntry(entry), 0);
    }

    int value(int entry) throws IOException {
        return entry >= windowStart ? values[entry - windowStart] : layout.value(readEntry(entry), 0);
    }

    /** The last entry whose key is {@code key} or lower; -1 when there is none. */
    int floor(long key) throws IOException {
        return search(key, true);
    }

    /** The last entry whose value is {@code value} or lower; -1 when there is none. */
    int floorByValue(long value) throws IOException {
        return search(value, false);
    }

    private void noteChanged() {
        unfinished = true;
        unforced = true;
    }

    /**
     * If the file needs to be forced, opens and pins it, and adds it to {@code pinned}. The caller then forces it, or
     * calls {@link #noteUnforced} when that fails.
     */
    void pinUnforced(List<PinnedFile> pinned) throws IOException {
        if (unforced) {
            pinned.add(file.opened().pin());
            unforced = false;
        }
    }

    void noteUnforced() {
        unforced = true;
    }

    /**
     * Removes all entries, and creates the file if it is missing. The file keeps its bytes until new entries overwrite
     * them, or {@link #finish} cuts them off. That is much cheaper than to free its blocks and allocate new ones.
     */
    void rewind() throws IOException {
        file.openOrCreate();
        forgetEntries();
    }

    /** Like {@link #rewind}, without a look at the file. */
    void forgetEntries() {
        entries = 0;
        written = 0;
        release();
        noteChanged();
    }

    /** Empties the file at once. Creates it if it is missing. */
    void clear() throws IOException {
        rewind();
        finish();
    }

    /** Removes all entries but the first {@code newEntries}. */
    void truncateTo(int newEntries, FileSteps steps) throws IOException {
        if (newEntries >= entries) {
            return;
        }
        entries = newEntries;
        noteChanged();
        if (written > newEntries) {
            written = newEntries;
            long sizeBytes = sizeInBytes();
            steps.change(() -> file.truncate(sizeBytes));
        }
        windowStart = Math.min(windowStart, newEntries);
    }

    /** Writes the entries that the file lacks. */
    void writePending() throws IOException {
        ByteBuffer block = file.pool().block();
        int next = written;
        while (next < entries) {
            block.clear();
            int start = next;
            while (next < entries && block.remaining() >= layout.entrySize()) {
                layout.put(block, keys[next - windowStart], values[next - windowStart]);
                next++;
            }
            block.flip();
            file.write((long) start * layout.entrySize(), block);
            written = next;
        }
    }

    /** Completes the file, cuts it to its exact length and frees the memory. */
    void finish() throws IOException {
        if (unfinished) {
            writePending();
            file.truncate(sizeInBytes());
            unfinished = false;
        }
        release();
    }

    /** Leaves {@link #finish} to another thread, which also forces the file. No entry may be added meanwhile. */
    void finishLater(BackgroundWrite write) {
        LogFile.Use pending = writeOfPending();
        long sizeBytes = sizeInBytes();
        write.add(
                file.apart(Disk.Mode.WRITE, open -> {
                    pending.of(open);
                    open.truncate(sizeBytes);
                    Fsync.once(open);
                }),
                () -> {
                    written = entries;
                    unfinished = false;
                    unforced = false;
                    release();
                });
    }

    private void release() {
        windowStart = entries;
        keys = NO_KEYS;
        values = NO_VALUES;
    }

    /** Reads the newest entries into memory, unless some are there already. */
    private void loadNewest() throws IOException {
        if (windowStart < entries) {
            return;
        }
        int first = Math.max(0, entries - WINDOW / 2);
        ByteBuffer block = readEntries(first, entries - first);
        keys = new long[entries - first];
        values = new int[entries - first];
        for (int i = 0; i < entries - first; i++) {
            keys[i] = layout.key(block, i * layout.entrySize());
            values[i] = layout.value(block, i * layout.entrySize());
        }
        windowStart = first;
    }

    void writeIfFull() throws IOException {
        if (entries - windowStart >= FULL) {
            writePending();
            dropOlder();
        }
    }

    /** Leaves {@link #writeIfFull} to another thread. No entry may be added meanwhile. */
    void writeLater(BackgroundWrite write) {
        if (entries - windowStart >= FULL) {
            write.add(file.apart(Disk.Mode.WRITE, writeOfPending()), () -> {
                written = entries;
                dropOlder();
            });
        }
    }

    private LogFile.Use writeOfPending() {
        ByteBuffer pending = ByteBuffer.allocate((entries - written) * layout.entrySize());
        for (int next = written; next < entries; next++) {
            layout.put(pending, keys[next - windowStart], values[next - windowStart]);
        }
        long position = (long) written * layout.entrySize();
        return open -> open.write(position, pending.flip());
    }

    /** Keeps half a window of entries in memory. The file must have all. */
    private void dropOlder() {
        int kept = WINDOW / 2;
        int dropped = entries - windowStart - kept;
        System.arraycopy(keys, dropped, keys, 0, kept);
        System.arraycopy(values, dropped, values, 0, kept);
        windowStart += dropped;
        if (keys.length > WINDOW) {
            keys = Arrays.copyOf(keys, WINDOW);
            values = Arrays.copyOf(values, WINDOW);
        }
    }

    private int search(long target, boolean byKey) throws IOException {
        boolean inWindow = windowStart < entries && (byKey ? keys[0] : values[0]) <= target;
        if (inWindow) {
            int low = 0;
            int high = entries - windowStart - 1;
            while (low < high) {
                int middle = (low + high + 1) >>> 1;
                if ((byKey ? keys[middle] : values[middle]) <= target) {
                    low = middle;
                } else {
                    high = middle - 1;
                }
            }
            return windowStart + low;
        }
        return searchFile(target, byKey);
    }

    /** Halves the range in the file until it fits into one read, then searches in memory. */
    private int searchFile(long target, boolean byKey) throws IOException {
        int low = -1;
        int high = windowStart - 1;
        int blockEntries = file.pool().searchBytes() / layout.entrySize();
        while (high - low > blockEntries) {
            int middle = low + (high - low + 1) / 2;
            if ((byKey ? key(middle) : value(middle)) <= target) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        if (low == high) {
            return low;
        }
        int first = low + 1;
        ByteBuffer block = readEntries(first, high - low);
        while (low < high) {
            int middle = low + (high - low + 1) / 2;
            int at = (middle - first) * layout.entrySize();
            if ((byKey ? layout.key(block, at) : layout.value(block, at)) <= target) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /** True if a read has met a bad sector, so that an earlier entry has stood in for a later one. */
    boolean hasUsedStandIn() {
        return hasUsedStandIn;
    }

    /** Reads the whole file. */
    boolean hasBadSector() throws IOException {
        for (long position = 0; position < bytesInFile(); ) {
            ByteBuffer block = file.pool().block();
            position += file.read(position, block);
            if (block.hasRemaining()) {
                return file.hasBadSectorAt(position);
            }
        }
        return false;
    }

    private ByteBuffer readEntry(int entry) throws IOException {
        return readEntries(entry, 1);
    }

    private ByteBuffer readEntries(int first, int count) throws IOException {
        if (first < 0 || first + count > written) {
            throw new IllegalArgumentException(file.path() + " has no entries " + first + " to " + (first + count - 1));
        }
        ByteBuffer block = file.pool().block().limit(count * layout.entrySize());
        while (block.hasRemaining()) {
            long start = (long) first * layout.entrySize();
            file.read(start + block.position(), block);
            if (block.hasRemaining() && !file.hasBadSectorAt(start + block.position())) {
                throw file.damagedIndex("The index file " + file.path() + " is too short: it should have at least "
                        + (first + count) + " entries");
            }
            if (block.hasRemaining()) {
                long readable = file.nextReadable(start + block.position(), start + block.limit());
                block.position(block.position() / layout.entrySize() * layout.entrySize());
                ByteBuffer standIn = lastReadableBefore(first + block.position() / layout.entrySize());
                hasUsedStandIn = true;
                while (start + block.position() < readable) {
                    block.put(standIn.rewind());
                }
            }
        }
        block.flip();
        return block;
    }

    /** Searches in growing steps, since each read of a bad sector may be slow. */
    private ByteBuffer lastReadableBefore(int entry) throws IOException {
        int bad = entry;
        int good = entry - 1;
        for (int step = 1; good >= 0 && !isReadable(good); step *= 2) {
            bad = good;
            good = Math.max(-1, good - step);
        }
        while (bad - good > 1) {
            int middle = (good + bad) >> 1;
            if (isReadable(middle)) {
                good = middle;
            } else {
                bad = middle;
            }
        }
        ByteBuffer bytes = ByteBuffer.allocate(layout.entrySize());
        return good >= 0 && tryToRead(good, bytes) ? bytes : ByteBuffer.allocate(layout.entrySize());
    }

    private boolean isReadable(int entry) throws IOException {
        return tryToRead(entry, ByteBuffer.allocate(layout.entrySize()));
    }

    private boolean tryToRead(int entry, ByteBuffer bytes) throws IOException {
        return file.read((long) entry * layout.entrySize(), bytes) == layout.entrySize();
    }
}

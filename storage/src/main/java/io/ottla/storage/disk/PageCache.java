package io.ottla.storage.disk;

import java.nio.file.Path;

/**
 * The kernel's cache of files. <em>History</em> is what a replay, a rebuild, a compaction or a scrub reads or writes.
 * No call fails, and none changes what the disk holds. Any thread may call it. Ranges exclude their ends.
 */
public interface PageCache {
    /** A cache that tells nothing and takes no advice. */
    PageCache UNKNOWN = new PageCache() {};

    /** History is handled in chunks of this size, each when a range reaches its end. Linux has pages that large. */
    int CHUNK_BYTES = 2 << 20;

    /** For up to so long after their use, pages count as cached without a question, and so are not evicted. */
    long TRUSTED_MS = 2_000;

    static boolean completesChunk(long from, long to) {
        return from / CHUNK_BYTES < to / CHUNK_BYTES;
    }

    /** False if {@link #lacks} never finds anything. */
    default boolean canTell() {
        return false;
    }

    /** True if a read of this range would have to wait for the disk. Takes microseconds. */
    default boolean lacks(Path file, long from, long to) {
        return false;
    }

    /** Reads the last bytes of a file into the cache. May wait for the disk. */
    default void loadEnd(Path file, int bytes) {}

    /** Reads a folder's entries into the cache, so that its files can be created and renamed. May wait for the disk. */
    default void loadNames(Path folder) {}

    /** Evicts the clean pages that lie wholly in this range. May wait for the disk. */
    default void evict(Path file, long from, long to) {}

    /** Notes pages that are evicted once history has more than its share of the memory. May wait for the disk. */
    default void readHistory(Path file, long from, long to) {}

    /** Starts the writeback of the chunks that a write has completed, and does {@link #readHistory} for them. */
    default void wroteHistory(Path file, long from, long to) {
        AdvisedFile once = advised(file);
        once.wroteHistory(from, to);
        once.close();
    }

    /** Prepares repeated advice about a file, without touching the disk. The caller closes the result. */
    default AdvisedFile advised(Path file) {
        return AdvisedFile.NONE;
    }
}

package io.ottla.storage.disk;

import java.nio.file.Path;

/**
 * The whole steps of {@link #STEP_BYTES} that appends have filled in a file. Their pages are dirty, and no later append
 * changes them.
 *
 * @param to excluded
 */
public record WrittenRange(PageCache pages, Path file, long from, long to) {
    /** A disk writes a smaller piece in about the same time. */
    public static final int STEP_BYTES = 128 << 10;

    public static boolean completesStep(long sizeBefore, long sizeAfter) {
        return sizeBefore / STEP_BYTES < sizeAfter / STEP_BYTES;
    }

    /** The steps that an append has completed. */
    public static WrittenRange of(PageCache pages, Path file, long sizeBefore, long sizeAfter) {
        return new WrittenRange(pages, file, sizeBefore - sizeBefore % STEP_BYTES, sizeAfter - sizeAfter % STEP_BYTES);
    }

    public long bytes() {
        return to - from;
    }

    /** The range that covers both. After a truncation, the later range may begin before this one. */
    public WrittenRange with(WrittenRange later) {
        return new WrittenRange(pages, file, Math.min(from, later.from), later.to);
    }

    /** See {@link PageCache#startWriteback}. */
    public void startWriteback() {
        pages.startWriteback(file, from, to);
    }

    /** See {@link PageCache#wroteHistory}. */
    public void wroteHistory() {
        pages.wroteHistory(file, from, to);
    }
}

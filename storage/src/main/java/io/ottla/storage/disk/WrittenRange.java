package io.ottla.storage.disk;

/**
 * The whole steps of {@link #STEP_BYTES} that appends have filled in a file. Their pages are dirty, and no later append
 * changes them.
 *
 * @param to excluded
 */
public record WrittenRange(AdvisedFile file, long from, long to) {
    /** A disk writes a smaller piece in about the same time. */
    public static final int STEP_BYTES = 128 << 10;

    public static boolean completesStep(long sizeBefore, long sizeAfter) {
        return sizeBefore / STEP_BYTES < sizeAfter / STEP_BYTES;
    }

    /** The steps that an append has completed. */
    public static WrittenRange of(AdvisedFile file, long sizeBefore, long sizeAfter) {
        return new WrittenRange(file, sizeBefore - sizeBefore % STEP_BYTES, sizeAfter - sizeAfter % STEP_BYTES);
    }

    public long bytes() {
        return to - from;
    }

    /** The range that covers both. After a truncation, the later range may begin before this one. */
    public WrittenRange with(WrittenRange later) {
        return new WrittenRange(file, Math.min(from, later.from), later.to);
    }

    /** See {@link AdvisedFile#startWriteback}. */
    public void startWriteback() {
        file.startWriteback(from, to);
    }

    /** See {@link PageCache#wroteHistory}. */
    public void wroteHistory() {
        file.wroteHistory(from, to);
    }
}

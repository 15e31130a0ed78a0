package io.ottla.storage.disk;

/**
 * A growing file about which the {@link PageCache} gets advice again and again. It keeps one descriptor for all calls,
 * since XFS before Linux 6.12 gives up a file's reserved blocks whenever any descriptor is closed. A segment would end
 * up in hundreds of pieces.
 *
 * <p>No call fails, and none changes what the file holds. Any thread may call it. Ranges exclude their ends.
 */
public interface AdvisedFile {
    /** A file that takes no advice. */
    AdvisedFile NONE = new AdvisedFile() {};

    /** Starts to write dirty pages back. That does not make them durable. May wait for the disk. */
    default void startWriteback(long from, long to) {}

    /** See {@link PageCache#wroteHistory}. */
    default void wroteHistory(long from, long to) {}

    /** Gives up the descriptor, and never waits for a running call. Each later call opens the file for itself. */
    default void close() {}
}

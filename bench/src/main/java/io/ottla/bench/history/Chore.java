package io.ottla.bench.history;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;

/** Work on old records, which is done once. Its constructor prepares it, and evicts the records from the page cache. */
public interface Chore extends Closeable {
    /** The bytes that the nodes have to read from their disks. */
    long coldBytes();

    /** Does the work, checks its result, and returns its time. */
    Duration run() throws IOException, InterruptedException;

    @Override
    default void close() throws IOException {}
}

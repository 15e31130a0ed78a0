package io.ottla.broker.data.partition;

/** A way in which clients wait for a disk. A sick disk may be quick in one of them, and slow in another. */
enum DiskUse {
    /** A write to the page cache. */
    WRITE("a write", 10, 1_000),
    /** A flush that acknowledgements wait for. */
    SYNC("a flush", 100, 1_000),
    /** A read of records that are not in the page cache. */
    READ("a read", 1_000, 5_000);

    final String words;
    final long slowMs;
    final long verySlowMs;

    DiskUse(String words, long slowMs, long verySlowMs) {
        this.words = words;
        this.slowMs = slowMs;
        this.verySlowMs = verySlowMs;
    }
}

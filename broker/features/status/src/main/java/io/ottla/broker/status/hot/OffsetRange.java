package io.ottla.broker.status.hot;

/** The offsets from {@code start} on, and before {@code end}. */
record OffsetRange(long start, long end) {
    long size() {
        return Math.max(0, end - start);
    }

    boolean contains(long offset) {
        return offset >= start && offset < end;
    }
}

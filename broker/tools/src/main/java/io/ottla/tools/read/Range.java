package io.ottla.tools.read;

/** The numbers from {@code from} up to, but without, {@code end}: offsets, partitions or timestamps. */
record Range(long from, long end) {
    static final Range ALL = new Range(Long.MIN_VALUE, Long.MAX_VALUE);

    boolean contains(long number) {
        return number >= from && number < end;
    }

    boolean isEmpty() {
        return from >= end;
    }

    boolean hasEnd() {
        return end < Long.MAX_VALUE;
    }

    Range within(Range other) {
        return new Range(Math.max(from, other.from), Math.min(end, other.end));
    }
}

package io.ottla.tools.scan;

/** The numbers from {@code from} up to, but without, {@code end}: offsets, partitions or timestamps. */
public record Range(long from, long end) {
    public static final Range ALL = new Range(Long.MIN_VALUE, Long.MAX_VALUE);

    public boolean contains(long number) {
        return number >= from && number < end;
    }

    public boolean isEmpty() {
        return from >= end;
    }

    /** Only for a range with both ends. */
    public long size() {
        return end - from;
    }

    public boolean hasEnd() {
        return end < Long.MAX_VALUE;
    }

    public Range within(Range other) {
        return new Range(Math.max(from, other.from), Math.min(end, other.end));
    }
}

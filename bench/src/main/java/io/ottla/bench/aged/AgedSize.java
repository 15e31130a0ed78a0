package io.ottla.bench.aged;

import picocli.CommandLine.TypeConversionException;

/** The bytes of records on each node of an aged cluster. */
public record AgedSize(long bytes) {
    /** The share of each disk that is in use. */
    public static final int FULL_PERCENT = 80;

    private static final long MIB = 1 << 20;
    private static final long LEAST_BYTES = 200 * MIB;

    /** Reads the value of an option, such as {@code 300m} or {@code 10g}. */
    public static AgedSize parse(String text) {
        long bytes = text.matches("\\d{1,6}[mg]")
                ? Long.parseLong(text.substring(0, text.length() - 1)) * (text.endsWith("g") ? 1024 : 1) * MIB
                : 0;
        if (bytes < LEAST_BYTES) {
            throw new TypeConversionException("needs a size from 200m on, such as 300m or 10g, not " + text);
        }
        return new AgedSize(bytes);
    }

    /** The size of a disk that the records, their indexes and the file system fill to a little under {@link #FULL_PERCENT}. */
    public long diskBytes() {
        return bytes * 133 / 100 + 128 * MIB;
    }

    /** The size of a segment: 16 MiB with 10 GiB of records. */
    public int segmentBytes() {
        return (int) Math.clamp(bytes / 640, MIB, 128 * MIB);
    }
}

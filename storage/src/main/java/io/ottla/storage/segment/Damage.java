package io.ottla.storage.segment;

/**
 * Records of one segment that cannot be read.
 *
 * @param toOffset the offset after them, or {@link #SEGMENT_END}
 * @param description names the file, and tells what is wrong with it
 */
public record Damage(long fromOffset, long toOffset, String description) {
    /** No good batch follows in the segment. */
    public static final long SEGMENT_END = Long.MAX_VALUE;

    /** Damage that begins at {@code offset}, and whose extent is unknown. */
    public static Damage at(long offset, String description) {
        return new Damage(offset, offset + 1, description);
    }
}

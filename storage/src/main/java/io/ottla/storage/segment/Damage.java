package io.ottla.storage.segment;

/**
 * Records of one segment that cannot be read.
 *
 * @param toOffset the offset after them, or {@link #SEGMENT_END}
 * @param description names the file, and tells what is wrong with it
 * @param isReadError true if the disk has not delivered the bytes. That may pass, as on network storage
 */
public record Damage(long fromOffset, long toOffset, String description, boolean isReadError) {
    /** No good batch follows in the segment. */
    public static final long SEGMENT_END = Long.MAX_VALUE;

    /** Says what is wrong with a batch that has a read error. */
    public static final String BAD_SECTOR = "the disk cannot read a sector of it";

    /** Damage in bytes that were read. */
    public Damage(long fromOffset, long toOffset, String description) {
        this(fromOffset, toOffset, description, false);
    }

    /** The same damage at other offsets. */
    public Damage between(long newFromOffset, long newToOffset) {
        return new Damage(newFromOffset, newToOffset, description, isReadError);
    }

    /** A read error that begins at {@code offset}, and whose extent is unknown. */
    public static Damage readErrorAt(long offset, String description) {
        return new Damage(offset, offset + 1, description, true);
    }

    /** Damage that begins at {@code offset}, and whose extent is unknown. */
    public static Damage at(long offset, String description) {
        return new Damage(offset, offset + 1, description);
    }
}

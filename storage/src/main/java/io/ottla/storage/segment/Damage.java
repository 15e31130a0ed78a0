package io.ottla.storage.segment;

import io.ottla.storage.segment.SegmentFileName.Kind;
import io.ottla.storage.segment.SegmentFileName.Stage;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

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

    /** The whole segment whose file is missing. Empty for any other failure. */
    public static Optional<Damage> ofMissingFile(IOException failure) {
        if (!(failure instanceof NoSuchFileException missing) || missing.getFile() == null) {
            return Optional.empty();
        }
        return SegmentFileName.parse(Path.of(missing.getFile()).getFileName().toString())
                .filter(name -> name.stage() == Stage.LIVE && name.kind() != Kind.PRODUCER_SNAPSHOT)
                .map(name -> new Damage(name.baseOffset(), SEGMENT_END, missing.getFile() + " was removed"));
    }
}

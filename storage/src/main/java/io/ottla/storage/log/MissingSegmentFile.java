package io.ottla.storage.log;

import io.ottla.storage.segment.Damage;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * A file of a flushed segment was removed under a log that has other replicas. The log can still be used. The caller notes
 * the {@link #damage}, so that a repair brings the segment back.
 */
public final class MissingSegmentFile extends StorageFailure {
    private static final long serialVersionUID = 1L;

    private final transient Damage damage;

    public MissingSegmentFile(Path logDir, String doing, NoSuchFileException cause, Damage damage) {
        super(logDir, doing, cause);
        this.damage = damage;
    }

    public Damage damage() {
        return damage;
    }
}

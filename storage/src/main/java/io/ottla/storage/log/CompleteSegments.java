package io.ottla.storage.log;

import io.ottla.storage.epoch.EpochEntry;
import java.util.List;

/**
 * The closed segments of a log that was set aside. They and their indexes are complete, though perhaps not on disk. Once they
 * are, and the epochs too, a recovery need not read them.
 *
 * @param epochs all of the log. Their file may be older
 */
public record CompleteSegments(long endOffset, List<EpochEntry> epochs) {
    public static final CompleteSegments NONE = new CompleteSegments(0, List.of());
}

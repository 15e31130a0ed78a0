package io.ottla.storage.log;

import io.ottla.storage.Invariant;
import java.util.Optional;

/** The offsets from {@code fromOffset} up to {@code toOffset}, which is excluded. Never empty. */
public record OffsetRange(long fromOffset, long toOffset) {
    public OffsetRange {
        Invariant.check(fromOffset < toOffset, "a range has at least one offset", fromOffset, toOffset);
    }

    public boolean contains(long offset) {
        return fromOffset <= offset && offset < toOffset;
    }

    public boolean overlaps(OffsetRange other) {
        return fromOffset < other.toOffset && other.fromOffset < toOffset;
    }

    /** The offsets that both ranges have. */
    public Optional<OffsetRange> within(OffsetRange other) {
        return overlaps(other)
                ? Optional.of(
                        new OffsetRange(Math.max(fromOffset, other.fromOffset), Math.min(toOffset, other.toOffset)))
                : Optional.empty();
    }

    /** Names the first and the last offset, for messages. */
    @Override
    public String toString() {
        return fromOffset + " to " + (toOffset - 1);
    }
}

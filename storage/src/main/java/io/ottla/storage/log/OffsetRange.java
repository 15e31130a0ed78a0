package io.ottla.storage.log;

import io.ottla.storage.Invariant;

/** The offsets from {@code fromOffset} up to {@code toOffset}, which is excluded. Never empty. */
public record OffsetRange(long fromOffset, long toOffset) {
    public OffsetRange {
        Invariant.check(fromOffset < toOffset, "a range has at least one offset", fromOffset, toOffset);
    }

    public boolean contains(long offset) {
        return fromOffset <= offset && offset < toOffset;
    }

    /** Names the first and the last offset, for messages. */
    @Override
    public String toString() {
        return fromOffset + " to " + (toOffset - 1);
    }
}

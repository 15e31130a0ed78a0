package io.ottla.storage.log;

import io.ottla.storage.Invariant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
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

    /** Adds these offsets to ranges that are ascending and apart from each other. The result is so too. */
    public List<OffsetRange> addedTo(List<OffsetRange> ranges) {
        List<OffsetRange> all = new ArrayList<>();
        long from = fromOffset;
        long to = toOffset;
        for (OffsetRange known : ranges) {
            if (known.toOffset < fromOffset || known.fromOffset > toOffset) {
                all.add(known);
            } else {
                from = Math.min(from, known.fromOffset);
                to = Math.max(to, known.toOffset);
            }
        }
        all.add(new OffsetRange(from, to));
        all.sort(Comparator.comparingLong(OffsetRange::fromOffset));
        return List.copyOf(all);
    }

    /** The ranges without these offsets. */
    public List<OffsetRange> removedFrom(List<OffsetRange> ranges) {
        List<OffsetRange> kept = new ArrayList<>();
        for (OffsetRange range : ranges) {
            if (range.fromOffset < fromOffset) {
                kept.add(new OffsetRange(range.fromOffset, Math.min(range.toOffset, fromOffset)));
            }
            if (range.toOffset > toOffset) {
                kept.add(new OffsetRange(Math.max(range.fromOffset, toOffset), range.toOffset));
            }
        }
        return List.copyOf(kept);
    }

    /** Names the first and the last offset, for messages. */
    @Override
    public String toString() {
        return fromOffset + " to " + (toOffset - 1);
    }
}

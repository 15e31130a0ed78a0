package io.ottla.storage.log.state;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Estimates which records of a log are in the page cache. A new age begins whenever a fixed number of bytes were
 * written or read ({@code CacheClock}). Records of the current and the previous age count as cached. Ages may also go by time.
 * If an older record is in the cache, it is read once more
 * than needed, which is cheap. Owned by the log's thread.
 *
 * <pre>
 *   log  ──────────────[ read from disk ]──────────────[ written in the previous age ][ written in this age )
 *        not cached    a Stretch         not cached    writtenBeforeFrom              writtenFrom
 * </pre>
 */
public final class CachedOffsets {
    /** The highest number of ranges to remember. Each reader of old records needs one. */
    private static final int STRETCHES_MAX = 16;

    private List<Stretch> stretches = List.of();
    /** The age in which records were last written. The parameter {@code now} of the methods is the current age. */
    private long age;

    private long writtenFrom;
    private long writtenBeforeFrom;

    /**
     * Records that were read from disk, and so count as cached: those between two offsets, and the {@code bytes} bytes
     * after them. A reader that starts between the two offsets can take up to {@code bytes} bytes from the cache.
     *
     * @param lastFromOffset where the newest read in this range began
     * @param followed whether {@link CachedOffsets#next} has returned the end of this range
     */
    private record Stretch(long fromOffset, long lastFromOffset, long toOffset, int bytes, long age, boolean followed) {
        boolean has(long offset, int wanted) {
            return fromOffset <= offset && offset < toOffset && wanted <= bytes;
        }

        /** True if the two ranges can be joined: they overlap or meet, and have the same {@code bytes} and age. */
        boolean touches(Stretch other) {
            return fromOffset <= other.toOffset
                    && other.fromOffset <= toOffset
                    && bytes == other.bytes
                    && age == other.age;
        }

        Stretch joined(Stretch other) {
            Stretch last = toOffset > other.toOffset ? this : other;
            return new Stretch(
                    Math.min(fromOffset, other.fromOffset),
                    last.lastFromOffset,
                    last.toOffset,
                    bytes,
                    age,
                    last.followed);
        }

        /** True if {@code offset} is in the newest read of this range, and so near the end. */
        boolean endsSoonAfter(long offset) {
            return offset >= lastFromOffset;
        }

        Stretch asFollowed() {
            return new Stretch(fromOffset, lastFromOffset, toOffset, bytes, age, true);
        }
    }

    /** The state of a log that was just opened: nothing is cached. */
    CachedOffsets(long endOffset, long age) {
        this.age = age;
        this.writtenFrom = endOffset;
        this.writtenBeforeFrom = endOffset;
    }

    /** Counts nothing before {@code endOffset}, the log's end, as cached any more. */
    public void forget(long endOffset) {
        stretches = List.of();
        writtenFrom = endOffset;
        writtenBeforeFrom = endOffset;
    }

    /** Forgets the reads that include this offset, since their pages are gone. */
    public void noteEvicted(long offset) {
        if (!stretches.isEmpty()) {
            stretches.removeIf(stretch -> stretch.has(offset, 0));
        }
    }

    /** Notes that the records from {@code fromOffset} to the log's end were just written. */
    public void noteWritten(long fromOffset, long now) {
        if (now > age) {
            writtenBeforeFrom = now == age + 1 ? writtenFrom : fromOffset;
            writtenFrom = fromOffset;
            age = now;
        } else if (fromOffset < writtenBeforeFrom) {
            // The log was truncated since the last write.
            writtenBeforeFrom = fromOffset;
        }
    }

    /** Notes that the records between the two offsets, and {@code bytes} after them, were just read from disk. */
    public void noteRead(long fromOffset, long toOffset, int bytes, long now) {
        if (stretches.isEmpty()) {
            stretches = new ArrayList<>(2);
        }
        stretches.removeIf(stretch -> isPast(stretch.age(), now));
        Stretch read = new Stretch(fromOffset, fromOffset, toOffset, bytes, now, false);
        for (Stretch stretch : List.copyOf(stretches)) {
            if (stretch.touches(read)) {
                stretches.remove(stretch);
                read = stretch.joined(read);
            }
        }
        if (stretches.size() == STRETCHES_MAX) {
            stretches.removeFirst();
        }
        stretches.add(read);
    }

    /** True if {@code wanted} bytes from {@code offset} on are cached. */
    public boolean has(long offset, int wanted, long now) {
        if (offset >= writtenSince(now)) {
            return true;
        }
        for (Stretch stretch : stretches) {
            if (stretch.has(offset, wanted) && !isPast(stretch.age(), now)) {
                return true;
            }
        }
        return false;
    }

    /**
     * The offset from which to read ahead for a reader at {@code offset}. This is the end of the range that contains
     * the reader. Empty if the end was returned before, or if the reader is far behind it.
     */
    public OptionalLong next(long offset, int wanted) {
        for (int i = 0; i < stretches.size(); i++) {
            Stretch stretch = stretches.get(i);
            if (stretch.has(offset, wanted) && stretch.endsSoonAfter(offset) && !stretch.followed()) {
                stretches.set(i, stretch.asFollowed());
                return OptionalLong.of(stretch.toOffset());
            }
        }
        return OptionalLong.empty();
    }

    /** All records from this offset on were written in this age or the last one. */
    public long writtenSince(long now) {
        if (now == age) {
            return writtenBeforeFrom;
        }
        return now == age + 1 ? writtenFrom : Long.MAX_VALUE;
    }

    private static boolean isPast(long age, long now) {
        return age < now - 1;
    }
}

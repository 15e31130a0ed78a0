package io.ottla.storage.log.state;

import java.util.Arrays;
import java.util.Collection;
import java.util.OptionalLong;

/** A sorted set of offsets in one array. A change near either end moves only the offsets between it and that end. */
final class SortedOffsets {
    private long[] offsets;
    private int from;
    private int to;

    SortedOffsets(Collection<Long> given) {
        offsets = given.stream().mapToLong(Long::longValue).sorted().toArray();
        to = offsets.length;
    }

    long[] toArray() {
        return Arrays.copyOfRange(offsets, from, to);
    }

    boolean contains(long offset) {
        return search(offset) >= 0;
    }

    /** The highest offset up to the given one. */
    OptionalLong floor(long offset) {
        int place = search(offset);
        int index = place >= 0 ? place : -place - 2;
        return index < from ? OptionalLong.empty() : OptionalLong.of(offsets[index]);
    }

    void add(long offset) {
        if (contains(offset)) {
            return;
        }
        if (to == offsets.length) {
            offsets = Arrays.copyOfRange(offsets, from, to + (to - from) / 2 + 1);
            to -= from;
            from = 0;
        }
        int index = -search(offset) - 1;
        System.arraycopy(offsets, index, offsets, index + 1, to - index);
        offsets[index] = offset;
        to++;
    }

    void remove(long offset) {
        int index = search(offset);
        if (index < 0) {
            return;
        }
        if (index - from < to - index) {
            System.arraycopy(offsets, from, offsets, from + 1, index - from);
            from++;
        } else {
            to--;
            System.arraycopy(offsets, index + 1, offsets, index, to - index);
        }
    }

    private int search(long offset) {
        return Arrays.binarySearch(offsets, from, to, offset);
    }
}

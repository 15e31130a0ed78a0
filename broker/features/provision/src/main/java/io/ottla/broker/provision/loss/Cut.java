package io.ottla.broker.provision.loss;

import io.ottla.broker.peer.client.LedPartition;
import java.util.OptionalLong;

/** The records of a partition from {@code start} up to {@code firstKept} go: {@code start <= firstKept <= end}. */
record Cut(LedPartition log, long start, long firstKept, long end) {
    /** Limits {@code firstKept}, since the offsets were read one after another, while the log has moved. */
    Cut {
        end = Math.max(start, end);
        firstKept = Math.clamp(firstKept, start, end);
    }

    long count() {
        return firstKept - start;
    }

    /** Returns the cut that also deletes the records before {@code offset}. */
    Cut upTo(long offset) {
        return new Cut(log, start, Math.max(firstKept, offset), end);
    }

    /** Counts the deleted records that a group has not read. */
    long unreadFrom(long nextOffset) {
        return firstKept - Math.clamp(nextOffset, start, firstKept);
    }

    /**
     * Estimates the first offset that a limit of the size keeps. The records on the leader's disk tell the size of those
     * in tiered storage. Empty if the disk has none.
     */
    OptionalLong firstWithin(long limitBytes, long localStart, long localBytes) {
        if (localStart <= start && localBytes <= limitBytes) {
            return OptionalLong.of(start);
        }
        long localCount = end - Math.max(start, localStart);
        return localCount <= 0 || localBytes <= 0
                ? OptionalLong.empty()
                : OptionalLong.of(end - (long) ((double) limitBytes / localBytes * localCount));
    }
}

package io.ottla.controller.raft;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The sets of voters, by the offsets of their records in the log. The newest set counts even before its record is
 * committed. If that record is truncated, the set before it counts again (KIP-853). Immutable.
 */
public record VoterHistory(NavigableMap<Long, VoterSet> sets) {
    /** The offset of voters that come from a snapshot or the settings. */
    private static final long BEFORE_ALL = -1;

    public VoterHistory {
        sets = Collections.unmodifiableNavigableMap(sets);
    }

    public static VoterHistory of(VoterSet voters) {
        return new VoterHistory(new TreeMap<>(Map.of(BEFORE_ALL, voters)));
    }

    public VoterSet latest() {
        return sets.lastEntry().getValue();
    }

    /** A copy with the voters of the record at {@code offset}. */
    public VoterHistory with(long offset, VoterSet voters) {
        TreeMap<Long, VoterSet> more = new TreeMap<>(sets);
        more.put(offset, voters);
        return new VoterHistory(more);
    }

    /** A copy without the records from {@code endOffset} on. */
    VoterHistory truncatedTo(long endOffset) {
        return new VoterHistory(new TreeMap<>(sets.headMap(Math.max(endOffset, 0), false)));
    }

    /**
     * The voters before the last addition or removal. A voter that was removed is still among them, and can lead until
     * its removal is committed. Skips records that have changed only addresses, or added the voters' folders.
     */
    VoterSet previous() {
        return sets.descendingMap().values().stream()
                .filter(voters -> !voters.hasSameIds(latest()))
                .findFirst()
                .orElse(latest());
    }

    /** The ids of the latest voters. Until their record is committed, the voters before them are included. */
    List<Integer> possibleIds(long highWatermark) {
        return sets.descendingMap().values().stream()
                .limit(isSettled(highWatermark) ? 1 : 2)
                .flatMap(voters -> voters.ids().stream())
                .distinct()
                .toList();
    }

    /** Tells if the record of the latest voters is committed. */
    boolean isSettled(long highWatermark) {
        return sets.lastKey() < highWatermark;
    }
}

package io.ottla.controller.raft;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * The log end offset of each voter, as the leader knows it. Immutable.
 *
 * @param endOffsets for each voter id, the last offset that the voter has on disk, plus one
 */
public record Progress(NavigableMap<Integer, Long> endOffsets) {
    static final Progress NONE = new Progress(Collections.emptyNavigableMap());

    /** A copy in which voter {@code id} has reached {@code endOffset}. It may have lost records since its last report. */
    Progress with(int id, long endOffset) {
        TreeMap<Integer, Long> updated = new TreeMap<>(endOffsets);
        updated.put(id, endOffset);
        return new Progress(Collections.unmodifiableNavigableMap(updated));
    }

    /** The highest offset that a majority of {@code voters} has reached. Empty if too few end offsets are known. */
    OptionalLong majority(VoterSet voters) {
        long[] sorted = voters.ids().stream()
                .filter(endOffsets::containsKey)
                .mapToLong(endOffsets::get)
                .sorted()
                .toArray();
        int index = sorted.length - voters.majority();
        return index < 0 ? OptionalLong.empty() : OptionalLong.of(sorted[index]);
    }

    /** All voters except {@code leader}, sorted by their end offsets, highest first. */
    List<Integer> longestFirst(VoterSet voters, ReplicaKey leader) {
        return voters.ids().stream()
                .filter(id -> id != leader.id())
                .sorted(Comparator.comparing((Integer id) -> endOffsets.getOrDefault(id, 0L))
                        .reversed())
                .toList();
    }
}

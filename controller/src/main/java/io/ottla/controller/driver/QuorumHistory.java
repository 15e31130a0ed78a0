package io.ottla.controller.driver;

import io.ottla.controller.raft.ReplicaKey;
import io.ottla.controller.raft.Voter;
import io.ottla.controller.raft.VoterHistory;
import io.ottla.controller.raft.VoterSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The values of {@code kraft.version} and the sets of voters in the metadata log. Each state has the offset of its
 * record. The latest state counts, even before it is committed. If the log is truncated, an earlier state counts again.
 * Immutable.
 */
record QuorumHistory(NavigableMap<Long, State> states) {
    /** The offset of a state that is not from the log, but from the settings or the snapshot of a new cluster. */
    private static final long BEFORE_LOG = -1;

    static final QuorumHistory EMPTY = of(new State((short) 0, VoterSet.EMPTY));

    /** @param voters the static voters if {@code kraftVersion} is 0; otherwise those in the log */
    record State(short kraftVersion, VoterSet voters) {}

    QuorumHistory {
        states = Collections.unmodifiableNavigableMap(states);
    }

    static QuorumHistory of(State state) {
        return new QuorumHistory(new TreeMap<>(Map.of(BEFORE_LOG, state)));
    }

    State latest() {
        return states.lastEntry().getValue();
    }

    /** The state for a snapshot that ends at {@code endOffset}. */
    State before(long endOffset) {
        Map.Entry<Long, State> found = states.lowerEntry(endOffset);
        return found == null ? states.firstEntry().getValue() : found.getValue();
    }

    /**
     * The addresses of a present or former voter; empty for other nodes. For example, a leader can remove itself from
     * the voters. It leads until the removal is committed, and the other nodes still need its address.
     */
    List<Voter.Endpoint> endpointsOf(int id) {
        return states.descendingMap().values().stream()
                .flatMap(state -> state.voters().all().stream())
                .filter(voter -> voter.key().id() == id)
                .findFirst()
                .map(Voter::endpoints)
                .orElse(List.of());
    }

    /** The voters that the latest record no longer names. */
    VoterSet removed() {
        VoterSet removed = VoterSet.EMPTY;
        for (State state : states.values()) {
            for (Voter voter : state.voters().all()) {
                if (latest().voters().voter(voter.key().id()).isEmpty()) {
                    removed = removed.with(voter);
                }
            }
        }
        return removed;
    }

    /** Tells if a committed record or snapshot names {@code replica}, with its folder, as a voter. */
    boolean wasVoter(ReplicaKey replica, long highWatermark) {
        return states.headMap(highWatermark).values().stream()
                .flatMap(state -> state.voters().all().stream())
                .anyMatch(voter -> voter.key().equals(replica));
    }

    /** Tells if a record of the log has set the voters. A snapshot may have replaced that record since. */
    boolean isInLog() {
        return states.lastKey() > BEFORE_LOG;
    }

    /** Tells if the latest state is committed. */
    boolean isCommitted(long highWatermark) {
        return states.lastKey() < highWatermark;
    }

    QuorumHistory with(long offset, State state) {
        TreeMap<Long, State> more = new TreeMap<>(states);
        more.put(offset, state);
        return new QuorumHistory(more);
    }

    /** A copy in which {@code voters} count until the log names voters. Ignored if it has always named them. */
    QuorumHistory withStatic(VoterSet voters) {
        return states.get(BEFORE_LOG).kraftVersion() > 0 ? this : with(BEFORE_LOG, new State((short) 0, voters));
    }

    /** A copy without the records from {@code endOffset} on. */
    QuorumHistory truncatedTo(long endOffset) {
        return new QuorumHistory(new TreeMap<>(states.headMap(Math.max(endOffset, 0), false)));
    }

    VoterHistory voters() {
        TreeMap<Long, VoterSet> voters = new TreeMap<>();
        states.forEach((offset, state) -> voters.put(offset, state.voters()));
        return new VoterHistory(voters);
    }
}

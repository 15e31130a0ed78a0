package io.ottla.controller.raft;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The voters of the controller quorum. Immutable. */
public final class VoterSet {
    public static final VoterSet EMPTY = new VoterSet(List.of());

    private final SortedMap<Integer, Voter> byId;

    public VoterSet(Collection<Voter> voters) {
        SortedMap<Integer, Voter> map = new TreeMap<>();
        for (Voter voter : voters) {
            if (map.put(voter.key().id(), voter) != null) {
                throw new IllegalArgumentException(
                        "two voters have the id " + voter.key().id());
            }
        }
        this.byId = Collections.unmodifiableSortedMap(map);
    }

    /** All voters, sorted by id. */
    public Collection<Voter> all() {
        return byId.values();
    }

    public Collection<Integer> ids() {
        return byId.keySet();
    }

    boolean hasSameIds(VoterSet other) {
        return byId.keySet().equals(other.byId.keySet());
    }

    public int size() {
        return byId.size();
    }

    /** The voter with this node id and any directory id; empty if there is none. */
    public Optional<Voter> voter(int id) {
        return Optional.ofNullable(byId.get(id));
    }

    public boolean isVoter(ReplicaKey replica) {
        Voter voter = byId.get(replica.id());
        return voter != null && voter.is(replica);
    }

    public boolean isOnlyVoter(ReplicaKey replica) {
        return size() == 1 && isVoter(replica);
    }

    /** A copy with {@code voter} added, in place of any voter with the same id. */
    public VoterSet with(Voter voter) {
        SortedMap<Integer, Voter> map = new TreeMap<>(byId);
        map.put(voter.key().id(), voter);
        return new VoterSet(map.values());
    }

    /** A copy without the voter {@code id}. */
    public VoterSet without(int id) {
        SortedMap<Integer, Voter> map = new TreeMap<>(byId);
        map.remove(id);
        return new VoterSet(map.values());
    }

    /**
     * Tells if {@code next} adds or removes at most one voter. Any majority of this set then shares a voter with any
     * majority of {@code next}.
     */
    boolean isOneChangeFrom(VoterSet next) {
        long added = next.all().stream().filter(voter -> !isVoter(voter.key())).count();
        long removed =
                all().stream().filter(voter -> !next.isVoter(voter.key())).count();
        return next.size() > 0 && added + removed <= 1;
    }

    /** The number of votes that wins: more than half of the voters. */
    public int majority() {
        return size() / 2 + 1;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof VoterSet that && byId.equals(that.byId);
    }

    @Override
    public int hashCode() {
        return byId.hashCode();
    }

    @Override
    public String toString() {
        return byId.values().toString();
    }
}

package io.ottla.broker.status;

import io.ottla.broker.api.sign.RefusalsField;
import io.ottla.broker.refusal.Tally;
import io.ottla.controller.image.ControllerRackField;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.DescribeQuorumResponse.PartitionData;
import io.ottla.wire.message.DescribeQuorumResponse.ReplicaState;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The controllers that vote, as the active one sees them.
 *
 * @param activeId -1 if no active controller answers. The voters are unknown then
 * @param refusals the clients that the active controller has lately refused
 */
public record Quorum(int activeId, List<Voter> voters, List<Tally> refusals) {
    public static final Quorum INACTIVE = new Quorum(-1, List.of());

    /** A healthy voter fetches twice a second. */
    private static final long OVERDUE_MS = 1_000;

    private static final long SILENT_MS = 5_000;

    public Quorum(int activeId, List<Voter> voters) {
        this(activeId, voters, List.of());
    }

    public enum State {
        CAUGHT_UP,
        BEHIND,
        SILENT
    }

    /**
     * @param lostDirectory the voter's directory id, if its node runs with another one, and so without a vote
     * @param rack the rack of a dedicated controller
     */
    public record Voter(int id, State state, Optional<Uuid> lostDirectory, Optional<String> rack) {
        public Voter(int id, State state) {
            this(id, state, Optional.empty(), Optional.empty());
        }
    }

    /** Judges by one answer. A voter that has just died still counts as caught up. */
    public static Quorum of(PartitionData answer) {
        return since(timeOf(answer) - SILENT_MS, answer.highWatermark(), answer);
    }

    /** True if a voter has missed a fetch, but one answer does not show yet that it is silent. */
    public static boolean isInDoubt(PartitionData answer) {
        return answer.currentVoters().stream()
                .mapToLong(voter -> timeOf(answer) - voter.lastFetchTimestamp())
                .anyMatch(silentMs -> silentMs >= OVERDUE_MS && silentMs < SILENT_MS);
    }

    /** Demands of each voter that it has fetched since the first answer, and has what was committed then. */
    public static Quorum between(PartitionData first, PartitionData latest) {
        return since(timeOf(first), first.highWatermark(), latest);
    }

    /** The active controller gives the present time as that of its own fetch. The first version has no times: -1. */
    private static long timeOf(PartitionData answer) {
        return answer.currentVoters().stream()
                .mapToLong(ReplicaState::lastFetchTimestamp)
                .max()
                .orElse(-1);
    }

    private static Quorum since(long sinceMs, long committedOffset, PartitionData answer) {
        List<Voter> voters = answer.currentVoters().stream()
                .map(voter -> {
                    State state = voter.replicaId() == answer.leaderId()
                            ? State.CAUGHT_UP
                            : stateOf(voter, sinceMs, committedOffset);
                    boolean hasLostVote = state == State.SILENT && observesInstead(voter, sinceMs, answer);
                    return new Voter(
                            voter.replicaId(),
                            state,
                            Optional.of(voter.replicaDirectoryId()).filter(any -> hasLostVote),
                            ControllerRackField.in(voter.unknownTaggedFields()));
                })
                .sorted(Comparator.comparingInt(Voter::id))
                .toList();
        return new Quorum(answer.leaderId(), voters, RefusalsField.in(answer.unknownTaggedFields()));
    }

    private static boolean observesInstead(ReplicaState voter, long sinceMs, PartitionData answer) {
        return answer.observers().stream()
                .anyMatch(observer -> observer.replicaId() == voter.replicaId()
                        && observer.lastFetchTimestamp() > sinceMs
                        && !observer.replicaDirectoryId().equals(voter.replicaDirectoryId()));
    }

    private static State stateOf(ReplicaState voter, long sinceMs, long committedOffset) {
        boolean hasTimes = sinceMs >= 0;
        if (hasTimes && voter.lastFetchTimestamp() <= sinceMs) {
            return State.SILENT;
        }
        return voter.logEndOffset() >= committedOffset || (hasTimes && voter.lastCaughtUpTimestamp() > sinceMs)
                ? State.CAUGHT_UP
                : State.BEHIND;
    }

    Quorum withoutDetails() {
        return new Quorum(
                activeId, voters, refusals.stream().map(Tally::withoutDetail).toList());
    }

    public boolean isActive() {
        return activeId >= 0;
    }

    /** The voters that are silent or behind. */
    public List<Voter> away() {
        return voters.stream().filter(voter -> voter.state() != State.CAUGHT_UP).toList();
    }
}

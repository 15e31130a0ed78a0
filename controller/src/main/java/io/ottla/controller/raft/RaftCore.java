package io.ottla.controller.raft;

import io.ottla.storage.Invariant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;

/**
 * One member of the controller quorum: votes, becomes leader or follows one, and finds the high watermark. {@link Role}
 * lists its states. Owned by the controller's thread, which calls {@link #step}. This class does no I/O.
 *
 * <p>Each step takes one event. Then it ends a role whose time is over, and sends the requests that are due. A later
 * step repeats a lost message.
 *
 * <p>A quorum with one voter needs no messages: {@link RaftInput.Start} makes the voter the leader at once, and records
 * are committed as soon as they are on its disk.
 */
public final class RaftCore {
    private final Member member;
    private final Elections elections;
    private final Replication replication;
    private final Receivers receivers;

    /**
     * Creates a member; {@link RaftInput.Start} starts it.
     *
     * @param voters the voters that the log and the latest snapshot name, or else the static voters of the settings
     * @param remembered the election state from before the restart
     * @param log the log on its disk
     * @param random spreads elections, so that two members rarely become candidates at the same time
     */
    public RaftCore(
            ReplicaKey self,
            VoterHistory voters,
            ElectionState remembered,
            LogView log,
            RaftTimeouts timeouts,
            RandomGenerator random) {
        this.member = new Member(self, voters, remembered, log, timeouts, random);
        this.elections = new Elections(member);
        this.replication = new Replication(member);
        this.receivers = new Receivers(member, elections, replication);
        elections.restore();
    }

    /** Processes one event. The caller must carry out the result before the next step. */
    public Ready step(RaftInput input, long nowMs) {
        member.result = new StepResult();
        OptionalLong before = member.highWatermark;
        // After damage, the log may already lack committed records at the start.
        long keptOffset = Math.min(member.committedOffset(), member.log.endOffset());
        input.passTo(receivers, nowMs);
        boolean isSettled = false;
        while (!isSettled) {
            // A role may be over as soon as it begins, as when the only voter votes for itself.
            isSettled = !elections.hasNewRole(nowMs);
        }
        if (member.rollCall.isPresent() && member.rollCall.get().isOver(replication.durableOffset())) {
            member.rollCall = Optional.empty();
        }
        long deadlineMs = work(nowMs);
        if (member.rollCall.isPresent()) {
            deadlineMs = Math.min(deadlineMs, member.rollCall.get().call(nowMs));
        }
        OptionalLong after = member.highWatermark;
        long endOffset = member.log.endOffset();
        Invariant.check(endOffset >= keptOffset, "no committed record is truncated", endOffset, keptOffset);
        Invariant.check(after.orElse(0) >= before.orElse(0), "the high watermark never goes back", after);
        return member.result.ready(member.election, after.equals(before) ? OptionalLong.empty() : after, deadlineMs);
    }

    public Role role() {
        return member.role;
    }

    /** The leader of the present epoch, if this member knows it. */
    public OptionalInt leaderId() {
        return member.knownLeader();
    }

    /** The node that has got this member's vote in the present epoch. A leader has its own. */
    public OptionalInt votedFor() {
        if (member.role instanceof Role.Leader) {
            return OptionalInt.of(member.self.id());
        }
        Optional<ReplicaKey> candidate = member.election.votedFor();
        return candidate.isPresent() ? OptionalInt.of(candidate.get().id()) : OptionalInt.empty();
    }

    /**
     * True if this member leads, and {@code observer} has fetched recently and has once had the whole log. An observer
     * is a node without a vote.
     */
    public boolean isCaughtUp(ReplicaKey observer, long nowMs) {
        return member.role instanceof Role.Leader && member.followers.isCaughtUp(observer, nowMs);
    }

    /** True if this member leads, and the other voters could go on without this one. */
    public boolean canSpare(int voterId, long nowMs) {
        return replication.couldGoOn(member.voters().without(voterId), nowMs);
    }

    /** The nodes that fetch from this one, if it leads. */
    public List<Follower> followers() {
        return member.role instanceof Role.Leader ? member.followers.all() : List.of();
    }

    /** Tells if this node leads, and the other has fetched in this epoch. */
    public boolean isFollowedBy(int nodeId) {
        return followers().stream().anyMatch(other -> other.key().id() == nodeId);
    }

    /** True from a start with {@link Forgotten} until the member has caught up. The caller keeps this over restarts. */
    public boolean mayHaveForgotten() {
        return member.rollCall.isPresent();
    }

    /** Present while this member gives no vote, since it may have forgotten earlier ones. */
    public Optional<Abstention> abstention() {
        return member.rollCall.flatMap(RollCall::abstention);
    }

    /** The end of the committed records on this member's disk, for its next {@link RaftInput.Start}. */
    public long committedOffset() {
        return Math.min(member.committedOffset(), replication.durableOffset());
    }

    /**
     * Tells if the voters have made an {@link EpochLeap} since the last decision in this leader's log. Committed
     * decisions may be missing then.
     */
    public boolean isRebuilt() {
        return member.role instanceof Role.Leader leader
                && leader.epoch() - member.log.lastBusyEpochBefore(leader.epoch()) >= EpochLeap.EPOCHS_MIN;
    }

    public VoterSet voters() {
        return member.voters();
    }

    public ReplicaKey self() {
        return member.self;
    }

    /** One more than the last committed offset; empty while it is not known. */
    public OptionalLong highWatermark() {
        return member.highWatermark;
    }

    /**
     * Sends the requests of the role that are due, and answers fetches if this member leads. Returns the time at which
     * there is more to do.
     */
    private long work(long nowMs) {
        Role role = member.role;
        return switch (role.kind()) {
            case LEADER -> {
                Role.Leader leader = (Role.Leader) role;
                replication.answerFetches(nowMs);
                long ownMs = Math.min(elections.leaderUntilMs(leader), member.parked.deadlineMs());
                yield Math.min(ownMs, elections.remind(leader, nowMs));
            }
            case FOLLOWER -> {
                Role.Follower follower = (Role.Follower) role;
                yield Math.min(follower.untilMs(), replication.fetch(follower.leaderId(), nowMs));
            }
            case PROSPECTIVE -> {
                Role.Prospective prospective = (Role.Prospective) role;
                yield Math.min(prospective.untilMs(), elections.askForVotes(prospective.votes(), true, nowMs));
            }
            case CANDIDATE -> {
                Role.Candidate candidate = (Role.Candidate) role;
                yield Math.min(candidate.untilMs(), elections.askForVotes(candidate.votes(), false, nowMs));
            }
            case RESIGNED -> {
                Role.Resigned resigned = (Role.Resigned) role;
                yield Math.min(resigned.untilMs(), elections.tellOfEnd(resigned, nowMs));
            }
            case UNATTACHED -> {
                // The other voters may have new addresses that this log lacks. So even a voter asks the bootstrap
                // servers for the leader.
                long nextLookMs = replication.lookForLeader(nowMs);
                yield member.mayLead() ? Math.min(((Role.Unattached) role).untilMs(), nextLookMs) : nextLookMs;
            }
        };
    }
}

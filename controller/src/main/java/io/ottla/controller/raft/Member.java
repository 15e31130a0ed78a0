package io.ottla.controller.raft;

import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.storage.Invariant;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;

/**
 * The state of one quorum member, and its changes of role. {@link Elections} and {@link Replication} decide when these
 * happen. Owned by {@link RaftCore}.
 */
final class Member {
    final ReplicaKey self;
    final RaftTimeouts timeouts;
    final RandomGenerator random;
    final Peers peers;
    final Followers followers = new Followers();
    final ParkedFetches parked = new ParkedFetches();
    LogView log;
    VoterHistory voterHistory;
    Role role;
    ElectionState election;
    OptionalLong highWatermark = OptionalLong.empty();

    /** The high watermark from before the start. It only guards the log: the image waits for a leader's word. */
    long committedAtStart;

    /** Present while this member may have forgotten votes or records. */
    Optional<RollCall> rollCall = Optional.empty();

    /** The results of the current step. */
    StepResult result = new StepResult();

    Member(
            ReplicaKey self,
            VoterHistory voters,
            ElectionState remembered,
            LogView log,
            RaftTimeouts timeouts,
            RandomGenerator random) {
        this.self = self;
        this.voterHistory = voters;
        this.timeouts = timeouts;
        this.random = random;
        this.peers = new Peers(timeouts);
        this.log = log;
        this.election = remembered;
        if (log.snapshot().offset() > 0) {
            // A snapshot has committed records only.
            this.highWatermark = OptionalLong.of(log.snapshot().offset());
        }
        this.role = new Role.Unattached(0, OptionalInt.empty(), Role.FOREVER);
    }

    /** The latest voters, committed or not. */
    VoterSet voters() {
        return voterHistory.latest();
    }

    /** Tells if this member is the only voter, and cannot have forgotten others. */
    boolean isAlone() {
        return rollCall.isEmpty() && voters().isOnlyVoter(self);
    }

    boolean isVoter() {
        return voters().isVoter(self);
    }

    /**
     * Tells if the member can become leader. Every voter can. A removed voter can still become leader until its removal
     * is committed, because it may be the only member with all records. Its own vote does not count.
     */
    boolean mayLead() {
        boolean isLeaving = !voterHistory.isSettled(highWatermark.orElse(0))
                && voterHistory.previous().isVoter(self);
        return isVoter() || isLeaving;
    }

    /** The offset below which this member knows its records to be committed. */
    long committedOffset() {
        return Math.max(committedAtStart, highWatermark.orElse(0));
    }

    /** Tells if a vote in {@code epoch} for a candidate with this log agrees with all that may be forgotten. */
    boolean mayVote(int epoch, OffsetAndEpoch logEnd) {
        return rollCall.isEmpty() || rollCall.get().allowsVote(epoch, logEnd);
    }

    RaftMessage.Vote requestForVote(boolean isPreVote) {
        return new RaftMessage.Vote(
                role.epoch(), self, log.end(), isPreVote, voterHistory.possibleIds(committedOffset()));
    }

    /** The leader of the epoch. A leader that has resigned no longer names itself. */
    OptionalInt knownLeader() {
        return role instanceof Role.Resigned ? OptionalInt.empty() : election.leaderId();
    }

    /** A random time between one and two election timeouts. */
    long electionMs() {
        return (long) timeouts.electionMs() + random.nextInt(timeouts.electionMs());
    }

    /** Moves to a higher epoch, or follows the leader of the present epoch. */
    void observe(int epoch, OptionalInt leaderId, long nowMs) {
        boolean isLeaderNews = leaderId.isPresent() && leaderId.getAsInt() != self.id();
        if (epoch > role.epoch() && !isLeaderNews) {
            peers.clear();
            remember(new ElectionState(epoch, OptionalInt.empty(), Optional.empty()));
            become(new Role.Unattached(epoch, OptionalInt.empty(), nowMs + electionMs()));
            refuseParked();
        } else if (epoch > role.epoch()) {
            follow(epoch, leaderId.getAsInt(), nowMs);
        } else if (epoch == role.epoch() && isLeaderNews) {
            checkOnlyLeader(leaderId.getAsInt());
            if (role instanceof Role.Unattached || election.leaderId().isEmpty()) {
                follow(epoch, leaderId.getAsInt(), nowMs);
            }
        }
    }

    void follow(int epoch, int leaderId, long nowMs) {
        boolean hasFetched = false;
        if (role instanceof Role.Follower now && now.epoch() == epoch && now.leaderId() == leaderId) {
            hasFetched = now.hasFetched();
        } else {
            peers.clear();
            if (epoch > election.epoch() || election.leaderId().isEmpty()) {
                remember(new ElectionState(epoch, OptionalInt.of(leaderId), Optional.empty()));
            }
        }
        become(new Role.Follower(epoch, leaderId, hasFetched, nowMs + timeouts.fetchMs()));
        refuseParked();
    }

    /** Fails if the epoch has another leader. The records of two leaders could not be told apart. */
    void checkOnlyLeader(int leaderId) {
        if (election.leaderId().isPresent() && election.leaderId().getAsInt() != leaderId) {
            throw new OtherHistoryException("epoch " + role.epoch() + " of the metadata log has two leaders: "
                    + election.leaderId().getAsInt() + " and " + leaderId);
        }
    }

    /** Gives up the leadership, if the member has it. */
    void resign(long nowMs) {
        if (role instanceof Role.Leader leader) {
            peers.clear();
            become(new Role.Resigned(
                    leader.epoch(), leader.progress().longestFirst(voters(), self), Votes.NONE, nowMs + electionMs()));
            refuseParked();
        }
    }

    private void refuseParked() {
        parked.takeAll(
                fetch -> result.answer(fetch.request(), new RaftMessage.FetchRefused(role.epoch(), knownLeader())));
    }

    void become(Role next) {
        Invariant.check(next.kind().predecessors().contains(role.kind()), "a role follows a legal predecessor", role);
        Invariant.check(
                next.epoch() == election.epoch(), "a role has the stored epoch", next.epoch(), election.epoch());
        role = next;
    }

    void remember(ElectionState state) {
        Invariant.check(state.epoch() >= election.epoch(), "the epoch never falls", state.epoch(), election.epoch());
        if (state.epoch() == election.epoch() && state.votedFor().isPresent()) {
            ReplicaKey candidate = state.votedFor().get();
            Invariant.check(
                    election.votedFor().orElse(candidate).mayBe(candidate),
                    "a member has one vote in an epoch",
                    election);
        }
        election = state;
        result.isElectionChanged = true;
    }

    /**
     * Delays the next request to a node after a failure or a useless answer. A leader waits longer than other members,
     * since it may have to announce itself for hours to a voter that has lost its disk.
     */
    void pause(int id, long nowMs) {
        peers.pause(id, nowMs + (role instanceof Role.Leader ? timeouts.reminderMs() : timeouts.retryMs()));
    }

    /**
     * Sends a request, unless the node still has to answer one or is paused. Returns the earliest time for the next
     * request.
     */
    long send(int id, RaftMessage.Request request, long nowMs) {
        if (peers.isFree(id, nowMs)) {
            result.messages.add(new Envelope(id, peers.send(id, nowMs), request));
        }
        return peers.freeAtMs(id);
    }
}

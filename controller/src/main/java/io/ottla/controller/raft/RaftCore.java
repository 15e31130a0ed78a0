package io.ottla.controller.raft;

import java.util.List;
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
        elections.restore();
    }

    /** Processes one event. The caller must carry out the result before the next step. */
    public Ready step(RaftInput input, long nowMs) {
        member.result = new StepResult();
        OptionalLong before = member.highWatermark;
        process(input, nowMs);
        boolean isSettled = false;
        while (!isSettled) {
            // A role may be over as soon as it begins, as when the only voter votes for itself.
            isSettled = !elections.hasNewRole(nowMs);
        }
        long deadlineMs = work(nowMs);
        OptionalLong after = member.highWatermark;
        return member.result.ready(member.election, after.equals(before) ? OptionalLong.empty() : after, deadlineMs);
    }

    /** Processes an event. A {@link RaftInput.Tick} needs nothing here, since each step checks the timeouts. */
    private void process(RaftInput input, long nowMs) {
        if (input instanceof RaftInput.Received received) {
            receive(received.envelope(), nowMs);
        } else if (input instanceof RaftInput.Appended appended) {
            replication.appended(appended.endOffset());
        } else if (input instanceof RaftInput.Durable durable) {
            replication.durable(durable.endOffset());
        } else if (input instanceof RaftInput.Failed failed) {
            if (member.peers.isAnswered(failed.peer(), failed.correlation())) {
                member.pause(failed.peer(), nowMs);
                elections.unreached(failed.peer(), nowMs);
            }
        } else if (input instanceof RaftInput.Ended ended) {
            elections.hasEnded(ended.peer(), nowMs);
        } else if (input instanceof RaftInput.Trimmed trimmed) {
            member.log = member.log.trimmed(trimmed.snapshot(), trimmed.startOffset());
        } else if (input instanceof RaftInput.ChangeVoters change) {
            replication.change(change.voters(), nowMs);
        } else if (input instanceof RaftInput.KnownVoters known) {
            member.voterHistory = known.voters();
        } else if (input instanceof RaftInput.Start) {
            elections.start(nowMs);
        } else if (input instanceof RaftInput.Resign) {
            member.resign(nowMs);
        }
    }

    public Role role() {
        return member.role;
    }

    /** The leader of the present epoch, if this member knows it. */
    public OptionalInt leaderId() {
        return member.knownLeader();
    }

    /**
     * True if this member leads, and {@code observer} has fetched recently and has once had the whole log. An observer
     * is a node without a vote.
     */
    public boolean isCaughtUp(ReplicaKey observer, long nowMs) {
        return member.role instanceof Role.Leader && member.followers.isCaughtUp(observer, nowMs);
    }

    /** The nodes that fetch from this one, if it leads. */
    public List<Follower> followers() {
        return member.role instanceof Role.Leader ? member.followers.all() : List.of();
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
        if (role instanceof Role.Leader leader) {
            replication.answerFetches(nowMs);
            long ownMs = Math.min(elections.leaderUntilMs(leader), member.parked.deadlineMs());
            return Math.min(ownMs, elections.remind(leader, nowMs));
        }
        if (role instanceof Role.Follower follower) {
            return Math.min(follower.untilMs(), replication.fetch(follower.leaderId(), nowMs));
        }
        if (role instanceof Role.Prospective prospective) {
            return Math.min(prospective.untilMs(), elections.askForVotes(prospective.votes(), true, nowMs));
        }
        if (role instanceof Role.Candidate candidate) {
            return Math.min(candidate.untilMs(), elections.askForVotes(candidate.votes(), false, nowMs));
        }
        if (role instanceof Role.Resigned resigned) {
            return Math.min(resigned.untilMs(), elections.tellOfEnd(resigned, nowMs));
        }
        // The other voters may have new addresses that this log lacks. So even a voter asks the bootstrap servers for
        // the leader.
        long nextLookMs = replication.lookForLeader(nowMs);
        return member.mayLead() ? Math.min(((Role.Unattached) role).untilMs(), nextLookMs) : nextLookMs;
    }

    private void receive(Envelope envelope, long nowMs) {
        switch (envelope.message()) {
            case RaftMessage.Request request -> {
                if (request.epoch() > member.role.epoch() && isOfElection(request)) {
                    member.observe(request.epoch(), OptionalInt.empty(), nowMs);
                }
                answer(envelope, request, nowMs);
            }
            case RaftMessage.Answer answer -> {
                if (member.peers.isAnswered(envelope.peer(), envelope.correlation())) {
                    OptionalInt leader = elections.isOutdated(answer, nowMs) ? OptionalInt.empty() : answer.leaderId();
                    member.observe(answer.epoch(), leader, nowMs);
                    if (answer.epoch() == member.role.epoch()) {
                        take(envelope.peer(), answer, nowMs);
                    } else {
                        // The other node is still in an earlier epoch.
                        member.pause(envelope.peer(), nowMs);
                    }
                }
            }
        }
    }

    /**
     * Tells if a request with a later epoch ends the present epoch. A fetch does not, since nodes without a vote must
     * not end a leadership.
     */
    private static boolean isOfElection(RaftMessage.Request request) {
        return switch (request) {
            case RaftMessage.Vote vote -> true;
            case RaftMessage.BeginEpoch begin -> true;
            case RaftMessage.EndEpoch end -> true;
            case RaftMessage.Fetch fetch -> false;
            case RaftMessage.FetchSnapshot fetch -> false;
        };
    }

    private void answer(Envelope envelope, RaftMessage.Request request, long nowMs) {
        switch (request) {
            case RaftMessage.Vote vote -> elections.vote(envelope, vote, nowMs);
            case RaftMessage.BeginEpoch begin -> elections.begin(envelope, begin, nowMs);
            case RaftMessage.EndEpoch end -> elections.end(envelope, end, nowMs);
            case RaftMessage.Fetch fetch -> replication.fetched(envelope, fetch, nowMs);
            case RaftMessage.FetchSnapshot fetch -> replication.fetchedSnapshot(envelope, fetch, nowMs);
        }
    }

    /** Processes an answer of the present epoch. */
    private void take(int peer, RaftMessage.Answer answer, long nowMs) {
        switch (answer) {
            case RaftMessage.VoteAnswer vote -> elections.counted(peer, vote.isGranted(), nowMs);
            case RaftMessage.BeginEpochAnswer begun -> member.pause(peer, nowMs);
            case RaftMessage.EndEpochAnswer ended -> elections.toldOfEnd(peer);
            case RaftMessage.FetchRefused refused -> member.pause(peer, nowMs);
            case RaftMessage.Contradiction contradiction -> member.pause(peer, nowMs);
            case RaftMessage.Records records -> replication.append(peer, records, nowMs);
            case RaftMessage.SnapshotFirst first -> replication.begin(peer, first.snapshot(), nowMs);
            case RaftMessage.SnapshotPiece piece -> replication.add(peer, piece, nowMs);
            case RaftMessage.SnapshotGone gone -> replication.forgetSnapshot();
            case RaftMessage.Diverging diverging -> replication.truncate(peer, diverging.end(), nowMs);
        }
    }
}

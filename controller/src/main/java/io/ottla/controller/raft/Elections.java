package io.ottla.controller.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Decides when this quorum member becomes leader, and when its leadership ends. Handles timeouts, votes, and the
 * messages about the beginning and the end of an epoch. Owned by {@link RaftCore}.
 */
final class Elections {
    /**
     * When a leader's process has ended, each follower waits for a random time before it stands for election. The
     * longest wait is the election timeout divided by this number.
     */
    private static final int SPREAD_OF_SUCCESSORS = 10;

    private final Member member;

    /** The last epoch whose leader's process has ended. A member without a vote also counts a silent leader. */
    private int endedEpoch = -1;

    /** Until this time, other nodes may not have noticed the end of that leader. */
    private long noticedByMs;

    /** The last leader that this member has given up on. */
    private OptionalInt lostLeader = OptionalInt.empty();

    Elections(Member member) {
        this.member = member;
    }

    /** Sets the first role from the stored election state. {@link #start} then starts its timeout. */
    void restore() {
        ElectionState remembered = member.election;
        int lastEpoch = member.log.lastEpoch();
        if (remembered.epoch() < lastEpoch) {
            // The election file is older than the log, so its vote and leader are out of date.
            member.election = new ElectionState(lastEpoch, OptionalInt.empty(), Optional.empty());
            member.role = new Role.Unattached(lastEpoch, OptionalInt.empty(), Role.FOREVER);
        } else if (remembered.leaderId().isPresent() && remembered.leaderId().getAsInt() == member.self.id()) {
            // This member led the epoch before the restart, and may have lost records. If it led the epoch again, new
            // records could get the offsets and the epoch of lost ones.
            member.role = new Role.Resigned(remembered.epoch(), List.of(), Votes.NONE, Role.FOREVER);
        } else if (remembered.votedFor().filter(member.self::mayBe).isPresent()) {
            member.role = new Role.Candidate(remembered.epoch(), Votes.NONE.with(member.self.id()), Role.FOREVER);
        } else {
            member.role = new Role.Unattached(remembered.epoch(), remembered.leaderId(), Role.FOREVER);
        }
    }

    /** Starts the timeout of the first role. For the only voter, it ends at once. */
    void start(long nowMs) {
        boolean isAlone = member.isAlone();
        long untilMs = isAlone ? nowMs : nowMs + member.electionMs();
        Role role = member.role;
        member.role = switch (role.kind()) {
            case UNATTACHED -> {
                Role.Unattached unattached = (Role.Unattached) role;
                yield isAlone
                        ? new Role.Unattached(role.epoch(), unattached.knownLeader(), untilMs)
                        : rejoin(unattached, untilMs);
            }
            case CANDIDATE ->
                member.mayVote(role.epoch(), member.log.end())
                        ? new Role.Candidate(role.epoch(), ((Role.Candidate) role).votes(), untilMs)
                        : new Role.Unattached(role.epoch(), OptionalInt.empty(), untilMs);
            case RESIGNED -> new Role.Resigned(role.epoch(), List.of(), Votes.NONE, untilMs);
            case PROSPECTIVE, LEADER, FOLLOWER -> role;
        };
    }

    /** Goes on with the leader from before the restart, if there was one. */
    private Role rejoin(Role.Unattached start, long untilMs) {
        OptionalInt leader = start.knownLeader();
        return leader.isPresent() && member.voters().ids().contains(leader.getAsInt())
                ? new Role.Follower(start.epoch(), leader.getAsInt(), false, untilMs)
                : new Role.Unattached(start.epoch(), leader, untilMs);
    }

    /** Changes the role if this is due, as after a timeout or a won vote. Returns true if the role has changed. */
    boolean hasNewRole(long nowMs) {
        endAbstention(nowMs);
        Role before = member.role;
        Role after = switch (before.kind()) {
            case UNATTACHED -> advance((Role.Unattached) before, nowMs);
            case PROSPECTIVE -> advance((Role.Prospective) before, nowMs);
            case CANDIDATE -> advance((Role.Candidate) before, nowMs);
            case LEADER -> advance((Role.Leader) before, nowMs);
            case FOLLOWER -> advance((Role.Follower) before, nowMs);
            case RESIGNED -> advance((Role.Resigned) before, nowMs);
        };
        return after != before;
    }

    /** Stands for election soon, if the {@link RollCall} now lets this member vote. */
    private void endAbstention(long nowMs) {
        boolean lacksLeader = member.role instanceof Role.Unattached || member.role instanceof Role.Prospective;
        if (lacksLeader && member.rollCall.isPresent() && member.rollCall.get().beginsToVote(nowMs)) {
            member.become(new Role.Unattached(member.role.epoch(), OptionalInt.empty(), afterLossMs(nowMs)));
        }
    }

    /**
     * True if this leader was removed from the voters, and the removal is committed. Until then, it goes on leading.
     */
    private boolean isRemoved() {
        return !member.isVoter() && member.voterHistory.isSettled(member.highWatermark.orElse(0));
    }

    private void stand(OptionalInt knownLeader, long nowMs) {
        member.peers.clear();
        member.become(new Role.Prospective(
                member.role.epoch(), knownLeader, Votes.NONE.with(member.self.id()), nowMs + member.electionMs()));
    }

    /**
     * Handles the end of a node's process. If the node was the leader, this member soon stands for election. It first
     * waits for a short random time, and supports other candidates meanwhile. All followers notice the end together,
     * and would otherwise compete for votes.
     */
    void hasEnded(int node, long nowMs) {
        if (member.role instanceof Role.Follower follower && follower.leaderId() == node) {
            endedEpoch = follower.epoch();
            noticedByMs = nowMs + member.timeouts.fetchMs();
            standSoon(follower, nowMs + spreadMs());
        }
    }

    /**
     * Tells if an answer may still name the leader whose process has ended. An answer with records is never outdated,
     * because it comes from a leader that runs.
     */
    boolean isOutdated(RaftMessage.Answer answer, long nowMs) {
        return answer instanceof RaftMessage.FetchRefused && answer.epoch() == endedEpoch && nowMs < noticedByMs;
    }

    private void standSoon(Role.Follower follower, long untilMs) {
        member.role =
                new Role.Follower(follower.epoch(), follower.leaderId(), false, Math.min(follower.untilMs(), untilMs));
    }

    private int spreadMs() {
        return member.random.nextInt(1 + member.timeouts.electionMs() / SPREAD_OF_SUCCESSORS);
    }

    private Role advance(Role.Unattached unattached, long nowMs) {
        if (member.mayLead() && nowMs >= unattached.untilMs()) {
            stand(unattached.knownLeader(), nowMs);
        }
        return member.role;
    }

    private Role advance(Role.Leader leader, long nowMs) {
        if (nowMs >= leaderUntilMs(leader) || isRemoved()) {
            member.resign(nowMs);
        }
        return member.role;
    }

    private Role advance(Role.Follower follower, long nowMs) {
        if (nowMs < follower.untilMs()) {
            return follower;
        }
        if (member.mayLead()) {
            lostLeader = OptionalInt.of(follower.leaderId());
            stand(lostLeader, nowMs);
        } else {
            if (follower.hasFetched()) {
                // The voters time out at about the same moment, and name the silent leader until they have a new one.
                endedEpoch = follower.epoch();
                noticedByMs = nowMs + member.timeouts.electionMs();
            }
            member.become(new Role.Unattached(follower.epoch(), OptionalInt.empty(), Role.FOREVER));
        }
        return member.role;
    }

    /**
     * Ends the resignation when its time is over. The member cannot lead its old epoch again, so it moves to the next
     * one. The only voter stands for election there at once.
     */
    private Role advance(Role.Resigned resigned, long nowMs) {
        if (nowMs < resigned.untilMs()) {
            return resigned;
        }
        if (member.isAlone()) {
            stand(OptionalInt.empty(), nowMs);
        } else {
            member.observe(resigned.epoch() + 1, OptionalInt.empty(), nowMs);
        }
        return member.role;
    }

    private Role advance(Role.Prospective prospective, long nowMs) {
        int epoch = prospective.epoch() + 1;
        if (prospective.votes().isWon(member.voters()) && member.mayVote(epoch, member.log.end())) {
            member.peers.clear();
            member.remember(new ElectionState(epoch, OptionalInt.empty(), Optional.of(member.self)));
            member.become(new Role.Candidate(epoch, Votes.NONE.with(member.self.id()), nowMs + member.electionMs()));
        } else if (prospective.votes().isLost(member.voters()) || nowMs >= prospective.untilMs()) {
            OptionalInt leader = prospective.knownLeader();
            if (leader.isPresent()) {
                member.follow(prospective.epoch(), leader.getAsInt(), nowMs);
                if (hasLeaderEnded() && member.role instanceof Role.Follower follower) {
                    standSoon(follower, afterLossMs(nowMs));
                }
            } else {
                member.become(new Role.Unattached(prospective.epoch(), leader, nowMs + member.electionMs()));
            }
        }
        return member.role;
    }

    private Role advance(Role.Candidate candidate, long nowMs) {
        if (candidate.votes().isWon(member.voters())) {
            int id = member.self.id();
            member.peers.clear();
            member.remember(new ElectionState(candidate.epoch(), OptionalInt.of(id), Optional.empty()));
            member.followers.clear();
            member.become(
                    new Role.Leader(candidate.epoch(), member.log.endOffset(), Progress.NONE, Contacts.since(nowMs)));
            member.result.epochStart = Optional.of(new Ready.EpochStart(
                    candidate.epoch(),
                    id,
                    new ArrayList<>(member.voters().ids()),
                    List.copyOf(candidate.votes().granted())));
        } else if (nowMs >= candidate.untilMs()) {
            stand(OptionalInt.empty(), nowMs);
        }
        return member.role;
    }

    /**
     * The time at which the leader resigns if too few voters fetch. Voters that do not fetch may have elected another
     * leader.
     */
    long leaderUntilMs(Role.Leader leader) {
        long majorityMs = leader.contacts().majorityMs(member.voters(), member.self);
        return majorityMs == Long.MAX_VALUE ? Role.FOREVER : majorityMs + member.timeouts.leaderMs();
    }

    // --- Requests that are due. Each method returns the time of the next one -----------------------------------------

    long askForVotes(Votes votes, boolean isPreVote, long nowMs) {
        RaftMessage.Vote vote = member.requestForVote(isPreVote);
        long nextMs = Role.FOREVER;
        for (int id : member.voters().ids()) {
            if (!votes.hasAnswered(id)) {
                nextMs = Math.min(nextMs, member.send(id, vote, nowMs));
            }
        }
        return nextMs;
    }

    /** Tells voters that have not fetched lately that this node leads the epoch. */
    long remind(Role.Leader leader, long nowMs) {
        int self = member.self.id();
        long nextMs = Role.FOREVER;
        for (int id : member.voters().ids()) {
            if (id != self) {
                boolean hasFetched = leader.contacts().fetchedAtMs().containsKey(id);
                long dueMs = hasFetched ? leader.contacts().lastOf(id) + member.timeouts.reminderMs() : nowMs;
                nextMs = Math.min(
                        nextMs,
                        nowMs < dueMs
                                ? dueMs
                                : member.send(id, new RaftMessage.BeginEpoch(leader.epoch(), self), nowMs));
            }
        }
        return nextMs;
    }

    long tellOfEnd(Role.Resigned resigned, long nowMs) {
        RaftMessage.Request end = new RaftMessage.EndEpoch(resigned.epoch(), member.self.id(), resigned.successors());
        long nextMs = Role.FOREVER;
        for (int id : resigned.successors()) {
            if (!resigned.told().hasAnswered(id)) {
                nextMs = Math.min(nextMs, member.send(id, end, nowMs));
            }
        }
        return nextMs;
    }

    // --- Messages ----------------------------------------------------------------------------------------------------

    void vote(Envelope request, RaftMessage.Vote vote, long nowMs) {
        endAbstention(nowMs);
        int epoch = member.role.epoch();
        boolean isGranted = vote.epoch() == epoch
                && ElectionRules.isGranted(vote, member.role, member.election, member.log)
                && member.mayVote(vote.isPreVote() ? epoch + 1 : epoch, vote.logEnd());
        if (isGranted && !vote.isPreVote()) {
            member.remember(new ElectionState(epoch, OptionalInt.empty(), Optional.of(vote.candidate())));
            member.become(new Role.Unattached(epoch, OptionalInt.empty(), nowMs + member.electionMs()));
        }
        member.result.answer(request, new RaftMessage.VoteAnswer(epoch, member.knownLeader(), isGranted));
    }

    void begin(Envelope request, RaftMessage.BeginEpoch begin, long nowMs) {
        if (begin.epoch() == member.role.epoch()) {
            member.checkOnlyLeader(begin.leader());
            if (!waitsForRecords(nowMs)) {
                member.follow(begin.epoch(), begin.leader(), nowMs);
            }
        }
        member.result.answer(request, new RaftMessage.BeginEpochAnswer(member.role.epoch(), member.knownLeader()));
    }

    /**
     * Tells if this follower's fetch is unanswered. A reminder then gives the leader no more time: its small messages may
     * pass where its records do not, as with a wrong MTU.
     */
    private boolean waitsForRecords(long nowMs) {
        return member.role instanceof Role.Follower follower
                && follower.hasFetched()
                && !member.peers.isFree(follower.leaderId(), nowMs);
    }

    /**
     * Handles the resignation of the leader. If this member is the first successor, it stands for election at once.
     * Otherwise, it stands a little later, in case the first one fails.
     */
    void end(Envelope request, RaftMessage.EndEpoch end, long nowMs) {
        if (member.role instanceof Role.Follower follower
                && follower.epoch() == end.epoch()
                && follower.leaderId() == end.leader()) {
            boolean isFirst = end.successors().indexOf(member.self.id()) == 0;
            long untilMs = isFirst ? nowMs : nowMs + member.random.nextInt(member.timeouts.electionMs());
            member.role = new Role.Follower(follower.epoch(), follower.leaderId(), false, untilMs);
        }
        member.result.answer(request, new RaftMessage.EndEpochAnswer(member.role.epoch(), member.knownLeader()));
    }

    void counted(int voter, boolean isGranted, long nowMs) {
        member.role = switch (member.role.kind()) {
            case PROSPECTIVE -> {
                Role.Prospective now = (Role.Prospective) member.role;
                Votes votes = now.votes().with(voter, isGranted);
                yield new Role.Prospective(now.epoch(), now.knownLeader(), votes, now.untilMs());
            }
            case CANDIDATE -> {
                Role.Candidate now = (Role.Candidate) member.role;
                Votes votes = now.votes().with(voter, isGranted);
                boolean isLostNow = seemsLost(votes) && !seemsLost(now.votes());
                long untilMs = isLostNow ? Math.min(now.untilMs(), afterLossMs(nowMs)) : now.untilMs();
                yield new Role.Candidate(now.epoch(), votes, untilMs);
            }
            case UNATTACHED, LEADER, FOLLOWER, RESIGNED -> member.role;
        };
    }

    /**
     * Tells if an election is lost, or depends on the leader that has gone silent. Its followers time out together, so
     * they often split the vote. They would then wait a whole election timeout for its answer.
     */
    private boolean seemsLost(Votes votes) {
        boolean isSilent = lostLeader.isPresent() && !votes.hasAnswered(lostLeader.getAsInt());
        return (isSilent ? votes.with(lostLeader.getAsInt(), false) : votes).isLost(member.voters());
    }

    /**
     * The time at which this member stands for election again after a loss. Another candidate may have won, and needs
     * some time to tell the voters.
     */
    private long afterLossMs(long nowMs) {
        return nowMs + member.timeouts.electionMs() / SPREAD_OF_SUCCESSORS + spreadMs();
    }

    private boolean hasLeaderEnded() {
        return member.role.epoch() == endedEpoch;
    }

    /**
     * Notes that a request to a voter has failed. A leader that has resigned does not wait for this voter any more. A
     * candidate counts the failure as a refused vote.
     *
     * <p>A member in a pre-vote asks the voter again. Only if the leader's process has ended does the member count the
     * failure as a refused vote: it may then lose the pre-vote, but soon repeats it.
     */
    void unreached(int voter, long nowMs) {
        if (member.role instanceof Role.Candidate || (member.role instanceof Role.Prospective && hasLeaderEnded())) {
            counted(voter, false, nowMs);
        } else {
            toldOfEnd(voter);
        }
    }

    void toldOfEnd(int voter) {
        if (member.role instanceof Role.Resigned now) {
            member.role =
                    new Role.Resigned(now.epoch(), now.successors(), now.told().with(voter), now.untilMs());
        }
    }
}

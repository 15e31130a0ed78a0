package io.ottla.controller.raft;

import io.ottla.controller.image.OffsetAndEpoch;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Keeps a voter that may have {@link Forgotten} votes and records from breaking the promises that it gave before. Lasts
 * until the voter has caught up. Owned by {@link RaftCore}.
 *
 * <pre>
 *   the voter   when                                               or else it could
 *   follows     at once, but without its id, so it does not count
 *   counts      all other voters have told their epochs            help a leader that it had voted out
 *   votes       all others have told their logs; then only in      vote twice in an epoch, or for a log that lacks
 *               later epochs, and for the best of these logs       records that it had confirmed
 * </pre>
 *
 * <p>Kafka's messages are enough for this. The answer to a pre-vote tells an epoch, and a request for a vote tells a
 * log. A voter asks for votes whenever it has no leader, and only then is this member's vote needed.
 *
 * <p>An empty log has only the voters of its format, which may be out of date. So the member also waits for the voters
 * that the candidate with the best log names. Kafka's candidates name none. A voter that lacks the record of its own
 * addition asks for no votes, so its search for the leader tells its log.
 *
 * <p>A new cluster begins in the same way, since its founders cannot tell that they are new.
 */
final class RollCall {
    /**
     * A leader that lasts for so many of its timeouts without this member has a majority among the others. So it was
     * not voted out, and elections from before the loss are over.
     */
    private static final int TIMEOUTS_OF_PROOF = 3;

    private final Member member;
    private final Forgotten forgotten;
    private final long startMs;
    private final long startTimeOfDayMs;

    /** The nodes that have answered a request, and so told their epochs. */
    private final Set<Integer> answered = new TreeSet<>();

    /** The latest request of each node that has asked for a vote, and so told its log. */
    private final Map<Integer, RaftMessage.Vote> candidates = new TreeMap<>();

    /** The latest fetch of each node that has looked for the leader here. */
    private final Map<Integer, RaftMessage.Fetch> fetches = new TreeMap<>();

    /** The latest news of each log. Older news would block all votes if that node loses its disk, too. */
    private final Map<Integer, OffsetAndEpoch> logEnds = new TreeMap<>();

    /** True if a node with records has fetched here, such as a broker that looks for the leader. */
    private boolean hasSeenRecords;

    /** True if an answer has told of a later epoch, or of another leader. */
    private boolean hasSeenElection;

    private int followedEpoch;
    private long followedSinceMs;
    private boolean isLeaderProven;
    private boolean isLastFetchCounted;

    /** The last epoch in which this member may have voted before. Empty while it waits for other voters. */
    private OptionalInt spentEpoch = OptionalInt.empty();

    /** With the log up to this offset, the member has all that it may have confirmed. */
    private OptionalLong targetOffset = OptionalLong.empty();

    /** The latest high watermark that a leader has told. */
    private OptionalLong leaderHighWatermark = OptionalLong.empty();

    RollCall(Member member, Forgotten forgotten, long timeOfDayMs, long nowMs) {
        this.member = member;
        this.forgotten = forgotten;
        this.startTimeOfDayMs = timeOfDayMs;
        this.startMs = nowMs;
    }

    /** Sends a pre-vote to each voter that has not answered yet. Returns the time of the next request. */
    long call(long nowMs) {
        long nextMs = Role.FOREVER;
        boolean isIdle = member.role instanceof Role.Unattached || member.role instanceof Role.Follower;
        if (isIdle && member.isVoter()) {
            RaftMessage.Vote preVote = member.requestForVote(true);
            for (int id : othersExcept(answered)) {
                nextMs = Math.min(nextMs, member.send(id, preVote, nowMs));
            }
        }
        return nextMs;
    }

    void note(RaftMessage.Request request) {
        if (request instanceof RaftMessage.Vote vote) {
            candidates.put(vote.candidate().id(), vote);
            logEnds.put(vote.candidate().id(), vote.logEnd());
        } else if (request instanceof RaftMessage.Fetch fetch) {
            hasSeenRecords |= fetch.logEnd().offset() > 0;
            fetches.put(fetch.replica().id(), fetch);
        }
    }

    /** Notes an answer, before the member takes over its epoch. */
    void note(int peer, RaftMessage.Answer answer) {
        answered.add(peer);
        int self = member.self.id();
        hasSeenElection |=
                answer.epoch() > member.role.epoch() || answer.leaderId().orElse(self) != self;
    }

    // --- With a leader -----------------------------------------------------------------------------------------------

    /**
     * Tells if the fetch that is about to be sent may name this member, and so count towards the leader's majority. A
     * member without a vote gives no name either. The leader could otherwise make it a voter while it still abstains.
     */
    boolean countsNextFetch() {
        isLastFetchCounted = mayCount();
        return isLastFetchCounted;
    }

    private boolean mayCount() {
        return member.isVoter()
                && (spentEpoch.isPresent()
                        || isLeaderProven
                        || othersExcept(answered).isEmpty());
    }

    /** Notes records that continue this member's log. */
    void copied(Role.Follower follower, RaftMessage.Records records, long nowMs) {
        if (!follower.hasFetched() || followedEpoch != follower.epoch()) {
            followedEpoch = follower.epoch();
            followedSinceMs = nowMs;
        }
        isLeaderProven |= nowMs - followedSinceMs >= (long) TIMEOUTS_OF_PROOF * member.timeouts.leaderMs();
        if (records.highWatermark() > 0) {
            logEnds.put(follower.leaderId(), new OffsetAndEpoch(records.highWatermark(), records.epoch()));
            leaderHighWatermark = OptionalLong.of(records.highWatermark());
            // Before a counted fetch, the leader may still commit records by what the lost disk has confirmed.
            if (isLastFetchCounted) {
                targetOffset = leaderHighWatermark;
            }
        }
    }

    /** Tells if the member has caught up, and is a voter like any other. */
    boolean isOver(long durableOffset) {
        if (member.role instanceof Role.Leader leader) {
            return durableOffset >= leader.epochStartOffset();
        }
        if (!member.isVoter()) {
            return leaderHighWatermark.isPresent() && durableOffset >= leaderHighWatermark.getAsLong();
        }
        // The copied records may have named further voters.
        return mayCount() && targetOffset.isPresent() && durableOffset >= targetOffset.getAsLong();
    }

    // --- Without a leader --------------------------------------------------------------------------------------------

    /** Lets the member vote, if it has heard enough. Returns true if that is new. */
    boolean beginsToVote(long nowMs) {
        if (spentEpoch.isPresent() || !hasHeardEnough(nowMs - startMs)) {
            return false;
        }
        if (mayLackDecisions()) {
            int epoch = EpochLeap.after(
                    bestLogEnd().epoch(), member.role.epoch(), startTimeOfDayMs + nowMs - startMs, member.random);
            member.observe(epoch, OptionalInt.empty(), nowMs);
        }
        spentEpoch = OptionalInt.of(member.role.epoch());
        return true;
    }

    /** Tells if the member may vote in {@code epoch} for a candidate with this log. */
    boolean allowsVote(int epoch, OffsetAndEpoch logEnd) {
        return spentEpoch.isPresent() && epoch > spentEpoch.getAsInt() && logEnd.compareTo(bestLogEnd()) >= 0;
    }

    Optional<Abstention> abstention() {
        return spentEpoch.isPresent() ? Optional.empty() : Optional.of(new Abstention(absent(), seemsNew()));
    }

    /** The voters that have not told their logs. */
    private List<Integer> absent() {
        return possibleVoters()
                .filter(id -> id != member.self.id() && toldLogEnd(id).isEmpty())
                .toList();
    }

    private Optional<OffsetAndEpoch> toldLogEnd(int id) {
        if (candidates.containsKey(id)) {
            return Optional.of(logEnds.get(id));
        }
        // A fetch neither raises this member's epoch nor names voters. So it counts only if it has no news of either.
        return Optional.ofNullable(fetches.get(id))
                .filter(fetch -> fetch.epoch() <= member.role.epoch())
                .map(RaftMessage.Fetch::logEnd)
                .filter(end -> bestCandidate()
                        .filter(best -> best.voterIds().contains(id) && end.compareTo(best.logEnd()) < 0)
                        .isPresent());
    }

    private Optional<RaftMessage.Vote> bestCandidate() {
        return candidates.values().stream().max(Comparator.comparing(RaftMessage.Vote::logEnd));
    }

    /** The voters of this member's log, and those of the best candidate if its log is better. */
    private Stream<Integer> possibleVoters() {
        Stream<Integer> named = bestCandidate().filter(best -> best.logEnd().compareTo(member.log.end()) > 0).stream()
                .flatMap(best -> best.voterIds().stream());
        return Stream.concat(member.voters().ids().stream(), named).distinct().sorted();
    }

    private boolean hasHeardEnough(long waitedMs) {
        VoterSet voters = member.voters();
        List<Integer> absent = absent();
        if (voters.size() - othersExcept(candidates.keySet()).size() < voters.majority()) {
            return false;
        }
        if (forgotten.isLossAccepted()) {
            // By then, each voter that runs without a leader has asked for votes.
            return waitedMs >= member.timeouts.fetchMs() + 2L * member.timeouts.electionMs();
        }
        if (voters.isOnlyVoter(member.self)) {
            // The cluster may have begun with this voter, and grown since. The bootstrap servers then tell its epoch.
            return seemsNew() && !hasSeenElection && waitedMs >= member.timeouts.electionMs();
        }
        if (absent.isEmpty()) {
            return forgotten.reachedOffset() == 0 || bestLogEnd().offset() > 0;
        }
        return seemsNew() && absent.stream().noneMatch(answered::contains) && waitedMs >= member.timeouts.foundingMs();
    }

    /** Tells if nothing shows that the cluster has had a leader. */
    private boolean seemsNew() {
        return forgotten.reachedOffset() == 0 && !hasSeenRecords && bestLogEnd().offset() == 0;
    }

    /** Tells if records may have been committed that none of the known logs has. */
    private boolean mayLackDecisions() {
        if (seemsNew()) {
            return !absent().isEmpty();
        }
        long withoutRecords = possibleVoters()
                .filter(id -> toldLogEnd(id).filter(end -> end.offset() > 0).isEmpty())
                .count();
        return withoutRecords >= member.voters().majority() || bestLogEnd().offset() < forgotten.reachedOffset();
    }

    private OffsetAndEpoch bestLogEnd() {
        return logEnds.values().stream()
                .reduce(member.log.end(), (one, other) -> one.compareTo(other) < 0 ? other : one);
    }

    private List<Integer> othersExcept(Set<Integer> heard) {
        return member.voters().ids().stream()
                .filter(id -> id != member.self.id() && !heard.contains(id))
                .toList();
    }
}

package io.ottla.controller.raft;

import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.storage.Invariant;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Copies the metadata log from the leader to the other members, and commits records. A record is committed when a
 * majority has it on disk. Records of earlier epochs also wait for the first record of the leader's own epoch. Owned by
 * {@link RaftCore}.
 *
 * <pre>
 *   follower                                   leader
 *   Fetch: the end of its log, all on disk ──► logs differ: answers Diverging, and the follower cuts its log shorter
 *                                              logs agree: counts a voter's records towards the majority
 *   append, sync, fetch again ◄── Records ──── answers when it has news, or after half a second
 * </pre>
 */
final class Replication {
    private final Member member;
    private long durableOffset;

    private Optional<Download> download = Optional.empty();

    Replication(Member member) {
        this.member = member;
        this.durableOffset = member.log.endOffset();
    }

    /**
     * A snapshot that is being fetched. A new epoch ends the download. The new leader may still have all records in its
     * log, and then the follower needs no snapshot.
     *
     * @param position the number of bytes fetched so far
     */
    private record Download(int epoch, OffsetAndEpoch snapshot, long position) {}

    // --- Follower ----------------------------------------------------------------------------------------------------

    /**
     * Asks the leader for records, or for the next piece of a snapshot. A request for records tells the leader that all
     * earlier records are on this node's disk. So this method sends nothing until they are. Returns the time at which
     * the next request may be due.
     */
    long fetch(int leaderId, long nowMs) {
        if (durableOffset < member.log.endOffset()) {
            return Role.FOREVER;
        }
        if (!member.peers.isFree(leaderId, nowMs)) {
            return member.peers.freeAtMs(leaderId);
        }
        int epoch = member.role.epoch();
        if (download.isPresent() && download.get().epoch() == epoch) {
            Download begun = download.get();
            return member.send(
                    leaderId,
                    new RaftMessage.FetchSnapshot(
                            epoch, fetcher(), begun.snapshot(), begun.position(), FetchLimits.DEFAULTS.maxBytes()),
                    nowMs);
        }
        return member.send(leaderId, request(FetchLimits.within(member.timeouts)), nowMs);
    }

    /** Asks any node for the present leader. The addresses in the log may be out of date, and a new log has none. */
    long lookForLeader(long nowMs) {
        return durableOffset < member.log.endOffset()
                ? Role.FOREVER
                : member.send(Envelope.ANY_NODE, request(FetchLimits.NO_WAIT), nowMs);
    }

    private RaftMessage.Fetch request(FetchLimits limits) {
        // The first fetch tells no high watermark. A leader that lacks committed records then says where the logs
        // differ. Its Contradiction would look like any other error.
        boolean isFirst = !(member.role instanceof Role.Follower follower && follower.hasFetched());
        // Neither does a voter in its roll call, so that no change of the voters relies on it.
        ReplicaKey fetcher = fetcher();
        boolean mayAbstain = member.rollCall.isPresent() && !fetcher.equals(ReplicaKey.NOBODY);
        long highWatermark = isFirst || mayAbstain ? 0 : member.highWatermark.orElse(0);
        return new RaftMessage.Fetch(member.role.epoch(), fetcher, member.log.end(), highWatermark, limits);
    }

    private ReplicaKey fetcher() {
        return member.rollCall.map(RollCall::countsNextFetch).orElse(true) ? member.self : ReplicaKey.NOBODY;
    }

    /** The end of the records that are on this member's disk. */
    long durableOffset() {
        return durableOffset;
    }

    void append(int peer, RaftMessage.Records records, long nowMs) {
        if (!isFollowing(peer) || records.fromOffset() != member.log.endOffset()) {
            return;
        }
        member.rollCall.ifPresent(call -> call.copied((Role.Follower) member.role, records, nowMs));
        for (LogBatch batch : records.batches()) {
            if (batch.baseOffset() != member.log.endOffset()) {
                throw new IllegalStateException("the leader's batch at offset " + batch.baseOffset()
                        + " does not continue the metadata log, which ends at " + member.log.endOffset());
            }
            member.log = member.log.with(batch.epoch(), batch.endOffset());
            if (batch.voters().isPresent()) {
                member.voterHistory = member.voterHistory.with(
                        batch.baseOffset(), batch.voters().get());
            }
            member.result.append.add(batch);
        }
        hasFetched(peer, nowMs);
        if (records.highWatermark() > 0) {
            raiseHighWatermark(Math.min(records.highWatermark(), member.log.endOffset()));
        }
    }

    /** Begins to fetch a snapshot. */
    void begin(int peer, OffsetAndEpoch leaderSnapshot, long nowMs) {
        if (isFollowing(peer)) {
            checkCommitted(peer, leaderSnapshot.offset());
            download = Optional.of(new Download(member.role.epoch(), leaderSnapshot, 0));
            hasFetched(peer, nowMs);
        }
    }

    void add(int peer, RaftMessage.SnapshotPiece piece, long nowMs) {
        Download expected = new Download(piece.epoch(), piece.snapshot(), piece.position());
        if (!isFollowing(peer) || !download.equals(Optional.of(expected))) {
            return;
        }
        long position = piece.position() + piece.bytes().remaining();
        download = Optional.of(new Download(piece.epoch(), piece.snapshot(), position));
        member.result.snapshotPiece = Optional.of(piece);
        hasFetched(peer, nowMs);
        if (position >= piece.size()) {
            download = Optional.empty();
            // The log stays until the caller has checked the snapshot. If that is damaged, the follower fetches anew.
            member.pause(peer, nowMs);
        }
    }

    /** Replaces the log by a snapshot that has arrived intact. */
    void installed(OffsetAndEpoch snapshot, VoterHistory voters) {
        member.log = LogView.after(snapshot);
        member.voterHistory = voters;
        member.peers.clear();
        durableOffset = member.log.endOffset();
        raiseHighWatermark(durableOffset);
    }

    /** Ends the download, since the leader no longer has the snapshot. */
    void forgetSnapshot() {
        download = Optional.empty();
    }

    /** Cuts off the records that the leader does not have. Fails if a committed record is among them. */
    void truncate(int peer, OffsetAndEpoch leaderEnd, long nowMs) {
        if (!isFollowing(peer)) {
            return;
        }
        OffsetAndEpoch ownEnd = member.log.endOf(leaderEnd.epoch());
        long end =
                ownEnd.epoch() == leaderEnd.epoch() ? Math.min(ownEnd.offset(), leaderEnd.offset()) : ownEnd.offset();
        checkCommitted(peer, end);
        member.log = member.log.truncatedTo(end);
        member.voterHistory = member.voterHistory.truncatedTo(end);
        durableOffset = Math.min(durableOffset, end);
        member.result.truncateTo = OptionalLong.of(end);
        hasFetched(peer, nowMs);
    }

    /**
     * Fails if records from {@code end} on are committed, although the leader lacks them. That happens only when disks
     * have lost records.
     */
    private void checkCommitted(int leaderId, long end) {
        if (end < member.committedOffset()) {
            throw new OtherHistoryException("the metadata log of leader " + leaderId
                    + " lacks the committed records from offset " + end + " on");
        }
    }

    private boolean isFollowing(int peer) {
        return member.role instanceof Role.Follower follower && follower.leaderId() == peer;
    }

    private void hasFetched(int leaderId, long nowMs) {
        member.role = new Role.Follower(member.role.epoch(), leaderId, true, nowMs + member.timeouts.fetchMs());
    }

    // --- Leader ------------------------------------------------------------------------------------------------------

    /** Notes records that the leader has written. Followers may read them before they are synced. */
    void appended(long endOffset) {
        if (member.role instanceof Role.Leader leader && endOffset > member.log.endOffset()) {
            member.log = member.log.with(leader.epoch(), endOffset);
        }
    }

    /**
     * Accepts new voters, one change at a time. First, the leader must commit a record of its own epoch. Until then, it
     * cannot tell whether an earlier leader has committed a change.
     */
    void change(VoterSet voters, long nowMs) {
        long committed = member.highWatermark.orElse(0);
        if (member.role instanceof Role.Leader leader
                && committed > leader.epochStartOffset()
                && member.voterHistory.isSettled(committed)
                && member.voters().isOneChangeFrom(voters)
                && (voters.size() >= member.voters().size() || couldGoOn(voters, nowMs))) {
            VoterSet before = member.voters();
            // The record is part of the log from now on, even if the leader resigns in this same step.
            long offset = member.log.endOffset();
            member.voterHistory = member.voterHistory.with(offset, voters);
            member.log = member.log.with(leader.epoch(), offset + 1);
            member.result.voters = Optional.of(voters);
            // A new voter has not fetched yet. Its time starts now, so that the leader does not count it as lost. The
            // same holds for a former voter that returns, because the time of its last fetch is out of date.
            Contacts contacts = leader.contacts();
            for (int id : voters.ids()) {
                boolean isKnown =
                        before.ids().contains(id) && contacts.fetchedAtMs().containsKey(id);
                contacts = isKnown ? contacts : contacts.with(id, nowMs);
            }
            member.role = new Role.Leader(leader.epoch(), leader.epochStartOffset(), leader.progress(), contacts);
        }
    }

    /**
     * Tells if this member leads, and a majority of {@code remaining} is running and knows the present voters. A voter
     * that still catches up would wait for the voters of its own, older log, and a removed one never answers it.
     */
    boolean couldGoOn(VoterSet remaining, long nowMs) {
        if (!(member.role instanceof Role.Leader leader)) {
            return false;
        }
        long votersOffset = member.voterHistory.sets().lastKey();
        long able = remaining.all().stream()
                .filter(voter -> !member.followers.mayAbstain(voter.key()))
                .map(voter -> voter.key().id())
                .filter(id -> leader.progress().endOffsets().getOrDefault(id, 0L) > Math.max(0, votersOffset))
                .filter(id ->
                        id == member.self.id() || nowMs - leader.contacts().lastOf(id) <= member.timeouts.fetchMs())
                .count();
        return able >= remaining.majority();
    }

    void durable(long endOffset) {
        appended(endOffset);
        durableOffset = Math.max(durableOffset, Math.min(endOffset, member.log.endOffset()));
        if (member.role instanceof Role.Leader leader) {
            reached(leader, member.self.id(), durableOffset, leader.contacts());
        }
    }

    void fetched(Envelope request, RaftMessage.Fetch fetch, long nowMs) {
        if (!(member.role instanceof Role.Leader leader) || fetch.epoch() != leader.epoch()) {
            member.result.answer(request, new RaftMessage.FetchRefused(member.role.epoch(), member.knownLeader()));
            return;
        }
        boolean isVoter = isOtherVoter(fetch.replica());
        int id = fetch.replica().id();
        Contacts contacts = isVoter ? leader.contacts().with(id, nowMs) : leader.contacts();
        Optional<RaftMessage.Answer> elsewhere = elsewhere(leader, fetch);
        if (elsewhere.isPresent()) {
            member.role = new Role.Leader(leader.epoch(), leader.epochStartOffset(), leader.progress(), contacts);
            member.result.answer(request, elsewhere.get());
            return;
        }
        long endOffset = fetch.logEnd().offset();
        member.followers.fetched(fetch, member.log.endOffset(), nowMs);
        if (isVoter) {
            reached(leader, id, endOffset, contacts);
        }
        long waitMs = Math.min(fetch.limits().maxWaitMs(), RaftTimeouts.FETCH_WAIT_MAX_MS);
        member.parked.park(new ParkedFetches.Parked(request, fetch, nowMs + waitMs));
    }

    /** Tells if the replica is another voter. A node that has the leader's id by mistake does not count. */
    private boolean isOtherVoter(ReplicaKey replica) {
        return replica.id() != member.self.id() && member.voters().isVoter(replica);
    }

    /** The answer to a follower that must cut off its log or fetch a snapshot; empty if its log can just grow. */
    private Optional<RaftMessage.Answer> elsewhere(Role.Leader leader, RaftMessage.Fetch fetch) {
        OffsetAndEpoch followerEnd = fetch.logEnd();
        OffsetAndEpoch commonEnd = member.log.endOf(followerEnd.epoch());
        RaftMessage.Answer answer;
        long offset;
        if (member.log.needsSnapshot(followerEnd)) {
            offset = member.log.snapshot().offset();
            answer = new RaftMessage.SnapshotFirst(leader.epoch(), member.knownLeader(), member.log.snapshot());
        } else if (commonEnd.epoch() != followerEnd.epoch() || commonEnd.offset() < followerEnd.offset()) {
            offset = commonEnd.offset();
            answer = new RaftMessage.Diverging(leader.epoch(), member.knownLeader(), commonEnd);
        } else {
            return Optional.empty();
        }
        boolean isBelowCommitted = fetch.highWatermark() != RaftMessage.Fetch.UNTOLD && offset < fetch.highWatermark();
        return Optional.of(
                isBelowCommitted ? new RaftMessage.Contradiction(leader.epoch(), member.knownLeader()) : answer);
    }

    /** Answers with an empty piece, to which the caller of {@link RaftCore} adds the bytes. */
    void fetchedSnapshot(Envelope request, RaftMessage.FetchSnapshot fetch, long nowMs) {
        int epoch = member.role.epoch();
        if (!(member.role instanceof Role.Leader leader) || fetch.epoch() != epoch) {
            member.result.answer(request, new RaftMessage.FetchRefused(epoch, member.knownLeader()));
            return;
        }
        if (isOtherVoter(fetch.replica())) {
            Contacts contacts = leader.contacts().with(fetch.replica().id(), nowMs);
            member.role = new Role.Leader(epoch, leader.epochStartOffset(), leader.progress(), contacts);
        }
        RaftMessage.Answer piece = new RaftMessage.SnapshotPiece(
                epoch, member.knownLeader(), fetch.snapshot(), 0, fetch.position(), ByteBuffer.allocate(0));
        member.result.answer(request, piece);
    }

    void answerFetches(long nowMs) {
        int epoch = member.role.epoch();
        long committed = toldHighWatermark();
        member.parked.takeDue(member.log.endOffset(), committed, nowMs, parked -> {
            RaftMessage.Fetch fetch = parked.fetch();
            RaftMessage.Answer records = new RaftMessage.Records(
                    epoch,
                    member.knownLeader(),
                    fetch.logEnd().offset(),
                    committed,
                    fetch.limits().maxBytes(),
                    List.of());
            member.result.answer(parked.request(), records);
        });
    }

    private long toldHighWatermark() {
        long known = member.highWatermark.orElse(0);
        return member.role instanceof Role.Leader leader && known > leader.epochStartOffset()
                ? known
                : RaftMessage.Records.UNKNOWN;
    }

    private void reached(Role.Leader leader, int id, long endOffset, Contacts contacts) {
        Progress progress = leader.progress().with(id, endOffset);
        member.role = new Role.Leader(leader.epoch(), leader.epochStartOffset(), progress, contacts);
        OptionalLong majority = progress.majority(member.voters());
        // A majority must also have a record of this epoch. Otherwise, another voter could win an election, and remove
        // the records of earlier epochs.
        if (majority.isPresent() && majority.getAsLong() > leader.epochStartOffset()) {
            raiseHighWatermark(majority.getAsLong());
        }
    }

    private void raiseHighWatermark(long offset) {
        long endOffset = member.log.endOffset();
        Invariant.check(offset <= endOffset, "the high watermark stays within the log", offset, endOffset);
        if (member.highWatermark.isEmpty() || member.highWatermark.getAsLong() < offset) {
            member.highWatermark = OptionalLong.of(offset);
        }
    }
}

package io.ottla.broker.data.replica;

import io.ottla.controller.image.AbsentLog;
import io.ottla.controller.image.DirectoryIds;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.storage.Invariant;
import io.ottla.storage.epoch.EpochEntry;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The followers of one partition as its leader sees them: how far they are, which of them are in sync, and so which
 * records are committed. Callers pass the time and the offsets of the leader's log. Owned by the partition.
 *
 * <p>The leader wants changes of the in-sync replicas, and the controller decides them, one at a time:
 *
 * <pre>
 *   SETTLED   ──a follower joins, or lags──► ASKED
 *   ASKED     ──outcome known──────────────► SETTLED
 *   ASKED     ──outcome unknown────────────► ASKED: asks again
 *   ASKED     ──the partition has changed──► UNCERTAIN
 *   UNCERTAIN ──newer metadata─────────────► SETTLED
 * </pre>
 *
 * <p>Until a change is settled, the controller may elect the replica that joins or leaves. So the high watermark waits
 * for this replica (KIP-497).
 *
 * <p>An {@link AbsentLog} comes and goes by the same changes. It binds the leader from the moment that it is asked
 * for, until its removal is settled.
 */
public final class Replication {
    /** The longest wait for a follower that is about to join the in-sync replicas. Its disk may just have filled. */
    private static final long JOINING_MAX_MS = 5_000;

    private final ReplicaBrokers brokers;
    private final long lagMaxMs;
    private final List<Follower> followers = new ArrayList<>();
    private int leaderId;
    private int leaderEpoch = -1;
    private int partitionEpoch = -1;
    private ReplicaList inSync = ReplicaList.EMPTY;
    private long epochStartOffset;
    private List<AbsentLog> absentLogs = List.of();

    /** True if the controller has ignored a note, as Kafka's does. The leader asks again after its next {@link #lag}. */
    private boolean isNoteIgnored;

    /** The in-sync and eligible replicas according to the metadata. */
    private ReplicaList electable = ReplicaList.EMPTY;
    /** The change that is ASKED or UNCERTAIN; null while the state is SETTLED. */
    private InSyncChange asked;
    /** True if {@link #asked} must be sent, for the first time or again. */
    private boolean sendDue;
    /** True if the controller may have seen {@link #asked} in an earlier attempt. */
    private boolean maybeSeen;

    /** @param lagMaxMs {@code replica.lag.time.max.ms}: a follower that has not caught up for longer is out of sync */
    public Replication(ReplicaBrokers brokers, long lagMaxMs) {
        this.brokers = brokers;
        this.lagMaxMs = lagMaxMs;
    }

    /**
     * Applies the partition's metadata, if it is newer than what the leader knows. In a new leader epoch, the
     * followers' progress is forgotten. Another broker may have led in between, and the followers may have truncated
     * their logs.
     *
     * <p>If a replica's data folder fails, the controller takes the replica out of those in sync. The high watermark
     * then stops waiting for this replica, although its broker is still alive.
     *
     * @param epochBegunAt the leader's log end offset when its epoch began
     */
    public void changed(PartitionRegistration to, long epochBegunAt, long nowMs) {
        if (to.partitionEpoch() >= partitionEpoch) {
            electable = to.isr().union(to.elr());
        }
        if (to.partitionEpoch() <= partitionEpoch) {
            return;
        }
        Invariant.check(to.leaderEpoch() >= leaderEpoch, "the leader epoch never falls", to.leaderEpoch(), leaderEpoch);
        Invariant.check(to.isr().contains(to.leader()), "a leader is in sync", to);
        boolean isNewEpoch = to.leaderEpoch() != leaderEpoch;
        if (isNewEpoch) {
            followers.clear();
            leaderId = to.leader();
            leaderEpoch = to.leaderEpoch();
            epochStartOffset = epochBegunAt;
        }
        partitionEpoch = to.partitionEpoch();
        followers.removeIf(follower -> !to.replicas().contains(follower.id()) || stepsAside(follower, to));
        for (Follower follower : followers) {
            if (inSync.contains(follower.id()) && !to.isr().contains(follower.id())) {
                follower.fallsBehind();
            }
        }
        inSync = to.isr();
        absentLogs = to.absentLogs();
        asked = null;
        for (int replica : to.replicas().toList()) {
            if (replica != leaderId && find(replica) == null) {
                followers.add(new Follower(replica, inSync.contains(replica), !isNewEpoch, nowMs));
            }
        }
        followers.forEach(follower -> follower.liesIn(to.directoryOf(follower.id())));
    }

    /** A replica that reports its log as lost may return with a shorter one, so its progress is forgotten. */
    private static boolean stepsAside(Follower follower, PartitionRegistration to) {
        return to.directoryOf(follower.id()).equals(DirectoryIds.LOST)
                && !follower.directory().equals(DirectoryIds.LOST);
    }

    private Follower find(int id) {
        for (Follower follower : followers) {
            if (follower.id() == id) {
                return follower;
            }
        }
        return null;
    }

    /**
     * The error for a follower's fetch, or {@link ErrorCode#NONE}. If the leader does not know the follower, the
     * leader's metadata may be out of date. So the follower gets an error after which it tries again. A fetch from
     * before the follower's last start is refused, because the follower may have lost records since.
     */
    public ErrorCode refusal(FollowerId id) {
        Follower follower = find(id.brokerId());
        if (follower == null) {
            return ErrorCode.UNKNOWN_LEADER_EPOCH;
        }
        boolean outdated = id.brokerEpoch() != ReplicaBrokers.NO_EPOCH
                && id.brokerEpoch() < Math.max(follower.brokerEpoch(), brokers.epochOf(id.brokerId()));
        return outdated ? ErrorCode.NOT_LEADER_OR_FOLLOWER : ErrorCode.NONE;
    }

    /**
     * Tells if the leader believes a fetch offset. Call it before each read for the follower. An offset that would commit
     * records which the leader has never offered to this follower is probably corrupted. It counts only if the next
     * fetch repeats it. The first fetch of a leader epoch may have any offset.
     */
    public boolean admitsFetch(FollowerId id, long offset, long highWatermark, long logEndOffset) {
        return find(id.brokerId()).admitsFetch(offset, highWatermark, logEndOffset);
    }

    /**
     * Notes a fetch that was not refused: the follower has all records below {@code offset}.
     *
     * @param logEndOffset the end of the leader's log
     */
    public void fetched(FollowerId id, long offset, long logEndOffset, long nowMs) {
        Invariant.check(offset <= logEndOffset, "a follower is never ahead of its leader", offset, logEndOffset);
        Follower follower = find(id.brokerId());
        follower.fetched(offset, id.brokerEpoch(), logEndOffset, nowMs);
        follower.countFetch(brokers.isOnline(follower.id(), follower.directory()));
        if (!inSync.contains(follower.id())) {
            follower.fetchedOutOfSync(nowMs);
        }
    }

    /**
     * The lowest end of the followers that are catching up; {@link Long#MAX_VALUE} if there is none. They rely on the
     * tombstones and markers from there on.
     *
     * @param holdMs a follower counts for this long after its last fetch out of sync
     */
    public long awaitedOffset(long holdMs, long nowMs) {
        return followers.stream()
                .filter(follower -> follower.hasFetchedOutOfSync(holdMs, nowMs))
                .mapToLong(Follower::logEndOffset)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** The lowest end of all followers, live or not; 0 until each has fetched in this epoch. */
    public long lackedOffset() {
        long lowest = Long.MAX_VALUE;
        for (Follower follower : followers) {
            lowest = Math.min(lowest, follower.logEndOffset());
        }
        return Math.max(0, lowest);
    }

    /** The offset below which each replica that could be elected has all records; negative while that is unknown. */
    public long copiedOffset(long logEndOffset) {
        long lowest = logEndOffset;
        for (Follower follower : followers) {
            lowest = counts(follower.id()) ? Math.min(lowest, follower.logEndOffset()) : lowest;
        }
        return lowest;
    }

    /**
     * Notes where a follower's log starts. Returns true if the start has changed. Then a DeleteRecords request that
     * waits for the followers may be complete.
     */
    public boolean noteLogStart(FollowerId id, long logStartOffset) {
        Follower follower = find(id.brokerId());
        boolean changes = follower.logStartOffset() != logStartOffset;
        follower.startsAt(logStartOffset);
        return changes;
    }

    /**
     * Notes the lag of each follower, in records. {@code lags} keeps each broker's highest lag of all partitions.
     *
     * @param logStartOffset the start of the leader's log. A follower that has not fetched yet lacks all records
     * @param logEndOffset the end of the leader's log
     */
    public void addLags(long logStartOffset, long logEndOffset, Map<Integer, Long> lags) {
        for (Follower follower : followers) {
            long lag = Math.max(0, logEndOffset - Math.max(logStartOffset, follower.logEndOffset()));
            lags.merge(follower.id(), lag, Math::max);
        }
    }

    /**
     * The offset below which no live replica has records.
     *
     * @param logStartOffset the start of the leader's log
     */
    public long lowWatermark(long logStartOffset) {
        long lowest = logStartOffset;
        for (Follower follower : followers) {
            if (isLive(follower)) {
                lowest = Math.min(lowest, follower.logStartOffset());
            }
        }
        return lowest;
    }

    /** The offset below which no follower has records, live or not. Negative until each has fetched in this epoch. */
    public long firstOffsetOfFollowers() {
        return followers.stream().mapToLong(Follower::logStartOffset).min().orElse(-1);
    }

    /** The in-sync followers that can serve a consumer at {@code offset}. Those with the most records come first. */
    public List<Integer> followersWith(long offset) {
        return followers.stream()
                .filter(follower -> inSync.contains(follower.id())
                        && follower.logStartOffset() <= offset
                        && follower.logEndOffset() >= offset)
                .sorted(Follower::compareProgress)
                .map(Follower::id)
                .toList();
    }

    /**
     * The next high watermark after {@code current}. It never falls. It does not rise while too few replicas are in
     * sync.
     *
     * @param logEndOffset the end of the leader's log. Records that wait for the leader's fsync do not count
     */
    public long highWatermark(long current, long logEndOffset, int minInSync, long nowMs) {
        if (!isInSyncEnough(minInSync)) {
            return current;
        }
        long reached = logEndOffset;
        for (Follower follower : followers) {
            if (follower.logEndOffset() < reached && isAwaited(follower, logEndOffset, minInSync, nowMs)) {
                reached = follower.logEndOffset();
            }
        }
        return Math.max(current, reached);
    }

    /**
     * True if the high watermark waits for the follower, because the follower is in sync or has nearly caught up. A
     * follower joins the in-sync replicas only when it has all committed records. If the high watermark ran ahead of
     * the follower, the follower might never join.
     */
    private boolean isAwaited(Follower follower, long logEndOffset, int minInSync, long nowMs) {
        return counts(follower.id())
                || (follower.isCaughtUp(logEndOffset, nowMs, Math.min(lagMaxMs, JOINING_MAX_MS))
                        && mayBeInSync(follower, minInSync));
    }

    private boolean counts(int replicaId) {
        return inSync.contains(replicaId) || (asked != null && asked.has(replicaId));
    }

    /**
     * True if the follower may join the in-sync replicas once it has caught up. If its data folder has failed, one more
     * fetch may arrive late, and does not count. A follower that goes on fetching may join: its log is in another
     * folder than the metadata says.
     *
     * <p>A follower that loses large packets keeps up only until the next large batch. So it joins only if it is needed.
     */
    private boolean mayBeInSync(Follower follower, int minInSync) {
        return isLive(follower)
                && noteOf(follower.id()).isEmpty()
                && (inSync.size() < Math.max(2, minInSync) || !brokers.losesLargePackets(follower.id()))
                && (follower.brokerEpoch() == ReplicaBrokers.NO_EPOCH
                        || follower.brokerEpoch() == brokers.epochOf(follower.id()));
    }

    private boolean isLive(Follower follower) {
        return brokers.isActive(follower.id())
                && (brokers.isOnline(follower.id(), follower.directory()) || follower.hasLogElsewhere());
    }

    /**
     * True if enough replicas are in sync for a write with acks=all: {@code min.insync.replicas}, or all if the
     * partition has fewer.
     */
    public boolean isInSyncEnough(int minInSync) {
        return inSync.size() >= Math.min(minInSync, followers.size() + 1);
    }

    /**
     * Decides after a fetch whether the follower joins the in-sync replicas. It must have all committed records. It
     * must also have all records from before the leader's epoch, because they may be committed. A follower that has
     * reached the end of its {@link AbsentLog} first loses that note.
     *
     * @return the change to send to the controller now. It may be an earlier change that must be sent again
     */
    public Optional<InSyncChange> joins(int replicaId, long highWatermark, int minInSync) {
        Follower follower = find(replicaId);
        boolean hasAll = follower.confirmReach(Math.max(highWatermark, epochStartOffset));
        if (asked == null && !inSync.contains(replicaId) && hasAll && mayBeInSync(follower, minInSync)) {
            ask(inSync.union(ReplicaList.of(replicaId)), absentLogs);
        } else if (asked == null && hasReachedNote(follower)) {
            ask(
                    inSync,
                    absentLogs.stream()
                            .filter(note -> note.replica() != replicaId)
                            .toList());
        }
        return takeDue();
    }

    private boolean hasReachedNote(Follower follower) {
        Optional<AbsentLog> note = noteOf(follower.id());
        return note.isPresent()
                && isLive(follower)
                && follower.hasReached(note.get().endOffset());
    }

    /** Decides which in-sync followers have been behind for too long. Returns the change to send, as {@link #joins}. */
    public Optional<InSyncChange> lag(long logEndOffset, long nowMs) {
        isNoteIgnored = false;
        if (asked == null) {
            ReplicaList left = inSync;
            for (Follower follower : followers) {
                if (!follower.isCaughtUp(logEndOffset, nowMs, lagMaxMs)) {
                    left = left.without(follower.id());
                }
            }
            if (left.size() < inSync.size()) {
                ask(left, absentLogs);
            }
        }
        return takeDue();
    }

    /**
     * Asks for a note about each follower that is out of sync, and offline or stalled. Replaces the notes that this log
     * does not cover, as when its leader was behind the last one. Returns the change to send, as {@link #joins}.
     */
    public Optional<InSyncChange> noteAbsent(long logEndOffset, List<EpochEntry> epochs, long nowMs) {
        if (asked == null && !isNoteIgnored && inSync.filter(brokers::isActive).equals(inSync)) {
            List<AbsentLog> notes = new ArrayList<>(absentLogs);
            notes.removeIf(note -> !note.isCoveredBy(logEndOffset, epochs));
            for (Follower follower : followers) {
                if (isAbsent(follower, nowMs)
                        && noteIn(notes, follower.id()).isEmpty()
                        && haveOthersFetched(follower.id())) {
                    notes.add(AbsentLog.atEnd(follower.id(), logEndOffset, epochs));
                }
            }
            if (!notes.equals(absentLogs)) {
                ask(inSync, notes);
            }
        }
        return takeDue();
    }

    /** A broker that shuts down counts only from its fence on, so that the flushes do not slow down its hand-over. */
    private boolean isAbsent(Follower follower, long nowMs) {
        boolean hasLeft = !isLive(follower) && !brokers.isHandingOver(follower.id());
        return !inSync.contains(follower.id()) && (hasLeft || follower.stalledMs(nowMs) > lagMaxMs);
    }

    /** True if no replica that may lead next has records that this leader lacks, apart from {@code absentId}. */
    private boolean haveOthersFetched(int absentId) {
        return followers.stream()
                .allMatch(other ->
                        other.id() == absentId || !electable.contains(other.id()) || other.logEndOffset() >= 0);
    }

    /** The highest end of the notes, counting those that the leader has asked for; 0 if there is none. */
    public long notedOffset() {
        List<AbsentLog> notes = asked == null ? absentLogs : asked.absentLogs();
        return notes.stream().mapToLong(AbsentLog::endOffset).max().orElse(0);
    }

    public boolean hasOutOfSync() {
        return inSync.size() <= followers.size();
    }

    /** True if each follower is in sync or has its note. */
    public boolean isEachAccountedFor() {
        return asked == null && inSync.size() + absentLogs.size() > followers.size();
    }

    /** The note that the controller may have about a follower. The follower must get no records beyond it. */
    public Optional<AbsentLog> noteOf(int replicaId) {
        Optional<AbsentLog> settled = noteIn(absentLogs, replicaId);
        return settled.isPresent() || asked == null ? settled : noteIn(asked.absentLogs(), replicaId);
    }

    private static Optional<AbsentLog> noteIn(List<AbsentLog> notes, int replicaId) {
        for (AbsentLog note : notes) {
            if (note.replica() == replicaId) {
                return Optional.of(note);
            }
        }
        return Optional.empty();
    }

    /** Notes that a follower has found no record before the end of its note. Its next fetch then removes the note. */
    public void holdBack(int replicaId) {
        find(replicaId).holdBack();
    }

    private void ask(ReplicaList wanted, List<AbsentLog> notes) {
        List<InSyncChange.Member> members = new ArrayList<>(wanted.size());
        for (int replica : wanted.toList()) {
            Follower follower = find(replica);
            members.add(new InSyncChange.Member(
                    replica, follower == null ? brokers.epochOf(replica) : follower.brokerEpoch()));
        }
        asked = new InSyncChange(leaderEpoch, partitionEpoch, List.copyOf(members), List.copyOf(notes));
        sendDue = true;
        maybeSeen = false;
    }

    private Optional<InSyncChange> takeDue() {
        boolean due = asked != null && sendDue;
        sendDue = false;
        return due ? Optional.of(asked) : Optional.empty();
    }

    /** Applies the outcome of {@code change}. Newer metadata may have settled it before. */
    public void answered(InSyncChange change, InSyncAnswer answer) {
        if (change != asked) {
            return;
        }
        switch (answer) {
            case InSyncAnswer.Applied applied -> {
                if (applied.leaderEpoch() == leaderEpoch && applied.partitionEpoch() >= partitionEpoch) {
                    isNoteIgnored = applied.partitionEpoch() == partitionEpoch;
                    absentLogs = change.absentLogs().stream()
                            .filter(note -> !isNoteIgnored || absentLogs.contains(note))
                            .toList();
                    partitionEpoch = applied.partitionEpoch();
                    inSync = applied.inSync();
                    asked = null;
                }
            }
            case InSyncAnswer.Unsent unsent -> {
                asked = maybeSeen ? asked : null;
                sendDue = maybeSeen;
            }
            case InSyncAnswer.Refused refused -> refused(refused.error());
        }
    }

    private void refused(ErrorCode error) {
        switch (error) {
            case INELIGIBLE_REPLICA, OPERATION_NOT_ATTEMPTED -> asked = null;
            case NEW_LEADER_ELECTED,
                    FENCED_LEADER_EPOCH,
                    INVALID_UPDATE_VERSION,
                    INVALID_REQUEST,
                    UNKNOWN_TOPIC_ID,
                    UNKNOWN_TOPIC_OR_PARTITION -> {
                // The partition has changed, maybe by this very request. Newer metadata tells how.
            }
            default -> {
                maybeSeen = true;
                sendDue = true;
            }
        }
    }

    /** The replicas that could be elected, as far as the leader knows: those in sync, and those that join or leave. */
    public ReplicaList counted() {
        ReplicaList counted = inSync;
        if (asked != null) {
            for (InSyncChange.Member member : asked.inSync()) {
                counted = counted.union(ReplicaList.of(member.brokerId()));
            }
        }
        return counted;
    }

    public ReplicaList inSync() {
        return inSync;
    }
}

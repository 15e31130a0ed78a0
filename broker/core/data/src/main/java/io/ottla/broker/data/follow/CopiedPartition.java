package io.ottla.broker.data.follow;

import io.ottla.broker.data.partition.DirtyCheckpoints;
import io.ottla.broker.data.partition.Leadership;
import io.ottla.broker.data.partition.Partition;
import io.ottla.storage.Backoff;
import io.ottla.storage.Invariant;
import io.ottla.storage.log.GapSource;
import java.util.Optional;
import java.util.OptionalLong;

/** A partition that is copied from its leader, with the leader's last answer about it. Owned by a shard. */
final class CopiedPartition {
    private static final Backoff BACKOFF = new Backoff(10, 655_360);

    /** A stale log may wait long for its turn, and each try fetches records in vain. A new leader is asked at once. */
    private static final long STALE_PAUSE_MS = 300_000;

    /** A leader lets commits wait this long for a follower that is about to join the in-sync replicas. */
    private static final long JOINING_MS = 5_000;

    private final Partition partition;
    private final GapPermit permit;

    private FollowState state = FollowState.STARTING;

    /** The position in the last request, or null if the leader was not asked yet. */
    private FetchPosition asked;

    /** The end of the log after the valid batches of the last answer are written. */
    private long expectedEnd;

    private long leaderHighWatermark;
    private long commitOffset;
    private long leaderLogStart;

    /** Two responses have told that the leader's log starts here or later. */
    private long confirmedLogStart;

    /** What the next response must repeat before the follower acts on it. */
    private Optional<Claim> claim = Optional.empty();

    /** True if the next request must name the position again, since the leader may have got a corrupted one. */
    private boolean repeatsPosition;

    private int copiedBytes;
    private int fetchBytesMax = Integer.MAX_VALUE;
    private int askedBytesMax;

    /** From the last answer with records; 0 before the first. */
    private float bytesPerOffset;
    /** The smallest lag since the last fetch of limited size, in offsets. */
    private long lowestLag = Long.MAX_VALUE;

    /** Until this steady time, the replica counts as about to join the in-sync replicas. */
    private long joiningUntilMs = Long.MIN_VALUE;
    /** The reason why the rest of the last answer could not be appended. */
    private Optional<Fault> fault = Optional.empty();

    private int failures;
    private boolean hasTriedToSkip;
    private boolean areGapsConfirmed;
    private boolean awaitsRebuild;

    CopiedPartition(Partition partition, GapPermit permit) {
        this.permit = permit;
        this.partition = partition;
    }

    Partition partition() {
        return partition;
    }

    FollowState state() {
        return state;
    }

    void enter(FollowState next) {
        Invariant.check(
                FollowState.isTransition(state, next), "a followed partition passes its states in order", state);
        state = next;
    }

    GapPermit permit() {
        return permit;
    }

    /** The position in the last request. */
    FetchPosition asked() {
        return asked;
    }

    /** The leader epoch in the last request. */
    int askedEpoch() {
        return asked.leaderEpoch();
    }

    /** Returns the log's position for the next request. */
    FetchPosition ask() {
        awaitsRebuild = false;
        repeatsPosition = false;
        askedBytesMax = fetchBytesMax;
        asked = FetchPosition.of(partition);
        return asked;
    }

    int fetchBytesMax() {
        return fetchBytesMax;
    }

    /** Limits the size of the next fetches, unless {@link GapGate} searches their records for open transactions. */
    void limitFetches(int bytes) {
        boolean needsAll = partition.settings().log().cleanup().compacts()
                && !partition.log().producers().inTransaction().isEmpty();
        fetchBytesMax = needsAll ? Integer.MAX_VALUE : bytes;
    }

    /** True if the next request would ask for something else than the last. */
    boolean hasNews() {
        return repeatsPosition || askedBytesMax != fetchBytesMax || !isWhereItAsked();
    }

    /** Forgets the last request, so that no answer fits until the next one. */
    void changeLane() {
        asked = null;
        fetchBytesMax = Integer.MAX_VALUE;
    }

    /** True if the replica is out of sync, and has not reached the leader's high watermark of late. */
    boolean catchesUp(long steadyMs) {
        return !partition.leadership().inSync() && steadyMs >= joiningUntilMs;
    }

    /** Estimates the size of the committed records that this log lacks. Empty until it has copied some. */
    OptionalLong lagBytes() {
        long offsets = leaderHighWatermark - partition.log().logEndOffset();
        return bytesPerOffset > 0 ? OptionalLong.of((long) ((double) bytesPerOffset * offsets)) : OptionalLong.empty();
    }

    /**
     * True if the answer to the last request still fits the log, which may have been cut off since. A new start does not
     * matter, and the leader would not repeat its high watermark.
     */
    boolean endsWhereItAsked() {
        return asked != null && FetchPosition.of(partition).endsLike(asked);
    }

    /** True if the {@link FetchPosition} has not changed since the last request. */
    boolean isWhereItAsked() {
        return FetchPosition.of(partition).equals(asked);
    }

    ResponseCheck.Follower facts(boolean maySkip) {
        boolean isInSync = partition.leadership().inSync();
        return new ResponseCheck.Follower(
                asked, partition.highWatermark(), leaderHighWatermark, claim, isInSync, maySkip);
    }

    Optional<Claim> claim() {
        return claim;
    }

    /** Remembers the claim of a response, and forgets the earlier claim if the response has settled it. */
    void noteClaimOf(Verdict verdict) {
        Optional<Claim> next = switch (verdict) {
            case Verdict.Confirm confirm -> Optional.of(confirm.claim());
            case Verdict.Append append -> append.claim();
            case Verdict.Refuse refuse -> Optional.empty();
            case Verdict.Repair repair -> Optional.empty();
        };
        // A leader that throttles this follower sends responses without records in between.
        boolean staysOpen = next.isEmpty()
                && claim.orElse(null) instanceof Claim.NextBatch
                && verdict instanceof Verdict.Append append
                && append.intactBytes() == 0;
        claim = staysOpen ? claim : next;
        repeatsPosition |= next.isPresent();
    }

    /** Notes a response whose intact batches will now be staged. {@link #settle} follows after their write. */
    void accepted(Verdict.Append verdict) {
        copiedBytes = verdict.records().remaining();
        leaderHighWatermark = verdict.offsets().leaderHighWatermark();
        commitOffset = verdict.offsets().commitOffset();
        leaderLogStart = verdict.offsets().logStartOffset();
        // A log that starts inside the first batch gets the whole batch, and must not show its deleted records.
        confirmLogStart(Math.min(leaderLogStart, partition.log().logStartOffset()));
    }

    void staged(LogCopier.Staged batches) {
        expectedEnd = batches.endOffset();
        fault = batches.fault();
    }

    long leaderLogStart() {
        return leaderLogStart;
    }

    boolean hasUnconfirmedStart() {
        return leaderLogStart > confirmedLogStart && !(state instanceof FollowState.Stopped);
    }

    void confirmLogStart(long offset) {
        confirmedLogStart = Math.max(confirmedLogStart, offset);
    }

    /** Drops a log start that a second response has contradicted, unless the leader has told another one since. */
    void forgetLogStart(long offset) {
        if (leaderLogStart == offset) {
            leaderLogStart = confirmedLogStart;
        }
    }

    /** Moves the log's start to the leader's confirmed start. A follower that is behind gets there as it commits. */
    void followLogStart() {
        long start = Math.min(Math.min(leaderLogStart, confirmedLogStart), partition.highWatermark());
        if (start > partition.log().logStartOffset()) {
            partition.log().advanceLogStartOffset(start);
        }
    }

    /**
     * Commits, after the batches of a response were written.
     *
     * @return the reason why some batches are not in the log; empty if all are in it
     */
    Optional<Fault> settle(DirtyCheckpoints checkpoints, long steadyMs) {
        if (!isBehind()) {
            joiningUntilMs = steadyMs + JOINING_MS;
        } else if (fault.isEmpty() && expectedEnd > asked.offset()) {
            bytesPerOffset = (float) copiedBytes / (expectedEnd - asked.offset());
        }
        long before = partition.highWatermark();
        partition.followedTo(commitOffset);
        if (before < leaderHighWatermark && partition.highWatermark() == leaderHighWatermark) {
            checkpoints.noteCommitted(partition, before);
        }
        followLogStart();
        boolean written = partition.log().logEndOffset() >= expectedEnd;
        return written ? fault : Optional.of(Fault.Plain.NOT_WRITTEN);
    }

    /** The size of the records in the last answer that was staged. */
    int copiedBytes() {
        return copiedBytes;
    }

    /** Returns the part of the last answer that has lowered the lag. The rest has only kept up with the producers. */
    long takeGainedBytes() {
        long lag = leaderHighWatermark - partition.log().logEndOffset();
        // The lag that has grown while the replica was parked is history too.
        long before = askedBytesMax < Integer.MAX_VALUE ? Long.MAX_VALUE : lowestLag;
        lowestLag = Math.min(before, lag);
        return Math.min(copiedBytes, (long) ((double) bytesPerOffset * (before - lowestLag)));
    }

    /** The high watermark in the leader's last answer. */
    long leaderHighWatermark() {
        return leaderHighWatermark;
    }

    /** Tells if the leader has committed records that this log lacks. */
    boolean isBehind() {
        return partition.log().logEndOffset() < leaderHighWatermark;
    }

    boolean hasTriedToSkip() {
        return hasTriedToSkip;
    }

    void triedToSkip() {
        hasTriedToSkip = true;
    }

    /** The source of an unfinished copy that began under an earlier leader, until this leader is known to have its records. */
    Optional<GapSource> doubtedSource() {
        Leadership now = partition.leadership();
        return areGapsConfirmed || now.inSync()
                ? Optional.empty()
                : partition.log().cuts().gaps().unfinishedSource().filter(source -> source.leaderEpoch() < now.epoch());
    }

    void confirmGaps() {
        areGapsConfirmed = true;
    }

    void awaitRebuild() {
        awaitsRebuild = true;
    }

    void succeeded() {
        failures = 0;
    }

    /** Notes a failure. Returns how many there were in a row. */
    int failed() {
        return ++failures;
    }

    /** The pause after the last failure. It doubles with each further failure in a row, up to {@code longestMs}. */
    long pauseMs(int longestMs) {
        return awaitsRebuild ? STALE_PAUSE_MS : Math.min(BACKOFF.pauseMs(failures), longestMs);
    }
}

package io.ottla.broker.data.replica;

import io.ottla.wire.io.Uuid;

/** The progress of one follower in copying the log, as its leader sees it. Owned by its {@link Replication}. */
final class Follower {
    private static final long UNKNOWN_OFFSET = -1;
    private static final long NEVER_MS = Long.MIN_VALUE / 2;

    private final int id;
    /** The offset of the follower's last fetch. The follower has all records below this offset. */
    private long logEndOffset = UNKNOWN_OFFSET;

    /** The leader's end when it last read for the follower, which cannot have got any later record. */
    private long offeredOffset = Long.MAX_VALUE;

    /** The offset of the last fetch, if that fetch was refused as beyond {@link #offeredOffset}. */
    private long doubtedOffset = UNKNOWN_OFFSET;

    private long logStartOffset = UNKNOWN_OFFSET;
    private long brokerEpoch = ReplicaBrokers.NO_EPOCH;
    /** The time at which the follower last had all records of the leader. */
    private long caughtUpMs;

    private long fetchedMs = NEVER_MS;

    /** The time at which the follower's end last changed, or was the leader's. */
    private long movedMs;

    /** True if compaction has left no record between the follower's end and that of its {@code AbsentLog}. */
    private boolean isHeldBack;
    /** The time of the follower's last fetch while it was out of sync. */
    private long catchingUpMs = NEVER_MS;
    /** The leader's end at the time of the follower's last fetch. */
    private long leaderEndAtFetch = Long.MAX_VALUE;

    /** The follower's data folder according to the cluster's metadata. */
    private Uuid directory;
    /**
     * The number of successive fetches while {@link #directory} was offline, counted up to 2. Set to 0 when the
     * follower is removed from the in-sync replicas.
     */
    private int fetchesWhileOffline;

    /** True if the follower may have had a longer log in this leader epoch. */
    private boolean mayHaveShrunk;

    private boolean wasReady;

    /**
     * @param inSync whether the follower is in sync now. If so, it counts as caught up at {@code nowMs}
     * @param mayHaveShrunk true if it was added, or has stepped aside, after the start of the leader's epoch
     */
    Follower(int id, boolean inSync, boolean mayHaveShrunk, long nowMs) {
        this.id = id;
        this.movedMs = nowMs;
        this.mayHaveShrunk = mayHaveShrunk;
        this.caughtUpMs = inSync ? nowMs : NEVER_MS;
    }

    int id() {
        return id;
    }

    long logEndOffset() {
        return logEndOffset;
    }

    /** The first offset of the follower's log, or -1 when it is not known. */
    long logStartOffset() {
        return logStartOffset;
    }

    void startsAt(long offset) {
        logStartOffset = offset;
    }

    /** The broker epoch in the follower's last fetch, or {@link ReplicaBrokers#NO_EPOCH}. */
    long brokerEpoch() {
        return brokerEpoch;
    }

    /** See {@link Replication#admitsFetch}. */
    boolean admitsFetch(long offset, long highWatermark, long leaderLogEndOffset) {
        boolean isPossible = offset <= Math.max(offeredOffset, highWatermark) || offset == doubtedOffset;
        doubtedOffset = isPossible ? UNKNOWN_OFFSET : offset;
        offeredOffset = isPossible ? leaderLogEndOffset : offeredOffset;
        return isPossible;
    }

    /**
     * Notes a fetch at {@code offset}. If the follower now has all records that the leader had at the follower's
     * previous fetch, it counts as caught up at the time of that fetch.
     */
    void fetched(long offset, long ofBrokerEpoch, long leaderLogEndOffset, long nowMs) {
        if (offset >= leaderLogEndOffset) {
            caughtUpMs = Math.max(caughtUpMs, nowMs);
        } else if (offset >= leaderEndAtFetch) {
            caughtUpMs = Math.max(caughtUpMs, fetchedMs);
        }
        if (offset != logEndOffset || offset >= leaderLogEndOffset) {
            movedMs = nowMs;
        }
        mayHaveShrunk |= offset < logEndOffset;
        logEndOffset = offset;
        brokerEpoch = ofBrokerEpoch;
        leaderEndAtFetch = leaderLogEndOffset;
        fetchedMs = nowMs;
    }

    /**
     * Notes whether the last fetch has reached {@code offset}, and returns true if the leader may rely on that. A log
     * that may have shrunk needs two such fetches in a row. One alone may have been on its way since before the cut.
     */
    boolean confirmReach(long offset) {
        boolean isReady = logEndOffset >= offset;
        boolean isConfirmed = isReady && (wasReady || !mayHaveShrunk);
        wasReady = isReady;
        return isConfirmed;
    }

    /** The time for which the follower has been silent, or has stored none of the records that it gets. */
    long stalledMs(long nowMs) {
        return nowMs - movedMs;
    }

    void holdBack() {
        isHeldBack = true;
    }

    /** True if the follower can get no further record below {@code offset}. Uses up {@link #holdBack}. */
    boolean hasReached(long offset) {
        boolean hasReached = isHeldBack || logEndOffset >= offset;
        isHeldBack = false;
        return hasReached;
    }

    void fetchedOutOfSync(long nowMs) {
        catchingUpMs = nowMs;
    }

    boolean hasFetchedOutOfSync(long withinMs, long nowMs) {
        return catchingUpMs != NEVER_MS && nowMs - catchingUpMs <= withinMs;
    }

    Uuid directory() {
        return directory;
    }

    void liesIn(Uuid newDirectory) {
        directory = newDirectory;
    }

    /** Called for each fetch. {@code isOnline} tells if {@link #directory} is online. */
    void countFetch(boolean isOnline) {
        fetchesWhileOffline = isOnline ? 0 : Math.min(2, fetchesWhileOffline + 1);
    }

    /**
     * True if the follower has fetched twice while {@link #directory} was offline. The first fetch may have been on its
     * way when the folder failed. The second shows that the follower has its log in another folder.
     */
    boolean hasLogElsewhere() {
        return fetchesWhileOffline == 2;
    }

    /**
     * Called when the follower is removed from the in-sync replicas. From then on, commits do not wait for it until it
     * has caught up again.
     */
    void fallsBehind() {
        caughtUpMs = NEVER_MS;
        fetchesWhileOffline = 0;
    }

    /**
     * Sorts the follower with the longest log first. Ties go to the follower that was caught up most recently, then to
     * the highest id.
     */
    static int compareProgress(Follower one, Follower other) {
        int byEnd = Long.compare(other.logEndOffset, one.logEndOffset);
        int byTime = byEnd == 0 ? Long.compare(other.caughtUpMs, one.caughtUpMs) : byEnd;
        return byTime == 0 ? Integer.compare(other.id, one.id) : byTime;
    }

    /** True if the follower has all records of the leader, or had them no longer than {@code lagMaxMs} ago. */
    boolean isCaughtUp(long leaderLogEndOffset, long nowMs, long lagMaxMs) {
        return logEndOffset >= leaderLogEndOffset || nowMs - caughtUpMs <= lagMaxMs;
    }
}

package io.ottla.broker.data.follow;

/**
 * The state of a partition that this broker copies from its leader, within one leader epoch.
 *
 * <p>Usually a partition alternates between {@link Fetching} and {@link Appending}. Only a partition in {@code Fetching}
 * is named in a request. All partitions of one leader share that request, so a partition with trouble sits out in
 * another state while the others go on.
 *
 * <pre>
 *   Starting      ──its log is ready─────────────────────────────────────► (next fetch)
 *   Starting      ──an earlier truncation, write or flush is under way───► AwaitingDisk
 *   Starting      ──it has copied past a gap under an earlier leader─────► CheckingGaps
 *
 *   Fetching      ──records, a new high watermark or a new log start─────► Appending
 *   Fetching      ──the logs diverge, says a first response──────────────► Fetching
 *   Fetching      ──the logs diverge, says a second response too─────────► Repairing
 *   Fetching      ──the offset is out of range───────────────────────────► Repairing
 *   Fetching      ──the leader starts at its uncommitted end─────────────► Repairing
 *   Fetching      ──a high watermark comes in an outdated response───────► BackingOff
 *   Fetching      ──another error, or values that no leader can send─────► BackingOff
 *
 *   Appending     ──the records are written, and flushed if required─────► (next fetch)
 *   Appending     ──it is still behind, and over a rate limit────────────► Throttled
 *   Appending     ──the write is slow────────────────────────────────────► AwaitingWrite
 *   Appending     ──the flush is slow, or has no room────────────────────► AwaitingDisk
 *   Appending     ──a batch is corrupt, has no room, or may not be taken─► BackingOff
 *
 *   Repairing, CheckingGaps ──done───────────────────────────────────────► (next fetch)
 *   Repairing, CheckingGaps ──failed─────────────────────────────────────► BackingOff
 *
 *   Throttled     ──the pause is over, and the limit allows more─────────► (next fetch)
 *   AwaitingWrite ──the pause is over────────────────────────────────────► Appending
 *   AwaitingDisk, BackingOff ──the pause is over─────────────────────────► Starting
 *   Parked        ──its turn has come────────────────────────────────────► Starting
 *
 *   any state     ──a new leader epoch, the replica is removed, or its
 *                   log fails or is taken over by a rebuild──────────────► Stopped
 *
 *   (next fetch) is Fetching, unless the partition must wait for its turn (Parked), or changes between the connection
 *   for replicas in sync and the connection for replicas that catch up (Starting).
 * </pre>
 *
 * <p>A new leader epoch stops the partition in whatever state. It then begins again in {@code Starting}, without the
 * pauses that it had. A response to a request of the old epoch is ignored. A lost connection changes no partition's
 * state: the request is sent again after 50 ms.
 *
 * <p>The network may flip a bit in any response. So the follower refuses impossible values, and never clamps them. It
 * deletes, truncates or skips records only when a second response confirms the first.
 *
 * <p>The transcripts in {@code src/test/resources/transcripts/follower} show each case with its requests and responses.
 */
sealed interface FollowState {
    FollowState STARTING = new Starting();
    FollowState CHECKING_GAPS = new CheckingGaps();
    FollowState FETCHING = new Fetching();
    FollowState APPENDING = new Appending();
    FollowState PARKED = new Parked();
    FollowState STOPPED = new Stopped();

    /** Looks whether the log is ready for a fetch. The follower truncates nothing here: the leader's response tells. */
    record Starting() implements FollowState {}

    /**
     * Asks a new leader whether it has the records that replaced those in a gap of this compacted log. If the leader has
     * lost them, the log is marked for a rebuild.
     */
    record CheckingGaps() implements FollowState {}

    /**
     * The requests name the log's end offset. This tells the leader that the follower has all records before that
     * offset, so the leader may commit them.
     */
    record Fetching() implements FollowState {}

    /**
     * The intact batches of a response are written. A batch after a gap, or with an unexpected leader epoch, waits for a
     * second response. Then the follower raises its high watermark to the leader's, as far as its log reaches. A high
     * watermark beyond the follower's end needs a second response too. If the leader's log start has risen, the
     * follower asks the leader to confirm it, and goes on fetching. Neither offset is lowered here.
     */
    record Appending() implements FollowState {}

    /**
     * The log is truncated, or emptied to continue at a later offset. Truncated records that may have been committed are
     * first saved in a file, for {@code ottla salvage}.
     */
    record Repairing(Verdict.Repair repair) implements FollowState {}

    /**
     * Waits for its turn. Of the replicas that are far behind one leader, only four fetch at a time. A replica also waits
     * here while a request on the other connection still names it.
     */
    record Parked() implements FollowState {}

    /** This leader epoch is over for the partition. No state follows. */
    record Stopped() implements FollowState {}

    /** A state that a timer ends. */
    sealed interface Paused extends FollowState {
        long pauseMs();
    }

    /**
     * The log's end must not be told to the leader yet: a truncation or a write is under way, or the topic's {@code
     * flush.messages} demands a flush first.
     */
    record AwaitingDisk(long pauseMs) implements Paused {}

    /** A slow disk has not taken the records of the last response yet. */
    record AwaitingWrite(long pauseMs) implements Paused {}

    /**
     * Has copied more than {@code follower.replication.throttled.rate} allows, or more than its share of the disk. A
     * replica that has reached the leader's high watermark is never throttled.
     */
    record Throttled(long pauseMs) implements Paused {}

    /**
     * Tries again after a fault, and never gives up. The pause begins at 10 ms, and doubles with each fault in a row up
     * to {@code replica.fetch.backoff.ms}. The tenth fault in a row is logged. A log that waits for its rebuild pauses
     * for five minutes.
     */
    record BackingOff(Fault fault, long pauseMs) implements Paused {}

    /** True if the list of transitions leads from {@code before} to {@code next}. */
    static boolean isTransition(FollowState before, FollowState next) {
        return switch (next) {
            case Starting state ->
                leadsToNextFetch(before)
                        || before instanceof AwaitingDisk
                        || before instanceof BackingOff
                        || before instanceof Parked;
            case CheckingGaps state -> before instanceof Starting;
            case Fetching state -> leadsToNextFetch(before);
            case Parked state -> leadsToNextFetch(before);
            case Appending state -> before instanceof Fetching || before instanceof AwaitingWrite;
            case Repairing state -> before instanceof Fetching;
            case AwaitingDisk state -> before instanceof Starting || before instanceof Appending;
            case AwaitingWrite state -> before instanceof Appending;
            case Throttled state -> before instanceof Appending || before instanceof Throttled;
            case BackingOff state ->
                before instanceof Fetching
                        || before instanceof Appending
                        || before instanceof Repairing
                        || before instanceof CheckingGaps;
            case Stopped state -> !(before instanceof Stopped);
        };
    }

    private static boolean leadsToNextFetch(FollowState state) {
        return state instanceof Starting
                || state instanceof Appending
                || state instanceof Repairing
                || state instanceof CheckingGaps
                || state instanceof Throttled;
    }
}

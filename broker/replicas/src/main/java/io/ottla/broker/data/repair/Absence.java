package io.ottla.broker.data.repair;

import io.ottla.storage.Backoff;

/**
 * Decides when one replica steps aside, is repaired, and returns. Pure: the caller passes the facts and the time, and
 * does the work of each {@link Stage} that is entered.
 *
 * <pre>
 *   SERVING   ──blocks reads or writes, or may be repaired──► HOLDING
 *   HOLDING   ──its last fetch is answered──────────────────► LEAVING
 *   HOLDING   ──the reason is gone, or no answer────────────► SERVING
 *   LEAVING   ──in LOST, and may be repaired────────────────► CHECKING
 *   LEAVING   ──in LOST, full, and can be spared────────────► WAITING
 *   LEAVING   ──in LOST otherwise───────────────────────────► RETURNING
 *   LEAVING   ──no word from the controller, or needed now──► OVERDUE
 *   OVERDUE   ──in LOST, or the report is long outdated─────► RETURNING
 *   WAITING   ──room, needed, or the stay is over───────────► RETURNING
 *   CHECKING  ──leaders have delivered all records──────────► MARKING
 *   MARKING   ──the mark is on disk─────────────────────────► CUTTING
 *   CHECKING, MARKING ──needed, or no progress──────────────► RETURNING
 *   CUTTING   ──cut, or refused─────────────────────────────► RETURNING
 *   RETURNING ──in its folder───────────────────────────────► SERVING
 * </pre>
 *
 * <p>Several replicas may want to leave at once, each counting on the others. The controller takes only the first
 * report of a partition epoch, and the other replicas decide again. Kafka's controller takes them all.
 * So only metadata that has the replica in
 * {@code LOST} can allow it to stay. Each report waits until the metadata shows the one before. Otherwise, a broker
 * whose metadata lags could take an earlier absence for this one, and cut a log that is in sync.
 */
final class Absence {
    enum Stage {
        /** Leads or follows as any replica. */
        SERVING,
        /** Stops fetching. A fetch after the report could bring the replica back in sync. */
        HOLDING,
        /** Reports the replica in {@code LOST}. */
        LEAVING,
        /** Fetches again, since producers wait for a replica that is still in sync. */
        OVERDUE,
        /** Waits for room. */
        WAITING,
        /** Reads from the leader all that the cut would remove. */
        CHECKING,
        /** Stores that the log is short. */
        MARKING,
        /** Cuts the log before the damage. */
        CUTTING,
        /** Reports the replica in its folder. */
        RETURNING
    }

    static final long ANSWER_PATIENCE_MS = 3_000;
    static final long PROGRESS_PATIENCE_MS = 10_000;
    static final int LONGEST_PAUSE_MS = 600_000;

    /** Replicas with the same trouble leave this far apart, so that each usually knows of those before it. */
    private static final long STAGGER_MS = 500;

    /** A damaged replica that gets the lead back keeps it at least this long. It may have what the last leader could not read. */
    private static final long TENURE_MS = 3_000;

    private static final Backoff PAUSES = new Backoff(1_000, LONGEST_PAUSE_MS);

    /** Another leader may have the records that the last one could not deliver. */
    private static final long LONGEST_PAUSE_FOR_OTHER_LEADER_MS = 60_000;

    /** A disk may refuse writes although it shows free space, as under a quota. */
    private static final long SHORTEST_STAY_MS = 5_000;

    private static final Backoff STAYS = new Backoff(20_000, LONGEST_PAUSE_MS);

    private Stage stage = Stage.SERVING;
    private boolean isWorkDone;
    private boolean isForRoom;

    /** The time at which the stage began, or last made progress. */
    private long sinceMs;

    /** The last time at which the replica had no reason to leave, or got or lost the lead. */
    private long contentMs;

    private boolean led;

    /** The absences since the last progress. */
    private int attempts;

    /** The absences among them that got as far as waiting for room. A slow disk can delay the others' reports. */
    private int stays;

    /** The leader epoch in which the last absence began. */
    private int attemptEpoch;

    /** The latest partition epoch in which the replica has wanted to leave, during the present absence. */
    private int offerEpoch;

    Absence(long nowMs) {
        sinceMs = nowMs;
        contentMs = nowMs;
    }

    Stage stage() {
        return stage;
    }

    /** True if the present or last absence is for a folder that is full or too slow, and false if it is for damage. */
    boolean isForRoom() {
        return isForRoom;
    }

    /** True if earlier absences no longer lengthen the next pause or stay, so that this object can be dropped. */
    boolean isOver(long nowMs) {
        return stage == Stage.SERVING && (attempts == 0 || nowMs - sinceMs > LONGEST_PAUSE_MS);
    }

    /** The partition epoch for the report. The caller repeats the report whenever this changes. */
    int offerEpoch() {
        return offerEpoch;
    }

    /** Notes that the work of the present stage has ended. */
    void workDone() {
        isWorkDone = true;
    }

    /** Notes that the check has come further than before. */
    void progressed(long nowMs) {
        sinceMs = nowMs;
        attempts = 1;
    }

    /** Makes one transition at most. Returns true if the stage has changed. */
    boolean step(Situation now, long nowMs) {
        if (stage != Stage.SERVING || !wantsToLeave(now) || led != now.leads()) {
            contentMs = nowMs;
        }
        led = now.leads();
        if ((stage == Stage.HOLDING || stage == Stage.LEAVING || stage == Stage.OVERDUE) && wantsToLeave(now)) {
            offerEpoch = now.partition().partitionEpoch();
        }
        Stage next = next(now, nowMs);
        if (next == stage) {
            return false;
        }
        if (next == Stage.HOLDING) {
            attempts = isForRoom == now.blocksWrites() ? attempts + 1 : 1;
            attemptEpoch = now.partition().leaderEpoch();
            stays = attempts == 1 ? 0 : stays;
            isForRoom = now.blocksWrites();
        } else if (next == Stage.WAITING) {
            stays++;
        }
        stage = next;
        sinceMs = nowMs;
        isWorkDone = false;
        return true;
    }

    private Stage next(Situation now, long nowMs) {
        long ageMs = nowMs - sinceMs;
        return switch (stage) {
            case SERVING -> nowMs - contentMs >= delayMs(now) && ageMs >= pauseMs(now) ? Stage.HOLDING : stage;
            case HOLDING -> proceed(wantsToLeave(now) && ageMs < ANSWER_PATIENCE_MS, Stage.LEAVING, Stage.SERVING);
            case LEAVING -> {
                if (now.isLost()) {
                    yield onceAside(now);
                }
                yield ageMs < ANSWER_PATIENCE_MS && !isOutdated(now) ? stage : Stage.OVERDUE;
            }
            case OVERDUE ->
                now.isLost() || (isOutdated(now) && ageMs >= PROGRESS_PATIENCE_MS) ? Stage.RETURNING : stage;
            case WAITING -> waitsForRoom(now, ageMs) ? stage : Stage.RETURNING;
            case CHECKING -> proceed(repairs(now, ageMs), Stage.MARKING, Stage.RETURNING);
            case MARKING -> proceed(repairs(now, ageMs), Stage.CUTTING, Stage.RETURNING);
            case CUTTING -> isWorkDone ? Stage.RETURNING : stage;
            case RETURNING -> now.isLost() ? stage : Stage.SERVING;
        };
    }

    private boolean isOutdated(Situation now) {
        return now.partition().partitionEpoch() != offerEpoch;
    }

    private Stage proceed(boolean mayGoOn, Stage whenDone, Stage otherwise) {
        if (!mayGoOn) {
            return otherwise;
        }
        return isWorkDone ? whenDone : stage;
    }

    private static boolean wantsToLeave(Situation now) {
        return !now.isLost() && (now.blocksWrites() || now.blocksReads() || now.allowsRepair());
    }

    private Stage onceAside(Situation now) {
        if (isForRoom) {
            return waitsForRoom(now, 0) ? Stage.WAITING : Stage.RETURNING;
        }
        return repairs(now, 0) ? Stage.CHECKING : Stage.RETURNING;
    }

    private static boolean repairs(Situation now, long ageMs) {
        return now.isOut() && now.allowsRepair() && ageMs < PROGRESS_PATIENCE_MS;
    }

    /**
     * A stay ends even without room. Only a fetch tells the replica the leader's log start and high watermark, which it
     * may need to delete segments. It then stays out of sync, unless nothing was written meanwhile.
     */
    private boolean waitsForRoom(Situation now, long ageMs) {
        long stayMs = now.room() == Situation.Room.ENOUGH ? SHORTEST_STAY_MS : STAYS.pauseMs(Math.max(stays, 1));
        return now.isOut() && now.canBeSpared() && ageMs < stayMs;
    }

    /** The time for which a reason to leave must last. The leader goes first, once its followers have its records. */
    private long delayMs(Situation now) {
        if (!now.leads()) {
            return (2 + now.rank()) * STAGGER_MS;
        }
        // A leader that leaves while its predecessor is still aside is needed at once, and gets no repair. That could
        // repeat in each round, so the tenure grows beyond the predecessor's patience.
        return pauseMs(now) == 0 ? STAGGER_MS : Math.max(TENURE_MS, pauseMs(now) / 4);
    }

    /** The time between two absences. A full replica has none, since producers would wait through it. */
    private long pauseMs(Situation now) {
        if (attempts == 0 || isForRoom || now.blocksWrites()) {
            return 0;
        }
        long pauseMs = PAUSES.pauseMs(attempts);
        if (now.leads() || now.partition().leaderEpoch() != attemptEpoch) {
            pauseMs = Math.min(pauseMs, LONGEST_PAUSE_FOR_OTHER_LEADER_MS);
        }
        // With equal pauses, two followers that have left together would do so for ever.
        return now.leads() ? pauseMs : pauseMs + now.rank() * pauseMs / 2;
    }
}

package io.ottla.controller.raft;

import java.util.random.RandomGenerator;

/**
 * Chooses an epoch that no lost or absent voter has used. Raft takes two records with the same offset and epoch for the
 * same record. So voters that go on without knowing all earlier epochs leap far ahead, and a node with other records
 * notices the difference at its first fetch.
 *
 * <p>An earlier leap from the same log may be forgotten, too. So the epoch grows with the time of day. The gap that it
 * leaves in the log tells the next leader that decisions may be missing.
 */
final class EpochLeap {
    /** The least size of a leap. Failed elections leave far smaller gaps. */
    static final int EPOCHS_MIN = 100_000;

    /** On average, elections are much rarer than this. */
    private static final long MS_PER_EPOCH = 5_000;

    /** Leaves room for elections, whatever the clock shows. */
    private static final int BY_CLOCK_MAX = Integer.MAX_VALUE / 2;

    /** The longest step beyond an earlier leap. It is short, since each voter with an empty log takes one. */
    private static final int STEP_MAX = 1_000;

    private EpochLeap() {}

    /**
     * Returns the epoch to leap to.
     *
     * @param lastEpoch the last epoch in the best known log
     * @param presentEpoch the highest epoch that a voter has told. If it comes from an earlier leap, the epochs just
     *     after it may have had leaders that no remaining log shows
     */
    static int after(int lastEpoch, int presentEpoch, long timeOfDayMs, RandomGenerator random) {
        int epoch = byTime(lastEpoch + EPOCHS_MIN, timeOfDayMs);
        return epoch > presentEpoch ? epoch : presentEpoch + 1 + random.nextInt(STEP_MAX);
    }

    /** For some days after a leap, {@code least} is ahead of the clock. The seconds then part one leap from the next. */
    private static int byTime(int least, long timeOfDayMs) {
        int byClock = Math.clamp(timeOfDayMs / MS_PER_EPOCH, 0, BY_CLOCK_MAX);
        return byClock > least ? byClock : least + Math.floorMod(timeOfDayMs / 1_000, EPOCHS_MIN);
    }
}

package io.ottla.controller.raft;

import java.util.random.RandomGenerator;

/**
 * Chooses an epoch that no lost or absent voter has used. Raft takes two records with the same offset and epoch for the
 * same record. So voters that go on without knowing all earlier epochs leap far ahead, and a node with other records
 * notices the difference at its first fetch.
 *
 * <p>An earlier leap from the same log may be forgotten, too. So the epoch comes from the time of day, or from chance
 * while the log's epoch is ahead of the clock. The gap in the log tells the next leader that decisions may be missing.
 */
final class EpochLeap {
    /** The least size of a leap. Failed elections leave far smaller gaps. */
    static final int EPOCHS_MIN = 100_000;

    /** On average, elections are much rarer than this. */
    private static final long MS_PER_EPOCH = 5_000;

    /** Leaves room for elections, whatever the clock shows. */
    private static final int BY_CLOCK_MAX = Integer.MAX_VALUE / 2;

    private EpochLeap() {}

    /** Returns the epoch to leap to, given the last epoch in the best known log. */
    static int after(int lastEpoch, long timeOfDayMs, RandomGenerator random) {
        int least = lastEpoch + EPOCHS_MIN;
        int byClock = Math.clamp(timeOfDayMs / MS_PER_EPOCH, 0, BY_CLOCK_MAX);
        return byClock > least ? byClock : least + random.nextInt(EPOCHS_MIN);
    }
}

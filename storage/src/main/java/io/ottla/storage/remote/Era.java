package io.ottla.storage.remote;

import io.ottla.storage.producer.ProducerSnapshot;
import java.util.random.RandomGenerator;

/**
 * A range of a million leader epochs. A new partition begins in the first, and each restore moves it to the next.
 * So do the start of a mirror and its promotion. The epochs then exceed all that the other cluster has used,
 * even those that only clients remember.
 */
public final class Era {

    private static final int EPOCHS = 1_000_000;
    private static final int NONE = -1;

    private Era() {}

    /** The lowest epoch in the era of {@code leaderEpoch}; 0 unless the partition was restored. */
    public static int startOf(int leaderEpoch) {
        return leaderEpoch / EPOCHS * EPOCHS;
    }

    /** The lowest epoch of the era after that of {@code leaderEpoch}. */
    public static int startAfter(int leaderEpoch) {
        return startOf(leaderEpoch) + EPOCHS;
    }

    /** The lowest epoch of the era before that of {@code leaderEpoch}. */
    public static int startBefore(int leaderEpoch) {
        return startOf(leaderEpoch) - EPOCHS;
    }

    /** Chooses the first epoch of a restored partition. It is random, since two clusters may restore the same topic. */
    public static int epochAfter(int highestEpoch, RandomGenerator random) {
        return startAfter(highestEpoch) + random.nextInt(EPOCHS / 10);
    }

    /**
     * The producers of a log that continues after a remote segment. Ids of an earlier era may have new holders, whose
     * batches would be fenced or taken for duplicates. So only the open transactions are kept, for the restore to abort.
     */
    public static ProducerSnapshot producersFor(ProducerSnapshot atEnd, int segmentEpoch, int leaderEpoch) {
        if (startOf(segmentEpoch) >= startOf(leaderEpoch)) {
            return atEnd;
        }
        return new ProducerSnapshot(atEnd.entries().stream()
                .filter(old -> old.transactionFirstOffset() != NONE)
                .map(old -> new ProducerSnapshot.Entry(
                        old.producerId(), (short) 0, NONE, NONE, 0, old.timestampMs(), 0, old.transactionFirstOffset()))
                .toList());
    }
}

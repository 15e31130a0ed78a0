package io.ottla.broker.data.repair;

import io.ottla.broker.data.partition.Partition;

/** A reason why a replica may have to step aside. Each case knows when it is over. Times are steady ones. */
sealed interface Trouble {
    /** Producers and followers repeat refused records sooner than this. */
    long REFUSAL_COUNTS_MS = 5_000;

    boolean lasts(Partition partition, long nowMs);

    /** The disk has refused records at the log's end. */
    record Refusing(long logEndOffset, long seenMs) implements Trouble {
        @Override
        public boolean lasts(Partition partition, long nowMs) {
            return logEndOffset == partition.log().logEndOffset() && nowMs - seenMs < REFUSAL_COUNTS_MS;
        }
    }

    /** Records wait for a disk that is too slow. */
    record WaitingForDisk(long seenMs) implements Trouble {
        @Override
        public boolean lasts(Partition partition, long nowMs) {
            return nowMs - seenMs < REFUSAL_COUNTS_MS;
        }
    }

    /** This broker cannot read the replica's records in tiered storage. */
    record LackingRemote(long seenMs) implements Trouble {
        /** Tiered storage repeats its complaint each second. */
        private static final long LACK_COUNTS_MS = 2_500;

        @Override
        public boolean lasts(Partition partition, long nowMs) {
            return nowMs - seenMs < LACK_COUNTS_MS;
        }
    }

    /** The log has stopped at a gap in its leader's log. Another leader may have no gap there. */
    record Stale(long logEndOffset, int leaderEpoch) implements Trouble {
        @Override
        public boolean lasts(Partition partition, long nowMs) {
            return logEndOffset == partition.log().logEndOffset()
                    && leaderEpoch == partition.leadership().epoch();
        }
    }

    /** The log has records that it cannot read. It remembers them itself. */
    record Damaged() implements Trouble {
        @Override
        public boolean lasts(Partition partition, long nowMs) {
            return partition.log().health().isDamaged();
        }
    }
}

package io.ottla.broker.data.fetchsession;

import java.util.List;
import java.util.Optional;

/**
 * Tells a fetch session which partitions have changed, so that its next fetch reads only these. Knows only the
 * partitions of the home shard, which is the shard that keeps the session. Called on the home shard.
 */
public interface HomeChanges {
    /** Cannot tell which partitions have changed. So each fetch reads all partitions of its session. */
    HomeChanges UNKNOWN = new HomeChanges() {
        @Override
        public boolean cover(FetchPartition partition) {
            return false;
        }

        @Override
        public long end() {
            return 0;
        }

        @Override
        public Optional<List<FetchTarget>> since(long position) {
            return Optional.empty();
        }
    };

    /**
     * True if the partition belongs to the home shard. A session with any other partition reads all partitions at
     * each fetch.
     */
    boolean cover(FetchPartition partition);

    /** The number of changes so far. A later call of {@link #since} takes it as its position. */
    long end();

    /** The partitions that have changed since {@code position}, with their topic ids; empty if that is not known. */
    Optional<List<FetchTarget>> since(long position);
}

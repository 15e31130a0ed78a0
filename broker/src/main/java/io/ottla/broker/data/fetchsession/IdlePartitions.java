package io.ottla.broker.data.fetchsession;

import java.util.IdentityHashMap;

/**
 * The partitions of a consumer's session in which it has read everything. Its fetches skip them until they change, so
 * that a record costs about the same however many partitions the consumer has. Owned by the session.
 *
 * <p>An answer also depends on the cluster, for example on the replica that is nearest. So all partitions are read
 * every {@link #ALL_EVERY_MS}.
 */
final class IdlePartitions {
    static final long ALL_EVERY_MS = 1_000;

    /** The session keeps the object for a partition until the consumer names the partition again. */
    private final IdentityHashMap<FetchPartition, Long> versions = new IdentityHashMap<>(2);

    private long allReadMs;

    void add(FetchPartition asked, long version) {
        versions.put(asked, version);
    }

    boolean has(FetchPartition asked, long version) {
        Long idle = versions.get(asked);
        return idle != null && idle == version;
    }

    void remove(FetchPartition asked) {
        versions.remove(asked);
    }

    void expire(long nowMs) {
        if (nowMs - allReadMs >= ALL_EVERY_MS) {
            allReadMs = nowMs;
            versions.clear();
        }
    }
}

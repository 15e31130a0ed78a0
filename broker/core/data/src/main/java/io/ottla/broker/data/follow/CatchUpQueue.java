package io.ottla.broker.data.follow;

import io.ottla.storage.TopicPartition;
import java.util.Comparator;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Chooses the few replicas that copy their history from one leader at present. A better claim takes the place of a worse
 * one at any time. All shards share the queue.
 */
final class CatchUpQueue {
    /** Enough to keep the leader's disk busy, while each log is still read in long stretches. */
    static final int PLACES = 4;

    private final ConcurrentSkipListMap<Claim, Runnable> claims =
            new ConcurrentSkipListMap<>(Comparator.comparing((Claim claim) -> !claim.isInternal())
                    .thenComparingInt(Claim::copies)
                    .thenComparingLong(Claim::lagBytes)
                    .thenComparing(Claim::name));

    /**
     * @param copies the number of replicas in sync
     * @param lagBytes rounded down to a power of two, so that similar replicas do not keep swapping places
     */
    record Claim(boolean isInternal, int copies, long lagBytes, TopicPartition name) {
        Claim {
            lagBytes = Long.highestOneBit(lagBytes);
        }
    }

    /** @param wake runs on any thread when the claim may have got a place */
    void add(Claim claim, Runnable wake) {
        claims.put(claim, wake);
    }

    void remove(Claim claim) {
        claims.remove(claim);
        claims.values().stream().limit(PLACES).forEach(Runnable::run);
    }

    boolean hasPlace(Claim claim) {
        return claims.keySet().stream().limit(PLACES).anyMatch(claim::equals);
    }
}

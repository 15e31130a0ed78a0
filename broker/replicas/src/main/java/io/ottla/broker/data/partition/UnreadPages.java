package io.ottla.broker.data.partition;

import io.ottla.broker.shard.Shard;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.AdvisedFile;
import io.ottla.storage.disk.WrittenRange;
import io.ottla.storage.log.environment.CacheClock;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * Evicts the records of a shard's followers in one log directory from the page cache, if nobody reads them. With three
 * replicas, that leaves three times the memory to the leaders' records. Owned by the shard.
 *
 * <p>The newest records stay, since a follower may become the leader at any time: those of the last {@link #KEPT_MS}, and
 * at least a sixteenth of the cache. So a broker with little traffic evicts nothing.
 */
final class UnreadPages {
    /** Covers a failover, and a consumer that was ten seconds behind when it began. */
    private static final long KEPT_MS = 15_000;

    private static final int CACHE_PER_KEPT = 16;

    /** Each round wakes a thread, and may interrupt all cores. */
    private static final long ROUND_MS = 500;

    private final CacheClock cache;
    private final Predicate<TopicPartition> isUnread;
    private final Shard shard;
    private final DiskWork threads;

    /** The oldest comes first. */
    private final Queue<Write> kept = new ArrayDeque<>();

    private long keptBytes;
    private long nextRoundMs = Long.MIN_VALUE;
    private boolean isRunning;

    private record Write(TopicPartition partition, WrittenRange range, long steadyMs) {}

    /** @param isUnread is asked again before each eviction, since a partition may have found readers by then */
    UnreadPages(CacheClock cache, Predicate<TopicPartition> isUnread, Shard shard, DiskWork threads) {
        this.cache = cache;
        this.isUnread = isUnread;
        this.shard = shard;
        this.threads = threads;
    }

    void add(TopicPartition partition, WrittenRange range, long steadyMs) {
        kept.add(new Write(partition, range, steadyMs));
        keptBytes += range.bytes();
        if (!isRunning && steadyMs >= nextRoundMs) {
            nextRoundMs = steadyMs + ROUND_MS;
            evictWrittenUpTo(steadyMs - KEPT_MS);
        }
    }

    private void evictWrittenUpTo(long steadyMs) {
        Map<AdvisedFile, WrittenRange> due = new LinkedHashMap<>();
        while (keptBytes > cache.cachedBytes() / CACHE_PER_KEPT
                && kept.element().steadyMs() <= steadyMs) {
            Write oldest = kept.remove();
            keptBytes -= oldest.range().bytes();
            if (isUnread.test(oldest.partition())) {
                due.merge(oldest.range().file(), oldest.range(), WrittenRange::with);
            }
        }
        isRunning = !due.isEmpty();
        if (isRunning) {
            evict(due.values());
        }
    }

    /** Only real evictions make room. On NFS or macOS, for example, the records stay and displace older ones. */
    private void evict(Collection<WrittenRange> ranges) {
        AtomicLong evictedBytes = new AtomicLong();
        threads.submit(
                () -> ranges.forEach(range -> evictedBytes.addAndGet(range.evict() ? range.bytes() : 0)),
                outcome -> shard.sendEvenIfFull(turn -> {
                    cache.evicted(evictedBytes.get());
                    isRunning = false;
                }));
    }
}

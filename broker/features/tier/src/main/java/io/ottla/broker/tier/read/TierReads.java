package io.ottla.broker.tier.read;

import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.net.dispatch.quota.TokenBucket;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.tier.Tiering;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.storage.disk.Disk;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;

/** The remote reads of a broker, with the parts that its shards share. Any thread may use it. */
public final class TierReads {
    final Tiering tiering;
    final Downloader downloader;
    final LongAdder failures = new LongAdder();
    private final Partitions partitions;
    private final AtomicReference<TokenBucket> quota = new AtomicReference<>(TokenBucket.FULL);
    private final Queue<ShardReads> shards = new ConcurrentLinkedQueue<>();
    private final Map<Cache.Kind, CacheParts> parts = new ConcurrentHashMap<>();
    private volatile ReadSettings settings;

    /** @param disk holds the data folders */
    public TierReads(Tiering tiering, Partitions partitions, Disk disk, BrokerConfigs configs) {
        this.tiering = tiering;
        this.partitions = partitions;
        downloader = new Downloader(tiering.bucket(), disk);
        configure(configs);
    }

    public void configure(BrokerConfigs configs) {
        settings = ReadSettings.of(configs, partitions.shards().size());
    }

    public void start() {
        for (Shard shard : partitions.shards()) {
            shard.sendEvenIfFull(turn -> {
                ShardWiring wiring = partitions.wiringOf(shard);
                ShardReads reads = new ShardReads(new ReadLoop(this, wiring, turn));
                shards.add(reads);
                wiring.coldReads().sources().add(reads);
            });
        }
    }

    /** Lets all waiting and later reads fail, and empties the cache. */
    public void stop() {
        shards.forEach(ShardReads::stop);
    }

    public ReadCounts counts() {
        return new ReadCounts(
                downloader.downloadedBytes(),
                failures.sum(),
                shards.stream().mapToLong(ShardReads::cacheBytes).sum());
    }

    int shardCount() {
        return partitions.shards().size();
    }

    ReadSettings settings() {
        return settings;
    }

    CacheParts partsOf(Cache.Kind kind) {
        return parts.computeIfAbsent(kind, unused -> new CacheParts());
    }

    boolean isOverQuota(long nowMs) {
        return refilled(quota.get(), nowMs).isOverdrawn();
    }

    void charge(int bytes, long nowMs) {
        quota.updateAndGet(last -> refilled(last, nowMs).minus(bytes));
    }

    private TokenBucket refilled(TokenBucket last, long nowMs) {
        return last.refilled(settings.bytesPerSecond(), settings.savedMaxMs(), nowMs);
    }
}

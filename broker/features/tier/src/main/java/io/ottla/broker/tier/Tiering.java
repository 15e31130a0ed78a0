package io.ottla.broker.tier;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.shard.Pool;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.ImageListener;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.image.NodesImage;
import io.ottla.storage.budget.Account;
import io.ottla.storage.budget.StateKind;
import io.ottla.storage.remote.Bucket;
import io.ottla.storage.remote.RemoteKeys;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The tiered storage of a broker. Any thread may use it. Neither its start nor its stop waits for the bucket. */
public final class Tiering {
    private static final long TICK_MAX_MS = 1_000;
    private static final long WARNING_PAUSE_MS = 60_000;
    private static final Logger LOG = LoggerFactory.getLogger(Tiering.class);

    final TierCounts counts = new TierCounts();
    final CopyQuota quota;

    private final TierSettings settings;
    private final TierEnvironment environment;
    private final Partitions partitions;
    private final ClusterViews views;
    private final Bucket bucket;
    private final Map<Lane, Pool> pools = new EnumMap<>(Lane.class);
    private final List<ShardTier> shards;
    private final Ownership ownership;
    private final Sweeper sweeper;
    private final AtomicLong nextWarningMs = new AtomicLong(Long.MIN_VALUE);
    private volatile TierListener listener = new TierListener() {};
    private volatile boolean isStopped;

    public Tiering(TierSettings settings, TierEnvironment environment, Partitions partitions, ClusterViews views) {
        this.settings = settings;
        this.environment = environment;
        this.partitions = partitions;
        this.views = views;
        bucket = new Bucket(environment.store(), new RemoteKeys(settings.keyPrefix()), environment.room());
        quota = new CopyQuota(environment.steadyMs());
        for (Lane lane : Lane.values()) {
            pools.put(lane, environment.pools().apply("tier-" + lane.name().toLowerCase(Locale.ROOT)));
        }
        shards = partitions.shards().stream()
                .map(shard -> new ShardTier(this, partitions.wiringOf(shard)))
                .toList();
        ownership = new Ownership(this, partitions.shards());
        sweeper = new Sweeper(this, partitions.shards().getFirst());
        configure(view().brokerConfigs());
    }

    /** Sets the one listener. Called before {@link #start}. */
    public void listen(TierListener only) {
        listener = only;
    }

    /** @param deletedTopics reads the topics whose deletion is in the metadata log, each with a leader epoch that it had */
    public void start(Supplier<Map<Uuid, Integer>> deletedTopics, ClusterClaim claim) {
        for (Shard shard : partitions.shards()) {
            shard.sendEvenIfFull(on(shard)::start);
        }
        partitions
                .shards()
                .getFirst()
                .sendEvenIfFull(turn -> everyTick(turn, () -> {
                    ownership.step(claim, turn);
                    sweeper.step(deletedTopics, turn);
                }));
    }

    /** Applies the settings that may change while the broker runs. */
    public void configure(BrokerConfigs configs) {
        pools.forEach((lane, pool) -> pool.resize(lane.threads(configs)));
        quota.limit((Long) configs.get("remote.log.manager.copy.max.bytes.per.second"));
    }

    /** Learns of deleted topics. */
    public ImageListener imageListener() {
        return sweeper;
    }

    public void stop() throws InterruptedException {
        isStopped = true;
        for (Pool pool : pools.values()) {
            pool.end();
        }
        bucket.store().close();
    }

    public TierSettings settings() {
        return settings;
    }

    /** The bucket. Its methods block, so call them within {@link #run}. */
    public Bucket bucket() {
        return bucket;
    }

    /** The part that {@code shard} owns. Use it only on that shard. */
    public ShardTier on(Shard shard) {
        return shards.get(shard.index());
    }

    /** Runs a job on the store's threads, and then one of the two callbacks on {@code shard}, unless the broker stops. */
    public <T> void run(Lane lane, Shard shard, StoreJob<T> job, Consumer<T> done, Consumer<Throwable> failed) {
        pools.get(lane).execute(waiting -> {
            try {
                T result = job.run(waiting);
                tell(shard, () -> done.accept(result));
            } catch (IOException | RuntimeException | LinkageError | OutOfMemoryError failure) {
                tell(shard, () -> failed.accept(failure));
            }
        });
    }

    private void tell(Shard shard, Runnable news) {
        shard.sendEvenIfFull(turn -> {
            if (!isStopped) {
                news.run();
            }
        });
    }

    /** True if the bucket belongs to this cluster, and this broker's metadata is from after its start. */
    public boolean mayWrite() {
        return ownership.isOurs() && view().isRegistered();
    }

    /** True if this broker lacks the cluster's store, or has failed to reach it for an interval. */
    public boolean isOutOfReach() {
        return ownership.isOutOfReach();
    }

    /** True if the cluster has claimed a store, and the one that this broker sees has no owner. */
    public boolean isStoreMissing() {
        return ownership.isMissing();
    }

    boolean isClaimed() {
        return ClusterClaim.isIn(view().image());
    }

    /** True if this broker looks after the whole bucket: it may write, and is the active broker with the lowest id. */
    public boolean isCaretaker() {
        ClusterView view = view();
        NodesImage nodes = view.image().nodes();
        return mayWrite()
                && nodes.brokers().keySet().stream()
                        .filter(nodes::isActive)
                        .findFirst()
                        .equals(Optional.of(view.nodeId()));
    }

    public TierSnapshot snapshot() {
        return new TierSnapshot(
                ownership.trouble(),
                counts.uploadedSegments.sum(),
                counts.uploadedBytes.sum(),
                counts.deletedSegments.sum(),
                counts.failures.sum(),
                shards.stream().flatMap(shard -> shard.figures().stream()).toList());
    }

    /**
     * Logs a trouble, and tells if it did. One fault may hit thousands of partitions. So there is one line a minute at
     * most, and none while the whole bucket is known to be unusable.
     */
    public boolean warn(String line) {
        return ownership.trouble().isEmpty() && warnDespiteStore(line);
    }

    /** Like {@link #warn}, for a line that says more than the trouble of the whole bucket. */
    boolean warnDespiteStore(String line) {
        long nowMs = environment.steadyMs().getAsLong();
        long dueMs = nextWarningMs.get();
        boolean isLogged = nowMs >= dueMs && nextWarningMs.compareAndSet(dueMs, nowMs + WARNING_PAUSE_MS);
        if (isLogged) {
            LOG.warn("{}", line);
        }
        return isLogged;
    }

    void everyTick(ShardTurn turn, Runnable task) {
        if (!isStopped) {
            turn.timers()
                    .at(turn.nowMs() + Math.min(TICK_MAX_MS, settings.intervalMs()), nowMs -> everyTick(turn, task));
            task.run();
        }
    }

    /** Ends a job that has met a bare mount point or a wrong prefix in place of the cluster's store. Blocks. */
    public void checkPresent() throws IOException {
        if (isClaimed() && bucket.owner().isEmpty()) {
            ownership.checkSoon();
            throw new MissingStoreException();
        }
    }

    /** Ends a job if the bucket has changed hands since {@link #mayWrite} allowed it. Blocks. */
    void checkOwner() throws IOException {
        if (!bucket.owner().equals(Optional.of(clusterId()))) {
            throw new IOException("the store no longer names this cluster as its owner");
        }
    }

    String clusterId() {
        return view().image().clusterId().strip();
    }

    ClusterView view() {
        return views.current();
    }

    TierListener listener() {
        return listener;
    }

    Account openAccount() {
        return environment.budget().open(StateKind.MANIFESTS);
    }

    RandomGenerator random() {
        return environment.random();
    }
}

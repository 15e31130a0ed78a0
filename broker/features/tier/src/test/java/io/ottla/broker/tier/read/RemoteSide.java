package io.ottla.broker.tier.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.shard.Pool;
import io.ottla.broker.shard.Waiting;
import io.ottla.broker.tier.ClusterClaim;
import io.ottla.broker.tier.TierEnvironment;
import io.ottla.broker.tier.TierSettings;
import io.ottla.broker.tier.Tiering;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.log.tier.ClosedSegment;
import io.ottla.storage.object.FolderStore;
import io.ottla.storage.object.ReadRoom;
import io.ottla.storage.object.StoreSettings;
import io.ottla.storage.remote.Bucket;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Tiered storage for a simulated broker. The store's jobs run only when the test lets them. */
public final class RemoteSide implements Pool {
    public static final String CACHE_BYTES = "remote.log.index.file.cache.total.size.bytes";

    /** With up to 16 shards, pieces have 15,000 bytes. */
    public static final Map<String, String> SETTINGS =
            Map.of("remote.log.storage.system.enable", "true", CACHE_BYTES, "240000");

    static final Path ROOT = Path.of("/bucket");

    final SimulatedDisk disk = new SimulatedDisk(1);
    final TierReads reads;
    final Bucket bucket;
    private final SimulatedBroker broker;
    private final Queue<Consumer<Waiting>> jobs = new ArrayDeque<>();

    public RemoteSide(SimulatedBroker broker) {
        this.broker = broker;
        var settings =
                new TierSettings(new StoreSettings.Folder(ROOT), "", 1_000, new TierSettings.Backoff(500, 1_000, 0));
        var environment = new TierEnvironment(
                new FolderStore(disk, ROOT, new Random(1)),
                lane -> this,
                broker::nowMs,
                new Random(2),
                ReadRoom.ofNode(),
                StateBudget.unlimited());
        Tiering tiering = new Tiering(settings, environment, broker.service.partitions(), broker.service.views());
        bucket = tiering.bucket();
        reads = new TierReads(
                tiering,
                broker.service.partitions(),
                broker.disk,
                broker.service.views().current().brokerConfigs());
        tiering.start(Map::of, new ClusterClaim((command, reply) -> {}));
        reads.start();
        broker.settle();
    }

    /** Uploads all closed segments of a partition, and deletes them from the disk. */
    public void moveClosed(String topic, int partition) {
        broker.setConfig(topic, "retention.ms", "-1");
        broker.setConfig(topic, "remote.storage.enable", "true");
        PartitionLog log = broker.partition(topic, partition).log();
        log.flushes().flushAll();
        pass(4);
        broker.setConfig(
                topic,
                "local.retention.bytes",
                Long.toString(log.sizeBytes()
                        - log.tier().closedFrom(0).stream()
                                .mapToLong(ClosedSegment::sizeBytes)
                                .sum()));
        log.retention().apply(broker.nowMs());
        assertThat(log.tier().hasRemotePart()).isTrue();
    }

    /** Leaves the partition's records in the bucket alone. */
    public void moveAll(String topic, int partition) {
        broker.partition(topic, partition).log().roll(broker.nowMs());
        moveClosed(topic, partition);
    }

    /** Runs all jobs, and those that follow from them. No time passes. */
    public void work() {
        for (broker.settle(); !jobs.isEmpty(); broker.settle()) {
            jobs.remove().accept((done, patienceMs) -> done.get(0, TimeUnit.MILLISECONDS));
        }
    }

    public void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            broker.advanceByOneStep(1_000);
            work();
        }
    }

    void set(String key, long value) {
        Map<String, String> settings = new HashMap<>(SETTINGS);
        settings.put(key, Long.toString(value));
        reads.configure(BrokerConfigs.of(settings));
    }

    @Override
    public void execute(Consumer<Waiting> task) {
        jobs.add(task);
    }

    @Override
    public void resize(int threads) {
        // One job runs at a time.
    }

    @Override
    public void end() {
        jobs.clear();
    }
}

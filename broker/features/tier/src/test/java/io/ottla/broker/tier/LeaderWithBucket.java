package io.ottla.broker.tier;

import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.shard.Pool;
import io.ottla.broker.shard.Waiting;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ConfigResource;
import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.object.FolderStore;
import io.ottla.storage.object.ReadRoom;
import io.ottla.storage.object.StoreSettings;
import io.ottla.storage.object.StoredObject;
import io.ottla.storage.remote.Bucket;
import io.ottla.storage.remote.RemoteCatalog;
import io.ottla.storage.remote.RemoteKeys;
import io.ottla.storage.remote.RemoteListing;
import io.ottla.storage.remote.RemotePartition;
import io.ottla.storage.remote.RemoteSegment;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.ConfigRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** A simulated broker with one tiered partition, which has a segment for each record. The test's thread runs the jobs. */
final class LeaderWithBucket implements Pool {
    static final int ROOM_BYTES = 1 << 20;
    static final Map<String, String> CONFIGS = Map.of("remote.log.storage.system.enable", "true");

    final StateBudget budget = StateBudget.unlimited();
    final SimulatedBroker broker = SimulatedBroker.start(1, CONFIGS);

    /** The bucket without the hooks of {@link #store}. */
    final Bucket bucket =
            new Bucket(new FolderStore(broker.disk, Path.of("/bucket"), new Random(1)), new RemoteKeys("p/"));

    final WatchedStore store = new WatchedStore(bucket.store());
    final Set<Uuid> deletedInLog = new HashSet<>();
    final Tiering tiering;
    final RemotePartition name;

    private final Queue<Consumer<Waiting>> jobs = new ArrayDeque<>();
    private final Requests requests = new Requests(broker);
    private ClusterImage image = broker.service.views().current().image();

    LeaderWithBucket() {
        var settings = new TierSettings(
                new StoreSettings.Folder(Path.of("/bucket")), "p/", 1_000, new TierSettings.Backoff(500, 1_000, 0));
        var environment = new TierEnvironment(
                store, lane -> this, broker::nowMs, new Random(2), new ReadRoom(ROOM_BYTES), budget);
        tiering = new Tiering(settings, environment, broker.service.partitions(), broker.service.views());
        broker.follow((after, delta) -> {
            tiering.imageListener().onImage(image, after, delta);
            image = after;
        });
        tiering.start(
                () -> deletedInLog.stream().collect(Collectors.toMap(topic -> topic, topic -> 0)),
                new ClusterClaim((command, reply) -> jobs.add(waiting -> setClaim("true"))));
        Uuid id = broker.createTopic(
                "t", 1, "remote.storage.enable", "true", "internal.segment.bytes", "100", "retention.ms", "-1");
        name = new RemotePartition("t", id, 0);
    }

    /** Appends records, and lets some seconds pass. The last record stays in the active segment. */
    void produce(int records) {
        for (int i = 0; i < records; i++) {
            requests.appendAll("t", 0, "v");
        }
        pass();
    }

    void set(String key, Object value) {
        broker.setConfig("t", key, value.toString());
    }

    /** @param value null deletes the cluster's note of its claim */
    void setClaim(String value) {
        broker.apply(new ConfigRecord()
                .resourceType(ConfigResource.Type.BROKER.id())
                .resourceName("")
                .name(ClusterClaim.KEY)
                .value(value));
        broker.publishWithoutSettling();
    }

    void electAgain() {
        broker.elect(name.topicId(), 0, SimulatedBroker.NODE_ID);
        pass();
    }

    /** Deletes the local segments that are uploaded. */
    void freeDisk() {
        set("local.retention.bytes", 1);
        log().retention().apply(broker.nowMs());
    }

    /** Lets five seconds pass. */
    void pass() {
        for (int second = 0; second < 5; second++) {
            broker.advanceByOneStep(1_000);
            for (broker.settle(); !jobs.isEmpty(); broker.settle()) {
                jobs.remove().accept((done, patienceMs) -> {
                    broker.advanceShardsOnly(patienceMs);
                    done.get(0, TimeUnit.MILLISECONDS);
                });
            }
        }
    }

    void pass(long ms) {
        broker.advanceByOneStep(ms);
        pass();
    }

    PartitionLog log() {
        return broker.partition("t", 0).log();
    }

    long tieredOffset() {
        return log().tier().tieredOffset();
    }

    TierSnapshot.Led figures() {
        return tiering.snapshot().partitions().getFirst();
    }

    RemoteListing listing() throws IOException {
        return bucket.list(name, RemoteCatalog.EMPTY);
    }

    /** The base offsets of the segments in the bucket. */
    List<Long> uploaded() throws IOException {
        return listing().catalog().segments().stream()
                .map(RemoteSegment::baseOffset)
                .toList();
    }

    List<String> keys() throws IOException {
        return bucket.store().list("").stream().map(StoredObject::key).toList();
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

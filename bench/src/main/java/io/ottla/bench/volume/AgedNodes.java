package io.ottla.bench.volume;

import io.ottla.bench.aged.AgedSize;
import io.ottla.bench.aged.AgedTopic;
import io.ottla.bench.aged.AgedTopics;
import io.ottla.bench.aged.Aging;
import io.ottla.bench.aged.Leaders;
import io.ottla.bench.proc.PageCache;
import io.ottla.compat.accidents.Patience;
import io.ottla.compat.process.Founding;
import io.ottla.compat.process.Networks;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.tool.ReferenceJvm;
import io.ottla.testkit.SmallDisk;
import io.ottla.testkit.Tier;
import io.ottla.testkit.aged.AgedLog;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.LongSerializer;

/** Three nodes with their default heap. Each has a disk, a network and a clock of its own. For use by one thread. */
final class AgedNodes implements AutoCloseable {
    static final List<Integer> IDS = List.of(1, 2, 3);
    static final String NEEDS = "needs root, ip, nft, mkfs.ext4 and libfaketime";

    /** Only the cases move leaders, no offset expires, and compaction and retention look for work often. */
    private static final Map<String, String> SETTINGS = Map.of(
            "min.insync.replicas", "2",
            "auto.leader.rebalance.enable", "false",
            "offsets.topic.replication.factor", "3",
            "offsets.topic.num.partitions", Integer.toString(AgedTopics.OFFSETS_PARTITIONS),
            "offsets.retention.minutes", Long.toString(2 * AgedLog.AGE.toMinutes()),
            "log.cleaner.backoff.ms", "1000",
            "log.initial.task.delay.ms", "0",
            "log.retention.check.interval.ms", "2000");

    private static final Map<String, String> SETTINGS_OF_KAFKA = Map.of(
            // Kafka's last node would wait five minutes for a controller.
            "controlled.shutdown.enable", "false",
            // Within the usual minute, the segments that compaction has replaced fill its disks, and it stops.
            "log.segment.delete.delay.ms", "1000");

    private final AgedTopics topics;
    private final Patience patience;
    private final ProcessCluster cluster;
    private final Admin admin;
    private Duration ahead = Duration.ZERO;

    AgedNodes(TargetKind kind, Path folder, AgedTopics topics, Patience patience) {
        this.topics = topics;
        this.patience = patience;
        cluster = ProcessCluster.in(folder)
                .kind(kind)
                .formattedBy(Founding.BY_OTTLA)
                .networks(Networks.of(IDS.size()))
                .configure(node -> node.with(Tier.hasCheapStarts() ? ReferenceJvm.QUICK : ReferenceJvm.STOCK))
                .set(SETTINGS)
                .set(kind == TargetKind.REFERENCE ? SETTINGS_OF_KAFKA : Map.of())
                .create();
        admin = Admin.create(client(Map.of("default.api.timeout.ms", 10_000)));
    }

    static boolean arePossible() throws IOException {
        return ProcessCluster.canFakeClocks() && Networks.arePermitted();
    }

    /** Founds the cluster, and ages it. */
    Aging found() throws IOException, InterruptedException {
        long diskBytes = topics.size().diskBytes();
        if (!cluster.fakeClocks() || !cluster.mountDisks(node -> SmallDisk.mountLarge(node, diskBytes))) {
            throw new IOException(NEEDS);
        }
        cluster.format();
        cluster.start();
        return add(topics.all());
    }

    /** Adds old topics, for which all nodes restart. */
    Aging add(List<AgedTopic> added) throws IOException, InterruptedException {
        List<Path> folders = cluster.nodes().stream().map(Target::dataFolder).toList();
        Aging aging = new Aging(added, patience);
        aging.create(admin, folders);
        stop(IDS);
        aging.write(folders);
        for (SmallDisk disk : cluster.disks()) {
            PageCache.flush(disk.folder());
        }
        restore();
        return aging;
    }

    /** Starts the nodes that are down, waits until all are in sync, spreads the leaders, and fills the disks. */
    void restore() throws IOException, InterruptedException {
        start(IDS.stream().filter(id -> !node(id).isRunning()).toList());
        awaitInSync(IDS);
        leaders().spread(partitions(), 0);
        for (SmallDisk disk : cluster.disks()) {
            disk.fillTo(AgedSize.FULL_PERCENT);
        }
    }

    void start(List<Integer> ids) {
        cluster.start(ids);
    }

    /** Stops nodes by SIGTERM, all at once. */
    void stop(List<Integer> ids) {
        cluster.stop(ids);
    }

    /** Sets all clocks ahead. The running nodes restart for that, since their timers would not follow. */
    void pass(Duration time) throws IOException, InterruptedException {
        List<Integer> running = IDS.stream().filter(id -> node(id).isRunning()).toList();
        stop(running);
        ahead = ahead.plus(time);
        for (int id : IDS) {
            cluster.setClock(id, ahead);
        }
        start(running);
        awaitInSync(running);
    }

    /** The time of the nodes' clocks. */
    LongSupplier clock() {
        long aheadMs = ahead.toMillis();
        return () -> System.currentTimeMillis() + aheadMs;
    }

    /** Kills a node, and gives it an empty, formatted folder. */
    void emptyDisk(int id) throws IOException {
        node(id).close();
        cluster.replaceDisk(id);
    }

    /** The partitions that have no leader, or lack one of these nodes in their ISR. */
    List<TopicPartition> outOfSync(List<Integer> ids) throws ExecutionException, InterruptedException {
        var described = admin.describeTopics(
                        topics.all().stream().map(AgedTopic::name).toList())
                .allTopicNames()
                .get();
        return partitions().stream()
                .filter(partition -> {
                    TopicPartitionInfo info =
                            described.get(partition.topic()).partitions().get(partition.partition());
                    return info.leader() == null
                            || !info.isr().stream().map(Node::id).toList().containsAll(ids);
                })
                .toList();
    }

    void awaitInSync(List<Integer> ids) throws InterruptedException {
        await("nodes " + ids + " to be in sync", () -> outOfSync(ids).isEmpty());
    }

    /** Waits until a node that is down has left all ISRs, so that its return to them means something. */
    void awaitOut(int id) throws InterruptedException {
        await("node " + id + " to leave the ISRs", () -> outOfSync(List.of(id)).equals(partitions()));
    }

    void await(String what, Patience.Attempt attempt) throws InterruptedException {
        patience.await(what, seldom(attempt));
    }

    /** Returns the time until an attempt succeeds; empty if it never does. */
    Optional<Duration> time(Patience.Attempt attempt) throws InterruptedException {
        return patience.time(seldom(attempt));
    }

    /** Frequent questions would show in the nodes' traffic and CPU time. */
    private static Patience.Attempt seldom(Patience.Attempt attempt) {
        return () -> {
            Thread.sleep(250);
            return attempt.succeeds();
        };
    }

    void configure(AgedTopic topic, String name, Object value) throws InterruptedException {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic.name());
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(name, value.toString()), AlterConfigOp.OpType.SET);
        patience.await("a change of " + name, () -> {
            admin.incrementalAlterConfigs(Map.of(resource, List.of(change)))
                    .all()
                    .get();
            return true;
        });
    }

    /** The settings of a client. */
    Map<String, Object> client(Map<String, Object> own) {
        Map<String, Object> all = new HashMap<>(own);
        all.put("bootstrap.servers", cluster.bootstrap());
        all.put("request.timeout.ms", 5_000);
        all.put("reconnect.backoff.max.ms", 200);
        return all;
    }

    Producer<Long, byte[]> producer(Duration timeout) {
        return new KafkaProducer<>(
                client(Map.of("delivery.timeout.ms", (int) timeout.toMillis())),
                new LongSerializer(),
                new ByteArraySerializer());
    }

    /** The size of all segments of the aged topics on a node. */
    long dataBytes(int id) throws IOException {
        long bytes = 0;
        for (TopicPartition partition : partitions()) {
            bytes += replica(id, partition).sizeBytes();
        }
        return bytes;
    }

    List<TopicPartition> partitions() {
        return topics.all().stream()
                .flatMap(topic -> topic.partitions().stream())
                .toList();
    }

    ReplicaFiles replica(int id, TopicPartition partition) {
        return new ReplicaFiles(node(id).dataFolder().resolve(partition.toString()));
    }

    long bytesReceived(int id) throws IOException {
        return cluster.networks().bytesReceived(id);
    }

    Target node(int id) {
        return cluster.node(id);
    }

    SmallDisk disk(int id) {
        return cluster.disk(id);
    }

    Leaders leaders() {
        return new Leaders(admin, patience);
    }

    AgedTopics topics() {
        return topics;
    }

    Admin admin() {
        return admin;
    }

    /** Ends the nodes, and deletes their disks. Their {@code broker.log} stays. */
    @Override
    public void close() throws IOException {
        admin.close(Duration.ZERO);
        try (cluster) {
            cluster.deleteDisks();
        }
    }
}

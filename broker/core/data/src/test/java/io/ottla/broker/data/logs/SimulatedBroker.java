package io.ottla.broker.data.logs;

import io.ottla.broker.data.cleaner.CleanerSettings;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.metrics.MetricsRegistry;
import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.session.Principal;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.Shards;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageBuilder;
import io.ottla.controller.image.ImageDelta;
import io.ottla.controller.image.TopicsImage;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.dirs.DataFolderException;
import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.dirs.LogDirs;
import io.ottla.storage.dirs.OpenRequest;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.producer.ProducerSettings;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.ConfigRecord;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import io.ottla.wire.record.metadata.PartitionRecord;
import io.ottla.wire.record.metadata.RegisterBrokerRecord;
import io.ottla.wire.record.metadata.RemoveTopicRecord;
import io.ottla.wire.record.metadata.TopicRecord;
import io.ottla.wire.record.metadata.UnfenceBrokerRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * A broker for tests, without network and threads. Nothing runs until the test calls {@link #settle} or a similar
 * method. The disk is in memory, the clock is virtual, and the cluster image is built from records.
 */
public final class SimulatedBroker {
    public static final int NODE_ID = 1;
    public static final String LISTENER = "PLAINTEXT";
    /** The most segment files that each shard keeps open. */
    public static final int OPEN_FILES = 64;
    /** The data folders. */
    public static final List<Path> DIRS = List.of(Path.of("/data/a"), Path.of("/data/b"));

    /** A broker with this setting belongs to a cluster, and keeps ledgers. */
    static final String CONTROLLERS = "controller.quorum.bootstrap.servers";

    private static final int SETTLE_ROUNDS_MAX = 10_000;

    public final StateBudget budget = StateBudget.unlimited();
    public final SimulatedDisk disk;
    public final Shards shards;
    public final PartitionService service;
    final LogDirs dirs;
    public final FolderFailures failures = new FolderFailures();
    /** The rights of all clients. */
    public Access access = Access.UNLIMITED;

    /** The random id of this start. The broker's registration contains it. */
    public final Uuid incarnationId;
    /** The ids of the data folders that were online at the start. */
    public final List<Uuid> logDirs;
    /** The broker epoch of the last stop; empty if there was none, or it was not clean. */
    public final OptionalLong cleanShutdownEpoch;
    /** Completes when every log that was found is open, or has failed to open. */
    public final CompletableFuture<Void> opened;

    private final SimulatedThreads threads = new SimulatedThreads(this::nowMs);
    private final ImageBuilder images;
    private final int nodeId;
    private final Random random;
    private final List<BiConsumer<ClusterImage, ImageDelta>> imageListeners = new ArrayList<>();
    private ClusterImage published;
    private long nowMs;
    private ConnectionInfo connection = newConnection();
    private long setBackMs;
    private boolean copiesHeld;

    /**
     * The settings of a broker.
     *
     * @param startMs the time at its start
     * @param random the source of its ids
     */
    public record Setup(int nodeId, int shardCount, Map<String, String> configs, long startMs, Random random) {
        private static Setup alone(int shardCount, Map<String, String> configs, Random random) {
            return new Setup(NODE_ID, shardCount, configs, 1_000_000, random);
        }
    }

    private SimulatedBroker(SimulatedDisk disk, Setup setup, ImageBuilder images, Past past) {
        this(disk, setup, images, past, Optional.empty());
    }

    private SimulatedBroker(
            SimulatedDisk disk,
            Setup setup,
            ImageBuilder images,
            Past past,
            Optional<Consumer<SimulatedBroker>> earlyClients) {
        this.disk = disk;
        this.nodeId = setup.nodeId();
        this.nowMs = setup.startMs();
        this.random = setup.random();
        this.incarnationId = newId();
        this.shards = Shards.withoutThreads(setup.shardCount(), 1 << 16);
        int files = setup.shardCount() * OPEN_FILES;
        this.images = images;
        this.published = images.image();
        disk.setTime(nowMs);
        dirs = openDirs(disk);
        this.logDirs = dirs.online().stream().map(LogDir::id).toList();
        this.cleanShutdownEpoch = dirs.cleanShutdownBrokerEpoch();
        PartitionStore store = new PartitionStore(
                ClusterView.empty(
                        nodeId,
                        incarnationId,
                        BrokerConfigs.of(setup.configs()),
                        ProducerSettings.DEFAULTS,
                        ClusterImage.empty(dirs.clusterId())),
                shards,
                dirs,
                new LogEnvironments(dirs, random, setup.shardCount(), files, 1L << 30, budget),
                threads,
                failures);
        String recoveryPointMs = setup.configs().getOrDefault("log.flush.offset.checkpoint.interval.ms", "60000");
        this.service = new PartitionService(
                store,
                threads,
                new HousekeepingIntervals(300_000, 1_000, Long.parseLong(recoveryPointMs), 60_000, 5_000, 600_000),
                new CleanerSettings(true, 1, 1 << 20, 0.9, 20_000, 1e9, 15_000));
        if (setup.configs().containsKey(CONTROLLERS)) {
            service.ledgers().keep(new MetricsRegistry());
        }
        earlyClients.ifPresent(clients -> service.serveEarly(() -> clients.accept(this)));
        this.opened = service.start(published, past.topics(), past::deletedTopics);
        settle();
    }

    /** The topics that the broker knew when it last stopped, and those whose deletion is in the metadata log. */
    private record Past(TopicsImage topics, Set<Uuid> deletedTopics) {}

    /** Starts a broker on an empty disk. */
    public static SimulatedBroker start(int shards) {
        return start(shards, Map.of());
    }

    /** Starts a broker on an empty disk, with these broker configurations. */
    public static SimulatedBroker start(int shards, Map<String, String> configs) {
        ImageBuilder images = new ImageBuilder(ClusterImage.empty("cluster-of-the-test"));
        Past past = new Past(TopicsImage.EMPTY, Set.of());
        SimulatedBroker broker =
                new SimulatedBroker(emptyDisk(3), Setup.alone(shards, configs, new Random(7)), images, past);
        broker.register();
        return broker;
    }

    private void register() {
        RegisterBrokerRecord.BrokerEndpoint endpoint = new RegisterBrokerRecord.BrokerEndpoint()
                .name(LISTENER)
                .host("broker.test")
                .port(9092)
                .securityProtocol((short) 0);
        images.apply(new RegisterBrokerRecord()
                .brokerId(NODE_ID)
                .brokerEpoch(5)
                .incarnationId(incarnationId)
                .endPoints(List.of(endpoint))
                .fenced(true));
        images.apply(new UnfenceBrokerRecord().id(NODE_ID).epoch(5));
        publish();
    }

    /**
     * Starts a broker of a cluster. The test passes on later changes of the metadata, by {@link #apply} and {@link
     * #publishWithoutSettling}.
     *
     * @param deletedTopics the topics whose deletion is in the metadata log
     */
    public static SimulatedBroker join(SimulatedDisk disk, Setup setup, ClusterImage image, Set<Uuid> deletedTopics) {
        return new SimulatedBroker(disk, setup, new ImageBuilder(image), new Past(TopicsImage.EMPTY, deletedTopics));
    }

    /** A disk without files. */
    public static SimulatedDisk emptyDisk(long seed) {
        SimulatedDisk disk = new SimulatedDisk(seed);
        try {
            disk.createFolders(Path.of("/data"));
            disk.forceDirectory(Path.of("/"));
        } catch (IOException refused) {
            throw new UncheckedIOException(refused);
        }
        return disk;
    }

    /** Starts the next broker after this one has ended, on the disk {@code left}. */
    public SimulatedBroker startAgain(SimulatedDisk left) {
        return startAgain(left, Set.of());
    }

    /** Starts the next broker with these broker configurations. */
    public SimulatedBroker startAgain(SimulatedDisk left, Map<String, String> configs) {
        Past past = new Past(published.topics(), Set.of());
        return new SimulatedBroker(left, Setup.alone(shards.all().size(), configs, random), images, past);
    }

    /** Starts the next broker, with a metadata log that records the deletion of {@code deletedTopics}. */
    SimulatedBroker startAgain(SimulatedDisk left, Set<Uuid> deletedTopics) {
        Past past = new Past(published.topics(), deletedTopics);
        return new SimulatedBroker(left, Setup.alone(shards.all().size(), Map.of(), random), images, past);
    }

    /** Starts the next broker. If it serves early, it calls {@code clients} before it opens the rest of its logs. */
    SimulatedBroker startAgainEarly(SimulatedDisk left, Consumer<SimulatedBroker> clients) {
        Setup setup = Setup.alone(shards.all().size(), Map.of(), random);
        return new SimulatedBroker(left, setup, images, new Past(published.topics(), Set.of()), Optional.of(clients));
    }

    private LogDirs openDirs(Disk disk) {
        try {
            return LogDirs.open(
                    disk,
                    new OpenRequest(
                            DIRS, DIRS.getFirst(), nodeId, Optional.empty(), "cluster-of-the-test", this::newId));
        } catch (DataFolderException unusable) {
            throw new IllegalStateException(unusable);
        }
    }

    /** Stops the broker cleanly. */
    public void stop() {
        stop(5);
    }

    /** Stops the broker cleanly, and notes its epoch in the data folders. */
    public void stop(long brokerEpoch) {
        settle();
        var stopped = service.stopFlushing();
        var _ = service.stopRecovering();
        settle();
        var closed = service.closeLogs();
        settle();
        service.closeDirs(brokerEpoch, stopped.isDone() && closed.isDone());
        settle();
    }

    // The cluster.

    /**
     * Creates a topic whose partitions are led by this broker.
     *
     * @param configs the topic's configurations: key, value, ...
     */
    public Uuid createTopic(String name, int partitions, String... configs) {
        Uuid id = createTopicWithoutSettling(name, partitions, configs);
        settle();
        return id;
    }

    /** Like {@link #createTopic}, but runs nothing yet. */
    public Uuid createTopicWithoutSettling(String name, int partitions, String... configs) {
        Uuid id = applyTopic(name, partitions, configs);
        publishWithoutSettling();
        return id;
    }

    /** Applies the records of a new topic, but does not publish them. */
    Uuid applyTopic(String name, int partitions, String... configs) {
        Uuid id = newId();
        images.apply(new TopicRecord().name(name).topicId(id));
        for (int partition = 0; partition < partitions; partition++) {
            images.apply(partition(id, partition, NODE_ID));
        }
        for (int i = 0; i < configs.length; i += 2) {
            images.apply(config(name, configs[i], configs[i + 1]));
        }
        return id;
    }

    private static PartitionRecord partition(Uuid topicId, int partition, int leader) {
        return new PartitionRecord()
                .topicId(topicId)
                .partitionId(partition)
                .replicas(List.of(NODE_ID))
                .isr(List.of(NODE_ID))
                .leader(leader)
                .leaderEpoch(0)
                .partitionEpoch(0);
    }

    private static ConfigRecord config(String topic, String key, String value) {
        return new ConfigRecord()
                .resourceType((byte) 2)
                .resourceName(topic)
                .name(key)
                .value(value);
    }

    public void setConfig(String topic, String key, String value) {
        images.apply(config(topic, key, value));
        publish();
    }

    /** Makes {@code leader} the leader, with the next leader epoch. This broker stays a replica. */
    public void elect(Uuid topicId, int partition, int leader) {
        electWithoutSettling(topicId, partition, leader);
        settle();
    }

    /** Like {@link #elect}, but runs nothing yet. */
    public void electWithoutSettling(Uuid topicId, int partition, int leader) {
        images.apply(new PartitionChangeRecord()
                .topicId(topicId)
                .partitionId(partition)
                .leader(leader));
        publishWithoutSettling();
    }

    public void deleteTopic(Uuid topicId) {
        images.apply(new RemoveTopicRecord().topicId(topicId));
        publish();
    }

    /** Calls {@code follower} at every later change of the cluster image. The partitions get each change first. */
    public void follow(BiConsumer<ClusterImage, ImageDelta> follower) {
        imageListeners.add(follower);
    }

    /** Publishes the records that were applied since the last time, but runs nothing yet. */
    public void publishWithoutSettling() {
        ClusterImage before = published;
        published = images.image();
        ImageDelta delta = images.takeDelta(before);
        service.imageListener().changed(published, delta);
        imageListeners.forEach(follower -> follower.accept(published, delta));
    }

    private void publish() {
        publishWithoutSettling();
        settle();
    }

    /** Applies a record that {@link #publishWithoutSettling} will publish. */
    public void apply(ApiMessage record) {
        images.apply(record);
    }

    /**
     * Limits the free space on the disk. The broker may notice this up to a second later, since it reads the free space
     * only once a second.
     */
    public void leaveRoomFor(long bytes) {
        disk.limitSpace(Long.MAX_VALUE);
        long usedBytes = Long.MAX_VALUE - disk.space(Path.of("/data")).usableBytes();
        disk.limitSpace(usedBytes + bytes);
    }

    // Requests.

    /** Sends a request. The returned object has the response after {@link #settle}. */
    public <Q extends ApiMessage, R extends ApiMessage> Answered<R> send(
            ApiHandler<Q, R> handler, int version, Q request) {
        Answered<R> answered = new Answered<>(version);
        handler.handle(context(version), request, answered);
        return answered;
    }

    /** Sends a request, runs everything that is due, and returns the response. */
    public <Q extends ApiMessage, R extends ApiMessage> R call(ApiHandler<Q, R> handler, int version, Q request) {
        Answered<R> answered = send(handler, version, request);
        settle();
        return answered.response();
    }

    /** The connection of the next requests. */
    public ConnectionInfo connection() {
        return connection;
    }

    /** Sends the next requests over a new connection. */
    public void reconnect() {
        connection = newConnection();
    }

    private static ConnectionInfo newConnection() {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        return new ConnectionInfo(1, LISTENER, address, address);
    }

    private RequestContext context(int version) {
        return new RequestContext(
                connection, Principal.ANONYMOUS, (short) version, 1, "test-client", 100, nowMs, access);
    }

    /** The partition, which must be open. */
    public Partition partition(String topic, int partition) {
        TopicPartition name = new TopicPartition(topic, partition);
        return service.partitions().tableOf(name).online(name);
    }

    // Time.

    /** Runs everything that is due now: messages, timers and background work. */
    public void settle() {
        for (int round = 0; round < SETTLE_ROUNDS_MAX; round++) {
            if (!takeRound()) {
                return;
            }
        }
        throw new IllegalStateException("there is still work after " + SETTLE_ROUNDS_MAX + " rounds");
    }

    /** Runs all tasks that wait now, and returns whether there were any. */
    private boolean takeRound() {
        boolean busy = threads.runKeeper();
        busy |= threads.runFlushes();
        busy |= !copiesHeld && threads.runCopies();
        for (Shard shard : shards.all()) {
            busy |= shard.turn(nowMs - setBackMs, nowMs) > 0;
        }
        return busy;
    }

    /** Sets the wall clock of the shards back. */
    public void setClocksBack(long ms) {
        setBackMs += ms;
    }

    /** Takes one turn of every shard, without background work. */
    public void turnShards() {
        shards.all().forEach(shard -> shard.turn(nowMs - setBackMs, nowMs));
    }

    /** Runs the tasks of the keeper, which owns the data folders, and nothing else. */
    public void runKeeper() {
        threads.runKeeper();
    }

    /** Advances the clock for the shards only; background work stands still. */
    public void advanceShardsOnly(long ms) {
        nowMs += ms;
        turnShards();
    }

    /** Advances the clock, and runs one round of all waiting tasks. */
    public void advanceByOneStep(long ms) {
        nowMs += ms;
        disk.setTime(nowMs);
        takeRound();
    }

    /** Holds back the copying of logs from now on, or lets it continue. */
    public void holdCopies(boolean held) {
        copiesHeld = held;
    }

    /** Runs the waiting copies of logs, and nothing else. */
    public void runCopies() {
        threads.runCopies();
    }

    /** The number of waiting flushes. */
    public int flushesDue() {
        return threads.flushesDue();
    }

    /** Advances the clock in steps, and runs everything that becomes due. */
    public void advance(long ms) {
        long endMs = nowMs + ms;
        while (nowMs < endMs) {
            nowMs = Math.min(endMs, nowMs + Math.max(1, ms / 20));
            disk.setTime(nowMs);
            threads.wakeKeeper();
            settle();
        }
    }

    public long nowMs() {
        return nowMs;
    }

    private Uuid newId() {
        return new Uuid(random.nextLong() >>> 1, random.nextLong());
    }
}

package io.ottla.compat.accidents;

import io.ottla.compat.process.ClusterBuilder;
import io.ottla.compat.process.Founding;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.SmallDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ElectionNotNeededException;

/**
 * The scene of an accident: three nodes that each have a replica of every partition, the clients that use them, and the
 * checks of their repair. Writes need two in-sync replicas. For use by one thread.
 */
public final class ThreeNodes implements AutoCloseable {
    private static final List<Integer> IDS = List.of(1, 2, 3);
    static final long DISK_BYTES = 256 << 20;
    private static final Map<String, String> REPLICATED = Map.of(
            "min.insync.replicas",
            "2",
            "offsets.topic.replication.factor",
            "3",
            "transaction.state.log.replication.factor",
            "3",
            "transaction.state.log.min.isr",
            "2",
            "transaction.state.log.num.partitions",
            "1");

    private final Path folder;
    private final Patience patience;
    private final ProcessCluster cluster;
    private final List<Firewall> firewalls = new ArrayList<>();

    /** The nodes that were started, and not stopped or killed since. */
    private final Set<Integer> started = new TreeSet<>();

    private final Admin admin;
    private final Numbers numbers;
    private final Terminal terminal;
    private Operator operator = Operator.ABSENT;

    /** Prepares the nodes. {@link Accident#happenTo} starts them. */
    public ThreeNodes(TargetKind kind, Path folder, Duration patience) {
        this(ProcessCluster.in(folder).kind(kind), folder, patience);
    }

    /** @param nodes describes three nodes in {@code folder}, for example of different releases */
    ThreeNodes(ClusterBuilder nodes, Path folder, Duration patience) {
        this.folder = folder;
        this.patience = new Patience(patience);
        cluster = nodes.formattedBy(Founding.BY_OTTLA).set(REPLICATED).create();
        String bootstrap = cluster.bootstrap();
        admin = Admin.create(Map.of(
                "bootstrap.servers",
                bootstrap,
                "default.api.timeout.ms",
                10_000,
                "request.timeout.ms",
                5_000,
                "reconnect.backoff.max.ms",
                200));
        numbers = new Numbers(bootstrap, this.patience);
        terminal = new Terminal(folder, bootstrap);
    }

    /**
     * Lets an operator ask {@code ottla status} about the accident.
     *
     * @param transcript gets the answers and commands
     */
    public Operator callOperator(Consumer<String> transcript) {
        operator = new Operator(this, terminal, transcript);
        return operator;
    }

    /** Replaces the settings of a node that does not run. Its ports must stay. */
    void configure(int id, TargetSettings settings) {
        cluster.configure(id, settings);
    }

    /** Gives each node a volume of its own. Returns false if this machine forbids that. */
    boolean mountDisks() throws IOException {
        return cluster.mountDisks(node -> SmallDisk.mount(node, DISK_BYTES));
    }

    /** Founds the cluster, and writes 100 records to each partition. */
    void found() throws InterruptedException {
        found(new NewTopic(Numbers.TOPIC, Map.of(0, IDS, 1, List.of(2, 3, 1), 2, List.of(3, 1, 2)))
                .configs(Map.of("segment.bytes", "1048576")));
        awaitInSync();
    }

    /** Like {@link #found()}, with other replicas or settings for the three partitions of {@link Numbers}. */
    void found(NewTopic topic) throws InterruptedException {
        cluster.format();
        start(1, 2, 3);
        patience.await(
                "the topic",
                () -> admin.listTopics().names().get().contains(topic.name())
                        || admin.createTopics(List.of(topic))
                                        .topicId(topic.name())
                                        .get()
                                != null);
        patience.await("the first records", () -> numbers.timeToWrite().isPresent());
        numbers.write(100);
    }

    /** Starts nodes without waiting for them. */
    void launch(int... ids) {
        List<Integer> launched = IntStream.of(ids).boxed().toList();
        started.addAll(launched);
        cluster.launch(launched);
    }

    void start(int... ids) {
        launch(ids);
        cluster.awaitReady(started);
    }

    /** Stops nodes by SIGTERM, one after the other. */
    void stop(int... ids) {
        for (int id : ids) {
            started.remove(id);
            node(id).stop();
        }
    }

    /** Kills nodes by SIGKILL, all at once. */
    void kill(int... ids) {
        List<Integer> killed = IntStream.of(ids).boxed().toList();
        started.removeAll(killed);
        cluster.kill(killed);
    }

    /** Ends nodes at once, and leaves them only what their {@linkplain #mountDisks disks} have got. */
    void cutPower(int... ids) throws IOException, InterruptedException {
        for (int id : ids) {
            node(id).signal("STOP");
        }
        for (int id : ids) {
            disk(id).copyDevice();
        }
        kill(ids);
        for (int id : ids) {
            disk(id).mountCopy();
        }
    }

    /** The nodes that were stopped or killed, and not started since. */
    List<Integer> down() {
        return IDS.stream().filter(id -> !started.contains(id)).toList();
    }

    /** Moves a folder out of every node's reach. */
    void lose(Path lost) throws IOException {
        Files.move(lost, Files.createTempDirectory(folder, "lost").resolve("folder"));
    }

    /** Empties the folders of nodes, and repeats the command that founded the cluster. */
    void formatAgain(int... ids) throws IOException {
        for (int id : ids) {
            lose(node(id).dataFolder());
            cluster.format(id);
        }
    }

    int activeController() throws InterruptedException {
        AtomicInteger id = new AtomicInteger();
        patience.await("an active controller", () -> {
            id.set(admin.describeMetadataQuorum().quorumInfo().get().leaderId());
            return id.get() > 0;
        });
        return id.get();
    }

    /** Makes node 1 the leader of a partition, and node 2 the next in line. */
    void letFirstLead(TopicPartition partition) throws InterruptedException {
        letLead(partition, IDS);
    }

    /** Gives a partition these replicas, and makes the first of them its leader. */
    void letLead(TopicPartition partition, List<Integer> replicas) throws InterruptedException {
        patience.await("node " + replicas.getFirst() + " to lead " + partition, () -> {
            admin.alterPartitionReassignments(Map.of(partition, Optional.of(new NewPartitionReassignment(replicas))))
                    .all()
                    .get();
            Optional<Throwable> refusal = admin.electLeaders(ElectionType.PREFERRED, Set.of(partition))
                    .partitions()
                    .get()
                    .get(partition);
            return refusal.isEmpty() || refusal.get() instanceof ElectionNotNeededException;
        });
    }

    /** True if the started nodes are the in-sync replicas of each partition, also of the internal topics. */
    boolean areInSync() throws ExecutionException, InterruptedException {
        Set<String> topics = admin.listTopics(new ListTopicsOptions().listInternal(true))
                .names()
                .get();
        return !topics.isEmpty()
                && admin.describeTopics(topics).allTopicNames().get().values().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .allMatch(partition -> partition.isr().stream()
                                .map(Node::id)
                                .collect(Collectors.toSet())
                                .equals(started));
    }

    void awaitInSync() throws InterruptedException {
        patience.await("nodes " + started + " to be in sync", this::areInSync);
    }

    /** Waits until the started nodes are in sync, and have the same bytes in their logs. */
    void awaitRepair() throws InterruptedException {
        awaitInSync();
        for (TopicPartition partition : Numbers.PARTITIONS) {
            awaitEqualLogs(partition, started);
        }
    }

    /** Waits until these nodes' logs are readable, and have the same bytes. */
    void awaitEqualLogs(TopicPartition partition, Collection<Integer> ids) throws InterruptedException {
        patience.await("equal logs of " + partition, () -> {
            Set<ByteBuffer> different = new HashSet<>();
            for (int id : ids) {
                different.add(log(id, partition).batches());
            }
            return different.size() == 1;
        });
    }

    /** Reads a partition up to its damage, and returns the command that {@code ottla status} then prints. */
    String commandForDamageIn(TopicPartition partition) throws InterruptedException {
        AtomicReference<String> line = new AtomicReference<>();
        try (var stuck = numbers.consumerOf(List.of(partition))) {
            patience.await("the advice", () -> {
                readUpToDamage(stuck);
                terminal.status()
                        .finding("replica-damaged")
                        .flatMap(StatusAnswer.Finding::command)
                        .ifPresent(line::set);
                return line.get() != null;
            });
        }
        return line.get();
    }

    private static void readUpToDamage(KafkaConsumer<?, ?> consumer) {
        try {
            while (!consumer.poll(Duration.ofMillis(500)).isEmpty()) {
                // The records before the damage do not matter.
            }
        } catch (KafkaException corrupt) {
            // A single replica reports its damage to the consumer. Other leaders let the consumer wait.
        }
    }

    StoredLog log(int id, TopicPartition partition) {
        Path usual = node(id).dataFolder();
        return new StoredLog(Stream.of(node(id).settings()
                        .properties()
                        .getOrDefault("log.dirs", usual.toString())
                        .split(",", -1))
                .map(dir -> Path.of(dir, partition.toString()))
                .filter(Files::exists)
                .findFirst()
                .orElse(usual.resolve(partition.toString())));
    }

    StoredLog log(int id, int partition) {
        return log(id, Numbers.PARTITIONS.get(partition));
    }

    /** For disks and clocks. Start and stop nodes by this class, which has to know the nodes that should be in sync. */
    ProcessCluster cluster() {
        return cluster;
    }

    Target node(int id) {
        return cluster.node(id);
    }

    SmallDisk disk(int id) {
        return cluster.disk(id);
    }

    /** Takes the firewall of the next node, and closes it with the cluster. */
    void add(Firewall firewall) {
        firewalls.add(firewall);
    }

    Firewall firewall(int id) {
        return firewalls.get(id - 1);
    }

    Admin admin() {
        return admin;
    }

    Numbers numbers() {
        return numbers;
    }

    Operator operator() {
        return operator;
    }

    Terminal terminal() {
        return terminal;
    }

    Patience patience() {
        return patience;
    }

    @Override
    public void close() {
        numbers.close();
        admin.close(Duration.ZERO);
        cluster.close();
        firewalls.forEach(Firewall::close);
    }
}

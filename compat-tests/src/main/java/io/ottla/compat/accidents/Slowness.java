package io.ottla.compat.accidents;

import io.ottla.compat.process.TargetSettings;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;

/** Accidents in which a disk works, but takes long. */
final class Slowness {
    private static final String TOPIC = "paced";

    /** Node 1 leads the partitions of {@link #TOPIC} below this number, and follows as many. */
    private static final int LED = 6;

    private static final int SAMPLES = 200;
    private static final int LARGE_TOPIC_PARTITIONS = 2_000;
    private static final Map<String, Object> HASTY =
            Map.of("linger.ms", 0, "request.timeout.ms", 1_500, "delivery.timeout.ms", 1_500, "max.block.ms", 1_500);

    /** The frame of an ApiVersions request of version 0. */
    private static final byte[] GREETING = HexFormat.of().parseHex("0000000a0012000000000001ffff");

    /** The median times for a write to a partition that node 1 leads, to one that it follows, and for a connection. */
    private record Medians(Duration led, Duration followed, Duration connection) {
        Duration longest() {
            return Collections.max(List.of(led, followed, connection));
        }
    }

    private Slowness() {}

    /** Lets {@link SlowWrites} act on each node. */
    static boolean prepare(ThreeNodes nodes) throws IOException, InterruptedException {
        for (int id = 1; id <= 3; id++) {
            nodes.configure(id, SlowWrites.prepare(nodes.node(id).settings()));
        }
        return true;
    }

    static boolean prepareTwoDisks(ThreeNodes nodes) throws IOException, InterruptedException {
        TargetSettings first = nodes.node(1).settings();
        nodes.configure(1, first.with("log.dirs", first.dataFolder() + "," + secondDisk(first)));
        return prepare(nodes);
    }

    static Path secondDisk(TargetSettings node) {
        return node.workFolder().resolve("second");
    }

    /** Returns the longest of the {@link Medians} on node 1's good disk, while a producer keeps the other one busy. */
    static Optional<Duration> besideSlowDisk(ThreeNodes nodes) throws Exception {
        TargetSettings node = nodes.node(1).settings();
        createTopic(nodes);
        List<Integer> slow = partitionsIn(secondDisk(node));
        List<Integer> good = partitionsIn(node.dataFolder());
        try (Producer<Long, byte[]> other = nodes.numbers().producer(Map.of("linger.ms", 0));
                Producer<Long, byte[]> timed = nodes.numbers().producer(Map.of("linger.ms", 0));
                ScheduledExecutorService load = Executors.newSingleThreadScheduledExecutor()) {
            var unused = load.scheduleWithFixedDelay(() -> sendTo(slow, other), 0, 100, TimeUnit.MILLISECONDS);
            // The first round warms up the JVMs.
            measure(nodes, timed, good);
            Medians usual = measure(nodes, timed, good);
            Medians beside;
            try (SlowWrites unusedFault = SlowWrites.begin(node, secondDisk(node), Duration.ofMillis(200))) {
                nodes.numbers().write(1);
                beside = measure(nodes, timed, good);
                System.err.println("without the slow disk: " + usual + "; beside it: " + beside);
                nodes.operator().finds("disk-slow", 1);
            }
            nodes.operator().findsAllWell();
            return Optional.of(beside.longest());
        }
    }

    /** Returns the time until each partition on a very slow disk of node 1 has taken a record within 1.5 s. */
    static Optional<Duration> onCrawlingDisk(ThreeNodes nodes) throws Exception {
        TargetSettings node = nodes.node(1).settings();
        createTopic(nodes);
        List<Integer> slow = partitionsIn(secondDisk(node));
        try (Producer<Long, byte[]> hasty = nodes.numbers().producer(HASTY);
                ScheduledExecutorService load = Executors.newSingleThreadScheduledExecutor()) {
            nodes.patience().await("the first writes", () -> areTaken(slow, hasty));
            Optional<Duration> pause;
            try (SlowWrites unusedFault = SlowWrites.begin(node, secondDisk(node), Duration.ofSeconds(3))) {
                pause = nodes.patience().time(() -> areTaken(slow, hasty));
                nodes.operator().finds("disk-slow", 1);
            }
            // Only writes show a broker that its disk is quick again.
            var unused = load.scheduleWithFixedDelay(() -> sendTo(slow, hasty), 0, 100, TimeUnit.MILLISECONDS);
            nodes.operator().findsAllWell();
            return pause;
        }
    }

    private static boolean areTaken(List<Integer> partitions, Producer<Long, byte[]> producer)
            throws ExecutionException, InterruptedException {
        List<Future<RecordMetadata>> sent = partitions.stream()
                .map(partition -> producer.send(record(partition)))
                .toList();
        producer.flush();
        for (Future<RecordMetadata> one : sent) {
            one.get();
        }
        return true;
    }

    private static void createTopic(ThreeNodes nodes) throws ExecutionException, InterruptedException {
        Map<Integer, List<Integer>> replicas = new HashMap<>();
        for (int partition = 0; partition < 2 * LED; partition++) {
            replicas.put(partition, partition < LED ? List.of(1, 2, 3) : List.of(2, 3, 1));
        }
        nodes.admin().createTopics(List.of(new NewTopic(TOPIC, replicas))).all().get();
        TargetSettings node = nodes.node(1).settings();
        nodes.patience()
                .await(
                        "the logs of " + TOPIC,
                        () -> partitionsIn(node.dataFolder()).size()
                                        + partitionsIn(secondDisk(node)).size()
                                == replicas.size());
    }

    private static List<Integer> partitionsIn(Path folder) {
        return IntStream.range(0, 2 * LED)
                .filter(partition -> Files.exists(folder.resolve(TOPIC + "-" + partition)))
                .boxed()
                .toList();
    }

    private static void sendTo(List<Integer> partitions, Producer<Long, byte[]> producer) {
        for (int partition : partitions) {
            var unused = producer.send(record(partition));
        }
    }

    private static ProducerRecord<Long, byte[]> record(int partition) {
        return new ProducerRecord<>(TOPIC, partition, 0L, new byte[1024]);
    }

    private static Medians measure(ThreeNodes nodes, Producer<Long, byte[]> producer, List<Integer> partitions)
            throws InterruptedException {
        List<Duration> led = new ArrayList<>();
        List<Duration> followed = new ArrayList<>();
        List<Duration> connections = new ArrayList<>();
        for (int i = 0; i < SAMPLES; i++) {
            int partition = partitions.get(i % partitions.size());
            (partition < LED ? led : followed)
                    .add(timeOf(nodes, () -> producer.send(record(partition)).get() != null));
            connections.add(timeOf(nodes, () -> greets(nodes.node(1).settings())));
            Thread.sleep(10);
        }
        return new Medians(median(led), median(followed), median(connections));
    }

    private static Duration timeOf(ThreeNodes nodes, Patience.Attempt attempt) throws InterruptedException {
        return nodes.patience().time(attempt).orElseThrow(() -> new IllegalStateException("node 1 does not answer"));
    }

    private static boolean greets(TargetSettings node) throws IOException {
        try (Socket socket = new Socket(node.host(), node.port())) {
            socket.setSoTimeout(10_000);
            socket.getOutputStream().write(GREETING);
            return new DataInputStream(socket.getInputStream()).readInt() > 0;
        }
    }

    private static Duration median(List<Duration> times) {
        return times.stream().sorted().toList().get(times.size() / 2);
    }

    /** Returns the pause of writes to an old topic, if a node dies while all create the logs of a large one. */
    static Optional<Duration> deathDuringCreation(ThreeNodes nodes, int id) throws Exception {
        NewTopic large = new NewTopic("large", LARGE_TOPIC_PARTITIONS, (short) 3);
        nodes.admin().createTopics(List.of(large));
        Path early = nodes.node(id).dataFolder().resolve(large.name() + "-20");
        nodes.patience().await("the first logs", () -> Files.exists(early));
        nodes.kill(id);
        return nodes.numbers().timeToWrite();
    }
}

package io.ottla.bench.leaders;

import io.ottla.bench.soak.cluster.Gauges;
import io.ottla.broker.node.TemporaryFolders;
import io.ottla.compat.Installation;
import io.ottla.compat.process.OttlaProcess;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The last node follows all others, and is stopped while they get records. Exits with 1 if the node runs out of memory,
 * stays out of sync, or keeps its buffers for over a minute.
 */
@Command(name = "bench/many-leaders", mixinStandardHelpOptions = true)
public final class ManyLeaders implements Callable<Integer> {
    private static final String TOPIC = "spread";
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Duration BACK_WITHIN = Duration.ofMinutes(1);

    /** Netty's pools and the shards' buffers stay once they are used. */
    private static final int LASTING_KIB = 8 << 10;

    @Option(names = "--leaders", description = "${DEFAULT-VALUE} by default")
    private int leaders = 16;

    @Option(names = "--partitions", description = "of each leader; ${DEFAULT-VALUE} by default")
    private int partitions = 10;

    @Option(names = "--mb", description = "that each leader gets meanwhile; ${DEFAULT-VALUE} by default")
    private int megabytes = 30;

    @Option(names = "--batch-kb", description = "${DEFAULT-VALUE} by default")
    private int batchKilobytes = 16;

    @Option(names = "--heap", description = "of the follower; ${DEFAULT-VALUE} by default")
    private String heap = "128m";

    private ManyLeaders() {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new ManyLeaders()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException {
        Path folder = Files.createTempDirectory("ottla-bench");
        int follower = leaders + 1;
        try (ProcessCluster cluster = ProcessCluster.in(folder)
                        .size(follower)
                        .controllers(1)
                        .set("message.max.bytes", Integer.toString(batchBytesMax()))
                        .program(this::programOf)
                        .start();
                Admin admin = cluster.admin()) {
            admin.createTopics(List.of(new NewTopic(TOPIC, assignment()))).all().get();
            write(cluster, leaders * partitions, 1);
            long beforeKib = Gauges.directKib(cluster.node(follower)).now();
            cluster.stop(List.of(follower));
            write(cluster, leaders * megabytes * 1_000 / batchKilobytes, batchKilobytes * 1_000);

            long startNs = System.nanoTime();
            cluster.start(List.of(follower));
            Await.until(PATIENCE, () -> "all replicas to be in sync", () -> isInSync(admin));
            System.out.printf("in sync with %d leaders after %,d ms%n", leaders, msSince(startNs));
            return isCalm(cluster.node(follower), beforeKib) ? 0 : 1;
        } finally {
            TemporaryFolders.delete(List.of(folder));
        }
    }

    private Target programOf(TargetSettings node) {
        boolean isFollower = node.nodeId() > leaders;
        return new OttlaProcess(
                isFollower ? node.withOttlaHeap(heap) : node,
                Installation.ottlaHome(),
                List.of(isFollower ? "-XX:NativeMemoryTracking=summary" : "-XX:TieredStopAtLevel=1"));
    }

    private int batchBytesMax() {
        return Math.max(1 << 20, 2_000 * batchKilobytes);
    }

    private Map<Integer, List<Integer>> assignment() {
        Map<Integer, List<Integer>> replicas = new TreeMap<>();
        for (int partition = 0; partition < leaders * partitions; partition++) {
            replicas.put(partition, List.of(1 + partition % leaders, leaders + 1));
        }
        return replicas;
    }

    /** Sends each record as a batch of its own. */
    private void write(ProcessCluster cluster, int records, int recordBytes)
            throws InterruptedException, ExecutionException {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", cluster.bootstrap(), "batch.size", 0, "max.request.size", batchBytesMax());
        byte[] value = new byte[recordBytes];
        List<Future<?>> sent = new ArrayList<>();
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int record = 0; record < records; record++) {
                sent.add(producer.send(new ProducerRecord<>(TOPIC, record % (leaders * partitions), null, value)));
            }
        }
        for (Future<?> each : sent) {
            each.get();
        }
    }

    private static boolean isInSync(Admin admin) {
        return admin.describeTopics(List.of(TOPIC))
                .allTopicNames()
                .toCompletionStage()
                .thenApply(topics -> topics.get(TOPIC).partitions().stream()
                        .allMatch(partition -> partition.isr().size() == 2))
                .exceptionally(failure -> false)
                .toCompletableFuture()
                .join();
    }

    private static boolean isCalm(Target follower, long beforeKib) throws IOException, InterruptedException {
        long startNs = System.nanoTime();
        Gauges.DirectKib direct = Gauges.directKib(follower);
        while (direct.now() > beforeKib + LASTING_KIB && msSince(startNs) < BACK_WITHIN.toMillis()) {
            Thread.sleep(Duration.ofSeconds(2));
            direct = Gauges.directKib(follower);
        }
        long errors = Files.readAllLines(follower.logFile()).stream()
                .filter(line -> line.contains("OutOfMemoryError"))
                .count();
        System.out.printf(
                "outside the heap: %,d KiB before, %,d KiB at the peak, %,d KiB after %,d ms; %d OutOfMemoryErrors%n",
                beforeKib, direct.peak(), direct.now(), msSince(startNs), errors);
        return errors == 0 && direct.now() <= beforeKib + LASTING_KIB;
    }

    private static long msSince(long startNs) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
    }
}

package io.ottla.bench.compare;

import io.ottla.bench.proc.CompilerUsage;
import io.ottla.bench.proc.ProcessUsage;
import io.ottla.compat.process.Target;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** A topic with one replica, which lies on broker 1 between the measurements. For use by one thread. */
final class MovedTopic implements AutoCloseable {
    static final int BROKERS = 4;

    private static final String NAME = "moved";
    private static final int PARTITIONS = 4;
    private static final int RECORD_BYTES = 1_000;
    private static final List<Integer> HOME = List.of(1);
    private static final List<Integer> OTHERS = List.of(2, 3, 4);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    /** Leaves out the bytes that an idle leader has saved up. */
    private static final Duration FIRST_BURST = Duration.ofSeconds(2);

    private static final Duration MEASURED = Duration.ofSeconds(12);

    private final List<Long> pids;
    private final Map<String, Object> connection;
    private final Admin admin;

    interface Condition {
        boolean holds() throws InterruptedException, ExecutionException;
    }

    MovedTopic(Cluster cluster) {
        pids = cluster.nodes().stream().map(Target::pid).toList();
        connection = Map.of("bootstrap.servers", cluster.nodes().getFirst().bootstrap());
        admin = Admin.create(connection);
    }

    /** Fills the topic by Java's producer, in its usual batches of 16 KiB. */
    void create(long bytes) throws InterruptedException, ExecutionException {
        Map<Integer, List<Integer>> places =
                IntStream.range(0, PARTITIONS).boxed().collect(Collectors.toMap(index -> index, index -> HOME));
        admin.createTopics(List.of(new NewTopic(NAME, places).configs(Map.of("min.insync.replicas", "1"))))
                .all()
                .get();
        byte[] value = new byte[RECORD_BYTES];
        try (var producer = new KafkaProducer<>(connection, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < bytes / RECORD_BYTES; i++) {
                var sent = producer.send(new ProducerRecord<>(NAME, i % PARTITIONS, null, value));
                if (i < PARTITIONS) {
                    // The partition may not be open yet.
                    sent.get();
                }
            }
        }
        await("the records", () -> bytesOn(HOME) >= bytes);
    }

    /** Moves the topic over all brokers and back, without a throttle. The JIT compilers' time is left out. */
    double cpuMsForMovedGb() throws InterruptedException, ExecutionException {
        long bytes = bytesOn(HOME);
        long beforeMs = cpuMs();
        for (int id : OTHERS) {
            moveTo(List.of(id));
        }
        moveTo(HOME);
        long spentMs = cpuMs() - beforeMs;
        await("the whole copy", () -> bytesOn(HOME) == bytes && bytesOn(OTHERS) == 0);
        return spentMs * 1e9 / (bytes * BROKERS);
    }

    /** Adds three replicas for a while, with a throttle on the leader alone. The throttle stays. */
    double fedBytesPerSecond(long throttle) throws InterruptedException, ExecutionException {
        set(
                new ConfigResource(ConfigResource.Type.BROKER, "1"),
                "leader.replication.throttled.rate",
                Long.toString(throttle));
        set(new ConfigResource(ConfigResource.Type.TOPIC, NAME), "leader.replication.throttled.replicas", "*");
        assign(IntStream.rangeClosed(1, BROKERS).boxed().toList());
        Thread.sleep(FIRST_BURST);
        long beforeBytes = bytesOn(OTHERS);
        long beforeNanos = System.nanoTime();
        Thread.sleep(MEASURED);
        double rate = (bytesOn(OTHERS) - beforeBytes) * 1e9 / (System.nanoTime() - beforeNanos);
        moveTo(HOME);
        await("the removal of the copies", () -> bytesOn(OTHERS) == 0);
        return rate;
    }

    private long cpuMs() {
        return ProcessUsage.of(pids).cpuMs() - CompilerUsage.cpuMs(pids);
    }

    private void set(ConfigResource resource, String key, String value)
            throws InterruptedException, ExecutionException {
        var change = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all().get();
    }

    private void moveTo(List<Integer> brokers) throws InterruptedException, ExecutionException {
        assign(brokers);
        await(
                "the move to " + brokers,
                () -> admin.listPartitionReassignments().reassignments().get().isEmpty());
    }

    private void assign(List<Integer> brokers) throws InterruptedException, ExecutionException {
        var target = Optional.of(new NewPartitionReassignment(brokers));
        admin.alterPartitionReassignments(IntStream.range(0, PARTITIONS)
                        .boxed()
                        .collect(Collectors.toMap(index -> new TopicPartition(NAME, index), index -> target)))
                .all()
                .get();
    }

    private long bytesOn(List<Integer> brokers) throws InterruptedException, ExecutionException {
        return admin.describeLogDirs(brokers).allDescriptions().get().values().stream()
                .flatMap(folders -> folders.values().stream())
                .flatMap(folder -> folder.replicaInfos().values().stream())
                .mapToLong(ReplicaInfo::size)
                .sum();
    }

    static void await(String what, Condition condition) throws InterruptedException, ExecutionException {
        long deadlineNanos = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.holds()) {
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new IllegalStateException("waited in vain for " + what);
            }
            Thread.sleep(POLL);
        }
    }

    @Override
    public void close() {
        admin.close();
    }
}

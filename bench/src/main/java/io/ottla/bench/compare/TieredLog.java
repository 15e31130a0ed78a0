package io.ottla.bench.compare;

import io.ottla.bench.load.LoadOptions;
import io.ottla.bench.load.LoadReport;
import io.ottla.bench.load.LoadRun;
import io.ottla.compat.process.Target;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/** A partition on broker 1 whose records are all in the store. For use by one thread. */
final class TieredLog implements AutoCloseable {
    private static final TopicPartition NAME = new TopicPartition("tiered", 0);
    private static final int SEGMENTS = 20;
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final Target leader;
    private final Admin admin;

    private interface Condition {
        boolean holds() throws InterruptedException, ExecutionException;
    }

    TieredLog(Cluster cluster) {
        leader = cluster.nodes().getFirst();
        admin = Admin.create(Map.of("bootstrap.servers", leader.bootstrap()));
    }

    /** Fills the partition in batches of 16 KiB, and waits until the leader's disk has none of them. */
    void create(int megabytes) throws IOException, InterruptedException, ExecutionException {
        Map<String, String> settings = Map.of(
                "min.insync.replicas", "1",
                "remote.storage.enable", "true",
                "retention.ms", "-1",
                "local.retention.ms", "1000",
                "file.delete.delay.ms", "0",
                "segment.bytes", Long.toString(megabytes * 1_000_000L / SEGMENTS));
        admin.createTopics(List.of(new NewTopic(NAME.topic(), Map.of(0, List.of(1))).configs(settings)))
                .all()
                .get();
        var unused = load("--seconds=0 --warm-up=0 --batch=16384 --fill=" + megabytes);
        await("the uploads", () -> offset(OffsetSpec.earliestLocal()) == offset(OffsetSpec.latest()));
    }

    /** Reads the partition again and again, by fetches of 1 MiB. */
    LoadReport read(int seconds) throws IOException, InterruptedException {
        // Large fetches are so few that the JIT compilers would take minutes to get to their code.
        var unused = read(seconds, 1 << 16, 0);
        return read(seconds, 1 << 20, seconds);
    }

    private LoadReport read(int warmUpSeconds, int fetchBytes, int seconds) throws IOException, InterruptedException {
        return load("--consumers=1 --fetch-bytes=" + fetchBytes + " --pid=" + leader.pid() + " --warm-up="
                + warmUpSeconds + " --settle=" + 3 * warmUpSeconds + " --seconds=" + seconds);
    }

    /** Adds a replica, and returns the seconds until it is in sync. */
    double addReplica() throws InterruptedException, ExecutionException {
        long beganNanos = System.nanoTime();
        admin.alterPartitionReassignments(Map.of(NAME, Optional.of(new NewPartitionReassignment(List.of(1, 2)))))
                .all()
                .get();
        await(
                "the new replica",
                () -> admin.listPartitionReassignments().reassignments().get().isEmpty());
        return (System.nanoTime() - beganNanos) / 1e9;
    }

    private long offset(OffsetSpec wanted) throws InterruptedException, ExecutionException {
        return admin.listOffsets(Map.of(NAME, wanted))
                .partitionResult(NAME)
                .get()
                .offset();
    }

    private LoadReport load(String options) throws IOException, InterruptedException {
        return LoadRun.of(LoadOptions.parse(
                ("--broker=" + leader.bootstrap() + " --topic=" + NAME.topic() + " " + options).split(" ", -1)));
    }

    private static void await(String what, Condition condition) throws InterruptedException, ExecutionException {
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

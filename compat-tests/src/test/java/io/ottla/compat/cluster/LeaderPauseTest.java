package io.ottla.compat.cluster;

import io.ottla.compat.OwnTarget;
import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Kills or stops the leader of a partition while a producer with default settings writes. Another broker becomes the
 * leader, and all acknowledged records are kept. Each round reports the longest time without an acknowledged record.
 * {@code -Dcluster.kills=20} sets the number of rounds.
 */
@Tag("long")
class LeaderPauseTest {
    private static final int KILLS = Integer.getInteger("cluster.kills", 2);
    private static final String TOPIC = "numbers";

    /**
     * An empty topic with leaders on all brokers. Because of it, each broker has a fetch request that waits at each
     * other broker. When {@link #TOPIC} gets a new leader, the followers must end their waits there before they can
     * copy records.
     */
    private static final String IDLE_TOPIC = "idle";

    /**
     * The producer needs at least 1.4 s for these. Up to 1.2 s after its last request for metadata, it may pause by
     * itself, as FINDINGS.md describes. That pause belongs to the round before.
     */
    private static final int RECORDS_BETWEEN_ROUNDS = 700;

    private static final Duration IN_SYNC_WITHIN = Duration.ofMinutes(3);

    @TempDir
    private Path folder;

    enum End {
        KILLED(Target::kill),
        STOPPED(Target::stop);

        private final Consumer<Target> end;

        End(Consumer<Target> end) {
            this.end = end;
        }
    }

    @ParameterizedTest
    @EnumSource(End.class)
    @Timeout(value = 60, unit = TimeUnit.MINUTES)
    void anotherBrokerTakesOver(End end, TestReporter reporter) throws Exception {
        TargetKind kind = OwnTarget.kinds().findFirst().orElseThrow();
        try (ProcessCluster cluster = Clusters.ofThree(folder).kind(kind).start();
                Admin admin = cluster.admin()) {
            createTopics(admin);
            List<Long> pausesMs = new ArrayList<>();
            try (NumberedRecords records = new NumberedRecords(cluster, TOPIC, 1, Map.of())) {
                for (int round = 0; round < KILLS; round++) {
                    awaitInSync(admin);
                    records.awaitMore(0, RECORDS_BETWEEN_ROUNDS);
                    Target leader = cluster.node(partition(admin).leader().id());
                    boolean isController = leader == cluster.activeController();
                    long sinceNanos = System.nanoTime();
                    end.end.accept(leader);
                    long tookMs =
                            Duration.ofNanos(System.nanoTime() - sinceNanos).toMillis();
                    pausesMs.add(records.longestPause(0, sinceNanos).toMillis());
                    reporter.publishEntry(
                            end + " " + round,
                            pausesMs.getLast() + " ms without an acknowledged record; the leader"
                                    + (isController ? ", also the active controller," : "") + " ended in " + tookMs
                                    + " ms");
                    leader.start();
                }
                new NumberedLog(cluster, TOPIC, 1).check(records.end());
            }
            Collections.sort(pausesMs);
            reporter.publishEntry(
                    end + ", pauses in ms",
                    "median " + pausesMs.get(pausesMs.size() / 2) + ", worst " + pausesMs.getLast());
        }
    }

    private static void createTopics(Admin admin) {
        Map<String, String> configs = Map.of("min.insync.replicas", "2");
        Topics.create(admin, new NewTopic(TOPIC, Optional.of(1), Optional.of((short) 3)).configs(configs));
        Topics.create(admin, new NewTopic(IDLE_TOPIC, Optional.of(6), Optional.of((short) 3)).configs(configs));
    }

    /** Waits until all replicas are in sync, as an operator does before the next node of a rolling restart. */
    private static void awaitInSync(Admin admin) {
        for (String topic : List.of(TOPIC, IDLE_TOPIC)) {
            Await.until(
                    IN_SYNC_WITHIN,
                    () -> "three in-sync replicas of each of " + partitions(admin, topic),
                    () -> partitions(admin, topic).stream()
                            .allMatch(partition -> partition.isr().size() == 3));
        }
    }

    private static TopicPartitionInfo partition(Admin admin) {
        return partitions(admin, TOPIC).getFirst();
    }

    private static List<TopicPartitionInfo> partitions(Admin admin, String topic) {
        return Clients.ask(() -> admin.describeTopics(List.of(topic)).allTopicNames())
                .get(topic)
                .partitions();
    }
}

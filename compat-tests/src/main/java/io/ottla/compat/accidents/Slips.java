package io.ottla.compat.accidents;

import io.ottla.compat.process.TargetSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.PolicyViolationException;

/** Accidents by a small mistake of an operator. Each returns the longest pause of writes afterwards. */
final class Slips {
    /** Several checks of the retention fall into this time. */
    private static final Duration CHECKS = Duration.ofSeconds(3);

    private Slips() {}

    /** Node 1 runs with 168 ms of retention in place of 168 hours. It follows, then leads, and is then corrected. */
    static Optional<Duration> retentionInWrongUnit(ThreeNodes nodes) throws Exception {
        TargetSettings right = nodes.node(1).settings();
        restartFirst(nodes, right.with("log.retention.ms", "168"));
        nodes.numbers().longestTimeToWrite(CHECKS);
        nodes.letFirstLead(Numbers.PARTITIONS.getFirst());
        Optional<Duration> pause = nodes.numbers().longestTimeToWrite(CHECKS);
        nodes.operator().finds("default-differs", 1);
        restartFirst(nodes, right);
        nodes.letFirstLead(Numbers.PARTITIONS.getFirst());
        return pause;
    }

    /** The same value is set for the running node 1, which leads. */
    static Optional<Duration> retentionOfOneBroker(ThreeNodes nodes) throws Exception {
        nodes.letFirstLead(Numbers.PARTITIONS.getFirst());
        var edit = new AlterConfigOp(new ConfigEntry("log.retention.ms", "168"), AlterConfigOp.OpType.SET);
        nodes.admin()
                .incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, "1"), List.of(edit)))
                .all()
                .get();
        Optional<Duration> pause = nodes.numbers().longestTimeToWrite(CHECKS);
        nodes.operator().finds("default-differs", 1);
        nodes.operator().runsCommandOf("default-differs");
        return pause;
    }

    /** Returns empty if a group has lost its offset. */
    static Optional<Duration> scriptForAllTopics(ThreeNodes nodes) throws Exception {
        Admin admin = nodes.admin();
        var offsets = Map.of(Numbers.PARTITIONS.getFirst(), new OffsetAndMetadata(7));
        List<String> groups = IntStream.range(0, 20).mapToObj(i -> "group-" + i).toList();
        for (String group : groups) {
            nodes.patience().await("a commit", () -> {
                admin.alterConsumerGroupOffsets(group, offsets).all().get();
                return true;
            });
        }
        String topic = "__consumer_offsets";
        int partitions = admin.describeTopics(List.of(topic))
                .allTopicNames()
                .get()
                .get(topic)
                .partitions()
                .size();
        goOnAfter(admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(partitions + 3)))
                .all());
        goOnAfter(admin.deleteTopics(List.of(topic)).all());
        Optional<Duration> pause = nodes.numbers().longestTimeToWrite(CHECKS);
        for (String group : groups) {
            if (!admin.listConsumerGroupOffsets(group)
                    .partitionsToOffsetAndMetadata()
                    .get()
                    .equals(offsets)) {
                return Optional.empty();
            }
        }
        return pause;
    }

    private static void goOnAfter(Future<?> request) throws InterruptedException, ExecutionException {
        try {
            request.get();
        } catch (ExecutionException failed) {
            if (!(failed.getCause() instanceof PolicyViolationException)) {
                throw failed;
            }
        }
    }

    /** Lets all nodes check their retention twice a second. */
    static boolean prepare(ThreeNodes nodes) {
        for (int id = 1; id <= 3; id++) {
            nodes.configure(
                    id,
                    nodes.node(id)
                            .settings()
                            .with("log.initial.task.delay.ms", "0")
                            .with("log.retention.check.interval.ms", "500"));
        }
        return true;
    }

    private static void restartFirst(ThreeNodes nodes, TargetSettings settings) throws InterruptedException {
        nodes.stop(1);
        nodes.configure(1, settings);
        nodes.start(1);
        nodes.awaitInSync();
    }
}

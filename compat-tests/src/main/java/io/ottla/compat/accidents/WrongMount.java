package io.ottla.compat.accidents;

import io.ottla.compat.Installation;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** A rebuilt node lacks the mount of the folder that is the store of tiered topics. A link stands for the mount. */
final class WrongMount {
    /** Several rounds of uploads and of local retention. */
    private static final Duration UNNOTICED = Duration.ofSeconds(5);

    private WrongMount() {}

    static boolean prepareStore(ThreeNodes nodes) throws IOException {
        for (int id = 1; id <= 3; id++) {
            mount(nodes, id);
            TargetSettings settings = nodes.node(id).settings();
            for (var one : tiering(nodes.node(id).kind(), mountPoint(nodes, id)).entrySet()) {
                settings = settings.with(one.getKey(), one.getValue());
            }
            nodes.configure(id, settings);
        }
        return true;
    }

    private static Map<String, String> tiering(TargetKind kind, Path store) {
        Map<String, String> settings = new HashMap<>(Map.of(
                "remote.log.storage.system.enable", "true",
                "remote.log.manager.task.interval.ms", "500",
                "log.retention.check.interval.ms", "500",
                "log.initial.task.delay.ms", "500"));
        settings.putAll(
                switch (kind) {
                    case OTTLA -> Map.of("rsm.config.storage.root", store.toString());
                    // Kafka ships no store. The build of bench fetches the one of its tests.
                    case REFERENCE ->
                        Map.of(
                                "remote.log.storage.manager.class.name",
                                "org.apache.kafka.server.log.remote.storage.LocalTieredStorage",
                                "remote.log.storage.manager.class.path",
                                Installation.root()
                                        .resolve("bench/target/kafka-folder-store.jar")
                                        .toString(),
                                "remote.log.metadata.manager.listener.name",
                                "PLAINTEXT",
                                "rsm.config.dir",
                                store.toString(),
                                "rlmm.config.remote.log.metadata.topic.num.partitions",
                                "1");
                });
        return settings;
    }

    /** Returns the time that a consumer needs for all records, once the store is mounted again. */
    static Optional<Duration> rebuiltWithout(ThreeNodes nodes) throws Exception {
        nodes.stop(1);
        nodes.formatAgain(1);
        Files.delete(mountPoint(nodes, 1));
        Files.createDirectory(mountPoint(nodes, 1));
        nodes.start(1);
        nodes.awaitInSync();
        nodes.letFirstLead(Numbers.PARTITIONS.getFirst());

        nodes.patience().await("tiering", () -> enableTiering(nodes));
        nodes.numbers().write(1_500);
        nodes.patience()
                .await("another leader to free its disk", () -> localStart(nodes, Numbers.PARTITIONS.get(1)) > 0);
        Thread.sleep(UNNOTICED);
        nodes.operator().finds("store-fails", 1);

        nodes.lose(mountPoint(nodes, 1));
        mount(nodes, 1);
        return nodes.numbers().read().pause();
    }

    private static boolean enableTiering(ThreeNodes nodes) throws ExecutionException, InterruptedException {
        List<AlterConfigOp> changes = List.of(
                new AlterConfigOp(new ConfigEntry("remote.storage.enable", "true"), AlterConfigOp.OpType.SET),
                new AlterConfigOp(new ConfigEntry("local.retention.ms", "500"), AlterConfigOp.OpType.SET));
        nodes.admin()
                .incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, Numbers.TOPIC), changes))
                .all()
                .get();
        return true;
    }

    private static long localStart(ThreeNodes nodes, TopicPartition partition)
            throws ExecutionException, InterruptedException {
        return nodes.admin()
                .listOffsets(Map.of(partition, OffsetSpec.earliestLocal()))
                .partitionResult(partition)
                .get()
                .offset();
    }

    private static Path mountPoint(ThreeNodes nodes, int id) {
        return nodes.node(id).settings().workFolder().resolve("store");
    }

    private static void mount(ThreeNodes nodes, int id) throws IOException {
        Path workFolder = Files.createDirectories(nodes.node(id).settings().workFolder());
        Files.createSymbolicLink(mountPoint(nodes, id), Files.createDirectories(workFolder.resolveSibling("store")));
    }
}

package io.ottla.broker.node.datafolder;

import static io.ottla.broker.node.datafolder.SmallCluster.get;

import io.ottla.testkit.Await;
import io.ottla.testkit.StoredFolders;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Makes and reads the sample of {@link StoredTieredClusterTest}. It has all of {@link ClusterSample} and of
 * {@link SampleGroups}, and also:
 *
 * <ul>
 *   <li>{@code archive}, whose first records and an aborted transaction are only in the folder {@code remote}. Its
 *       very first record is deleted
 *   <li>{@code forked}, of which node 1 keeps a record that an unclean election has cut off
 *   <li>{@code thin}, whose log on node 3 is empty, and marked as short in that node's ledgers
 * </ul>
 *
 * <p>To make the sample of a release, run this class with that release's jars in place of Ottla's main classes. Its
 * argument is the path of the sample, without {@code .zip} and {@code .txt}.
 */
final class TieredSample {
    static final TopicPartition ARCHIVE = new TopicPartition("archive", 0);
    static final String THIN = "thin";
    static final String FORKED = "forked";

    /** The end of the four transactions of {@link #ARCHIVE}. Each has a record and a marker. */
    static final long LOCAL_START = 8;

    private static final long LONGER_THAN_A_SEGMENT_MS = 10_000;

    private static final List<String> REPLICA_FOLDERS = List.of("1a", "1b", "2a", "2b", "3a", "3b");

    private TieredSample() {}

    /** The settings of the nodes, beyond those of {@link SampleNodes}. */
    static Map<String, String> settings(Path folder) {
        Map<String, String> settings = new HashMap<>();
        settings.put("rsm.config.storage.root", folder.resolve("remote").toString());
        settings.put("remote.log.manager.task.interval.ms", "100");
        for (String type : List.of("share", "streams")) {
            settings.put("group." + type + ".session.timeout.ms", SampleNodes.SESSION_MS);
            settings.put("group." + type + ".max.session.timeout.ms", SampleNodes.SESSION_MS);
        }
        return settings;
    }

    public static void main(String[] arguments) throws Exception {
        Path folder = Files.createTempDirectory("sample");
        Map<String, String> settings = settings(folder);
        settings.putAll(ClusterSample.CLEANING);
        settings.put("ottla.scrub.interval.ms", "1000");
        try (SampleNodes nodes = new SampleNodes(folder, ClusterSample.HOST)) {
            nodes.start(settings);
            fork(nodes);
            ClusterSample.fill(nodes);
            archive(nodes, folder);
            SampleGroups.fill(nodes);
            send(nodes, ARCHIVE.topic(), "local");
            create(nodes, new NewTopic(THIN, Map.of(0, List.of(1, 3))), Map.of());
            send(nodes, THIN, "on one disk");
            Files.write(Path.of(arguments[0] + ".txt"), read(nodes));
            shorten(nodes, folder);
        }
        StoredFolders.pack(folder, Path.of(arguments[0] + ".zip"));
        Folders.delete(folder);
    }

    private static void fork(SampleNodes nodes) throws Exception {
        Map<String, String> unclean = Map.of("min.insync.replicas", "1", "unclean.leader.election.enable", "true");
        create(nodes, new NewTopic(FORKED, Map.of(0, List.of(1, 2))), unclean);
        send(nodes, FORKED, "before the fork");
        nodes.stop(2);
        send(nodes, FORKED, "cut off");
        nodes.stop(1);
        nodes.start(2);
        send(nodes, FORKED, "after the fork");
        nodes.start(1);
        nodes.awaitAllInSync();
    }

    private static void archive(SampleNodes nodes, Path folder) throws Exception {
        create(
                nodes,
                new NewTopic(ARCHIVE.topic(), 1, (short) 3),
                Map.of("remote.storage.enable", "true", "segment.ms", "1000", "local.retention.ms", "1"));
        try (Producer<String, String> producer =
                        SmallCluster.producer(nodes.address(), Map.of("transactional.id", "archivist"));
                Admin admin = nodes.admin()) {
            producer.initTransactions();
            long timeMs = SmallCluster.FIRST_RECORD_MS;
            for (String value : List.of("deleted", "remote", SmallCluster.ABORTED, "remote too")) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>(ARCHIVE.topic(), 0, timeMs, null, value))
                        .get();
                if (value.equals(SmallCluster.ABORTED)) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                }
                timeMs += LONGER_THAN_A_SEGMENT_MS;
            }
            Await.until(() -> offset(admin, OffsetSpec.earliestLocal()) == LOCAL_START);
            Await.until(() -> REPLICA_FOLDERS.stream().noneMatch(name -> hasUploadedSegments(folder.resolve(name))));
            get(admin.deleteRecords(Map.of(ARCHIVE, RecordsToDelete.beforeOffset(2)))
                    .all());
            var topic = new ConfigResource(ConfigResource.Type.TOPIC, ARCHIVE.topic());
            set(admin, topic, Map.of("segment.ms", Long.toString(Long.MAX_VALUE), "local.retention.ms", "-2"));
        }
    }

    private static boolean hasUploadedSegments(Path data) {
        return LongStream.range(0, LOCAL_START)
                .anyMatch(offset -> Files.exists(data.resolve(ARCHIVE + "/%020d.log".formatted(offset))));
    }

    /** Node 3 starts without its record, and cannot copy it, since node 1 is away. */
    private static void shorten(SampleNodes nodes, Path folder) throws Exception {
        nodes.stop(3);
        nodes.stop(1);
        for (Path file : Folders.files(folder)) {
            boolean isOfThird = folder.relativize(file).toString().startsWith("3");
            if (isOfThird && file.endsWith(THIN + "-0/00000000000000000000.log")) {
                Files.write(file, new byte[0]);
            }
        }
        nodes.start(3);
    }

    static void create(SampleNodes nodes, NewTopic topic, Map<String, String> configs) {
        Map<String, String> all = new HashMap<>(configs);
        all.put("retention.ms", "-1");
        try (Admin admin = nodes.admin()) {
            get(admin.createTopics(List.of(topic.configs(all))).all());
        }
    }

    static void set(Admin admin, ConfigResource resource, Map<String, String> configs) {
        var changes = configs.entrySet().stream()
                .map(entry ->
                        new AlterConfigOp(new ConfigEntry(entry.getKey(), entry.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        get(admin.incrementalAlterConfigs(Map.of(resource, changes)).all());
    }

    /** Writes the values to partition 0, as one batch. */
    static void send(SampleNodes nodes, String topic, String... values) throws Exception {
        try (Producer<String, String> producer = SmallCluster.producer(nodes.address(), Map.of("linger.ms", 60_000))) {
            var sent = List.of(values).stream()
                    .map(value ->
                            producer.send(new ProducerRecord<>(topic, 0, SmallCluster.FIRST_RECORD_MS, null, value)))
                    .toList();
            producer.flush();
            sent.getLast().get();
        }
    }

    /** An offset of the tiered topic. */
    static long offset(Admin admin, OffsetSpec which) {
        return get(admin.listOffsets(Map.of(ARCHIVE, which)).partitionResult(ARCHIVE))
                .offset();
    }

    /** All that clients find in the cluster, as sorted lines. */
    static List<String> read(SampleNodes nodes) throws Exception {
        List<String> found = new ArrayList<>(ClusterSample.read(nodes));
        try (Admin admin = nodes.admin()) {
            found.add(ARCHIVE + " is local from " + offset(admin, OffsetSpec.earliestLocal()));
            found.addAll(SampleGroups.read(admin));
        }
        return found.stream().sorted().toList();
    }
}

package io.ottla.broker.cluster;

import io.ottla.controller.driver.StoredMetadata;
import io.ottla.controller.image.AbsentLog;
import io.ottla.controller.image.ClusterImage;
import io.ottla.storage.disk.FileDisk;
import io.ottla.testkit.Await;
import io.ottla.testkit.StoredFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Makes the sample of release 1.3.0 for {@code StoredRegistrationTest}: the whole metadata log of a cluster, and its last
 * snapshot. The topic "orders" gets five records in its second leader epoch, and then broker 3 stops.
 */
public final class AbsentReplicaSample {
    public static final String METADATA_LOG = "__cluster_metadata-0";
    public static final String SNAPSHOT = ".checkpoint";

    private static final String TOPIC = "orders";

    private AbsentReplicaSample() {}

    /** Writes a sample. The arguments are an empty folder, and the file to write. */
    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[0]);
        Path first = folder.resolve("broker-1");
        try (OttlaCluster cluster = OttlaCluster.start(
                        folder,
                        List.of(0, 0, 0),
                        (id, settings) -> settings.set("metadata.log.max.record.bytes.between.snapshots", "1"));
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            admin.createTopics(List.of(new NewTopic(TOPIC, Map.of(0, List.of(2, 1, 3)))))
                    .all()
                    .get();
            cluster.stop(2);
            cluster.restart(2);
            Await.until(() -> imageIn(first)
                            .topics()
                            .topic(TOPIC)
                            .partitions()
                            .get(0)
                            .isr()
                            .size()
                    == 3);
            produce(cluster);
            cluster.stop(3);
            Await.until(() -> !notesIn(first).isEmpty());
            cluster.stop(2);
            cluster.stop(1);
            pack(first, Path.of(arguments[1]));
        }
    }

    private static void pack(Path folder, Path zip) throws IOException {
        List<Path> snapshots = filesIn(folder, SNAPSHOT);
        for (Path older : snapshots.subList(0, snapshots.size() - 1)) {
            Files.delete(older);
        }
        StoredFolders.pack(folder.resolve(METADATA_LOG), zip);
    }

    private static void produce(OttlaCluster cluster) throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrapServers());
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < 5; i++) {
                producer.send(new ProducerRecord<>(TOPIC, "order")).get();
            }
        }
    }

    public static ClusterImage imageIn(Path folder) throws IOException {
        return StoredMetadata.in(FileDisk.forThisSystem(), folder, "unused").orElseThrow();
    }

    public static List<AbsentLog> notesIn(Path folder) throws IOException {
        return imageIn(folder).topics().topic(TOPIC).partitions().get(0).absentLogs();
    }

    /** The sorted files of the metadata log whose names have this ending. */
    public static List<Path> filesIn(Path folder, String ending) throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve(METADATA_LOG))) {
            return files.filter(file -> file.toString().endsWith(ending))
                    .sorted()
                    .toList();
        }
    }
}

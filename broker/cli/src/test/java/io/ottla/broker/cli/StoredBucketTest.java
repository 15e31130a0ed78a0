package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.FileDisk;
import io.ottla.storage.object.FolderStore;
import io.ottla.storage.remote.Bucket;
import io.ottla.storage.remote.RemoteCatalog;
import io.ottla.storage.remote.RemoteKeys;
import io.ottla.storage.remote.RemotePartition;
import io.ottla.testkit.Await;
import io.ottla.testkit.StoredFolders;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a bucket of release 2.0.0, whose segment has a record that arrived long after its timestamp. {@link #main} made the
 * sample, and it is never made anew.
 */
class StoredBucketTest {
    private static final String TOPIC = BrokerOnBucket.ORDERS.topic();
    private static final long ARRIVED_MS = 1_799_532_647_646L;

    /** Writes a sample. The arguments are an empty folder, and the file to write. */
    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[0]);
        Map<String, String> tiered = Map.of("remote.storage.enable", "true", "segment.bytes", "1048576");
        try (var node = new BrokerOnBucket(folder, settings -> settings.set("ottla.defaults", "ottla"));
                var producer = node.producer(Map.of())) {
            node.admin
                    .createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1).configs(tiered)))
                    .all()
                    .get();
            BrokerOnBucket.send(producer);
            BrokerOnBucket.send(producer);
            Await.until(() -> !node.segments().isEmpty());
        }
        StoredFolders.pack(folder.resolve("bucket"), Path.of(arguments[1]));
    }

    @Test
    void theSegmentKeepsItsArrival(@TempDir Path folder) throws IOException {
        StoredFolders.unpack(getClass().getResourceAsStream("/datafolder/bucket-2.0.0.zip"), folder);
        Bucket bucket =
                new Bucket(new FolderStore(FileDisk.forThisSystem(), folder, new Random(1)), new RemoteKeys(""));
        var partition = new RemotePartition(TOPIC, bucket.topics().firstKey(), 0);

        assertThat(bucket.list(partition, RemoteCatalog.EMPTY).catalog().segments())
                .singleElement()
                .satisfies(segment -> {
                    assertThat(segment.maxTimestampMs()).isEqualTo(1_000_000);
                    assertThat(segment.arrivedMs()).isEqualTo(ARRIVED_MS);
                });
    }
}

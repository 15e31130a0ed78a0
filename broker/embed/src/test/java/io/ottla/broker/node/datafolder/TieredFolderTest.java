package io.ottla.broker.node.datafolder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.BrokerStartException;
import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.net.LogLines;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.record.MetadataBatches;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.testkit.FreePorts;
import io.ottla.wire.batch.BatchCursor;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.record.metadata.ConfigRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node does not start on the logs of a tiered topic, and leaves its folder as it is. */
@Tag("full")
@Timeout(300)
class TieredFolderTest {
    private final int controllerPort = FreePorts.pick();

    @TempDir
    private Path folder;

    @Test
    void aSingleNodeNamesAllTieredTopics() throws Exception {
        Settings single = SmallCluster.settings(folder).build();
        create(single, "clicks", "once", "orders", "plain");
        setTiering(folder, "orders", "true");
        setTiering(folder, "clicks", " TRUE");
        setTiering(folder, "once", "true");
        setTiering(folder, "once", null);
        setTiering(folder, "plain", "false");

        assertRefused(single, folder, "clicks, orders");

        Folders.delete(folder.resolve("clicks-0"));
        Folders.delete(folder.resolve("orders-0"));
        Ottla.start(single).close();
        assertThat(folder.resolve("orders-0")).doesNotExist();
    }

    @Test
    void aBrokerWithoutAControllerGoesByItsCopyOfTheMetadata() throws Exception {
        Settings controller = node(1, "controller", "CONTROLLER://127.0.0.1:" + controllerPort);
        Settings broker = node(2, "broker", "PLAINTEXT://127.0.0.1:0");
        try (Ottla unused = Ottla.start(controller)) {
            create(broker, "orders");
        }
        setTiering(folder.resolve("controller"), "orders", "true");

        // This start learns of the setting only from the controller.
        try (Ottla unused = Ottla.start(controller);
                LogLines log = new LogLines("io.ottla.broker.data.logs")) {
            Ottla.start(broker).close();
            assertThat(log.everything()).contains("Did not open orders-0: its topic has remote.storage.enable=true");

            assertRefused(broker, folder.resolve("broker"), "orders");
        }
    }

    private Settings node(int id, String role, String listener) {
        return Settings.builder()
                .set("node.id", Integer.toString(id))
                .set("process.roles", role)
                .set("listeners", listener)
                .set("controller.quorum.voters", "1@127.0.0.1:" + controllerPort)
                .newClusterId("mHe2kCF7SS-2sNbl2XVqRA")
                .data(folder.resolve(role))
                .build();
    }

    private static void assertRefused(Settings settings, Path data, String topics) throws IOException {
        Map<Path, Integer> before = Folders.contents(data);
        assertThatThrownBy(() -> Ottla.start(settings).close())
                .isInstanceOf(BrokerStartException.class)
                .hasMessageContaining("topics with remote.storage.enable=true: " + topics + ". ");
        assertThat(Folders.contents(data)).isEqualTo(before);
    }

    private static void create(Settings settings, String... topics) throws Exception {
        try (Ottla broker = Ottla.start(settings);
                Producer<String, String> producer = SmallCluster.producer(broker.bootstrapServers(), Map.of())) {
            for (String topic : topics) {
                producer.send(new ProducerRecord<>(topic, "value")).get();
            }
        }
    }

    /** Appends to the metadata log of a stopped node, since only a controller of Kafka accepts this setting. */
    private static void setTiering(Path data, String topic, String value) throws IOException {
        Path file = data.resolve("__cluster_metadata-0/00000000000000000000.log");
        ConfigRecord config = new ConfigRecord()
                .resourceType(ConfigResource.Type.TOPIC.id())
                .resourceName(topic)
                .name("remote.storage.enable")
                .value(value);
        ByteBuffer batch = MetadataBatches.atomic(List.of(new VersionedRecord(config, 0)), 1_000);
        BatchCursor earlier = new BatchCursor(ByteBuffer.wrap(Files.readAllBytes(file)));
        while (earlier.advance()) {
            RecordBatch.at(batch, 0).stampBaseOffset(earlier.batch().nextOffset());
            RecordBatch.at(batch, 0).stampLeaderEpoch(earlier.batch().partitionLeaderEpoch());
        }
        try (FileChannel log = FileChannel.open(file, StandardOpenOption.APPEND)) {
            log.write(batch);
        }
    }
}

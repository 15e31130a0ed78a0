package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code ottla status} shows the background work of a single node, and what its scrub finds. */
@Tag("full")
@Timeout(180)
class StatusOfWorkTest {
    private static final String ANY_DISK = "--ignore=disk-fills";
    private static final String RATE = "replica.alter.log.dirs.io.max.bytes.per.second";

    @TempDir
    private Path folder;

    private Ottla start(String key, String value) throws Exception {
        Ottla broker = Ottla.start(Settings.builder()
                .set("log.dirs", folder.resolve("a") + "," + folder.resolve("b"))
                .set("listeners", "PLAINTEXT://localhost:0")
                .set(key, value)
                .build());
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", broker.bootstrapServers()),
                new StringSerializer(),
                new StringSerializer())) {
            for (int i = 0; i < 4; i++) {
                producer.send(new ProducerRecord<>("t", 0, "", "v".repeat(10_000)))
                        .get();
            }
        }
        return broker;
    }

    private Path dir(boolean hasLog) {
        return folder.resolve(Files.exists(folder.resolve("a/t-0")) == hasLog ? "a" : "b");
    }

    @Test
    void aMoveShowsItsProgress() throws Exception {
        try (Ottla broker = start(RATE, "1");
                Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
            Path target = dir(false);
            admin.alterReplicaLogDirs(Map.of(new TopicPartitionReplica("t", 0, 1), target.toString()))
                    .all()
                    .get();
            StatusRun.until(
                    0, "Work          broker 1: move of t-0, 25 % of 40 KiB", broker.bootstrapServers(), ANY_DISK);
            StatusRun.until(0, "\"kind\":\"move\",\"topic\":\"t\"", broker.bootstrapServers(), ANY_DISK, "--json");

            var lifted = new AlterConfigOp(new ConfigEntry(RATE, "1000000000"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, "1"), List.of(lifted)))
                    .all()
                    .get();
            StatusRun.until(0, "\"work\":[]", broker.bootstrapServers(), ANY_DISK, "--json");
            assertThat(dir(true)).isEqualTo(target);
        }
    }

    @Test
    void aSingleNodeFindsDamageThatNoClientReads() throws Exception {
        try (Ottla broker = start("ottla.scrub.interval.ms", "100");
                var segment =
                        FileChannel.open(dir(true).resolve("t-0/00000000000000000000.log"), StandardOpenOption.WRITE)) {
            segment.write(ByteBuffer.allocate(1), 500);
            StatusRun.until(2, "1 damaged log on broker 1", broker.bootstrapServers(), ANY_DISK);
        }
    }
}

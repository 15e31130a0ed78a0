package io.ottla.compat.formats;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.FolderOwner;
import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.Guarantee;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Brokers of Ottla and of Kafka use one data folder in turn. Each finds the topics, configs and records that the others
 * left, and adds more. One idempotent producer sends to all of them. So each broker must know the producer's last
 * sequence number.
 */
@Guarantee("handover")
class HandoverTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @MethodSource("io.ottla.compat.FolderOwner#handovers")
    void eachBrokerFindsTheDataOfThePreviousOne(List<FolderOwner> chain, boolean killed) throws Exception {
        TargetSettings settings = TargetSettings.in(folder);
        Producer<String, String> traveller = null;
        Contents left = null;
        try {
            for (int step = 0; step < chain.size(); step++) {
                try (Target target = chain.get(step).create(settings)) {
                    target.start();
                    if (left == null) {
                        traveller = Clients.producer(target, Map.of("delivery.timeout.ms", 300_000));
                    } else {
                        assertThat(Contents.of(target)).isEqualTo(left);
                    }
                    fill(target, step);
                    if (!killed) {
                        trim(target, step);
                    }
                    travel(traveller, step);
                    left = Contents.of(target);
                    if (killed) {
                        target.kill();
                    } else {
                        target.stop();
                    }
                }
            }
        } finally {
            if (traveller != null) {
                traveller.close(Duration.ZERO);
            }
        }
    }

    /** Sends records one by one, and checks that each is appended once and in order. */
    private static void travel(Producer<String, String> traveller, int step)
            throws ExecutionException, InterruptedException {
        for (int i = 0; i < 20; i++) {
            long offset = traveller
                    .send(new ProducerRecord<>("travelled", 0, null, "step " + step + " " + i))
                    .get()
                    .offset();
            assertThat(offset).isEqualTo(20L * step + i);
        }
    }

    private static void fill(Target target, int step) throws Exception {
        for (String compression : List.of("none", "gzip", "snappy", "lz4", "zstd")) {
            String topic = "step-" + step + "-" + compression;
            Clients.createTopic(target, topic, 2, Map.of("compression.type", "producer", "retention.ms", "-1"));
            try (Producer<String, String> producer =
                    Clients.producer(target, Map.of("compression.type", compression, "linger.ms", 20))) {
                for (int i = 0; i < 200; i++) {
                    var record = new ProducerRecord<>(topic, i % 2, 1_600_000_000_000L + i, "key " + i, "value " + i);
                    record.headers().add("h", ("header " + i).getBytes(StandardCharsets.UTF_8));
                    var unused = producer.send(record);
                }
            }
        }
        try (Admin admin = Clients.admin(target)) {
            Clients.createTopic(target, "step-" + step + "-passing", 1, Map.of());
            Clients.get(admin.deleteTopics(List.of("step-" + step + "-passing")).all());
            ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "step-" + step + "-zstd");
            ClusterConfigs.set(admin, topic, "max.message.bytes", "20000" + step);
            ClusterConfigs.change(admin, step);
        }
    }

    /**
     * Deletes some records. Call this only before a clean stop. Brokers store the start of a log once a minute, so a
     * kill could bring the records back.
     */
    private static void trim(Target target, int step) {
        TopicPartition trimmed = new TopicPartition("step-" + step + "-zstd", 1);
        try (Admin admin = Clients.admin(target)) {
            Clients.get(admin.deleteRecords(Map.of(trimmed, RecordsToDelete.beforeOffset(30)))
                    .all());
        }
    }
}

package io.ottla.broker.status.lag;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.monitoring.scrape.Scrapes;
import io.ottla.broker.net.tls.TestStores;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A single node with TLS reads the lags of its groups from logs that it has not read since its start. */
@Timeout(120)
@Tag("long")
class OwnLagsTest {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final long HOUR_MS = 3_600_000;

    @TempDir
    private Path folder;

    @Test
    void theAgeIsThatOfTheNextRecordThatAConsumerWouldGet() throws Exception {
        Map<String, String> tls = tls();
        try (Ottla broker = start(tls)) {
            Map<String, Object> client = new HashMap<>(tls);
            client.put("bootstrap.servers", broker.bootstrapServers());
            client.put("security.protocol", "SSL");
            writeTransactions(client, 30, 20, 10);
            try (Admin admin = Admin.create(client)) {
                admin.deleteRecords(Map.of(PARTITION, RecordsToDelete.beforeOffset(2)))
                        .all()
                        .get();
                commit(admin, "atDeleted", 0);
                commit(admin, "atMarker", 3);
                commit(admin, "atRecord", 4);
                commit(admin, "atLastMarker", 5);
            }
        }
        try (Ottla broker = start(tls)) {
            assertThat(ageMs(broker, "atDeleted") / HOUR_MS).isEqualTo(20);
            assertThat(ageMs(broker, "atRecord") / HOUR_MS).isEqualTo(10);
            assertThat(ageMs(broker, "atLastMarker")).isZero();
            assertThat(ageMs(broker, "atMarker") / HOUR_MS).isEqualTo(10);
        }
    }

    private Ottla start(Map<String, String> tls) {
        Map<String, String> settings = new HashMap<>(tls);
        settings.put("listeners", "SSL://localhost:0");
        settings.put("inter.broker.listener.name", "SSL");
        settings.put("log.dirs", folder.resolve("data").toString());
        settings.put("offsets.topic.num.partitions", "1");
        settings.put("transaction.state.log.num.partitions", "1");
        settings.put("ottla.metrics.listener", "localhost:0");
        return Ottla.start(Settings.builder(settings).build());
    }

    /** Writes a record of each age, and a marker after it. */
    private static void writeTransactions(Map<String, Object> client, int... agesHours) {
        Map<String, Object> settings = new HashMap<>(client);
        settings.put("transactional.id", "writer");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            for (int hours : agesHours) {
                producer.beginTransaction();
                long timestamp = System.currentTimeMillis() - hours * HOUR_MS;
                var unused = producer.send(new ProducerRecord<>(PARTITION.topic(), 0, timestamp, "key", "value"));
                producer.commitTransaction();
            }
        }
    }

    private static void commit(Admin admin, String group, long offset) throws Exception {
        admin.alterConsumerGroupOffsets(group, Map.of(PARTITION, new OffsetAndMetadata(offset)))
                .all()
                .get();
    }

    private static long ageMs(Ottla broker, String group) throws Exception {
        String series = "ottla_group_lag_seconds{group=\"" + group + "\",topic=\"t\"} ";
        return Scrapes.await(broker, series).stream()
                .filter(line -> line.startsWith(series))
                .mapToLong(line -> Math.round(1_000 * Double.parseDouble(line.substring(series.length()))))
                .sum();
    }

    private Map<String, String> tls() throws Exception {
        TestStores stores = new TestStores(folder);
        Path keys = stores.keys("node");
        return Map.of(
                "ssl.keystore.type",
                "PKCS12",
                "ssl.keystore.location",
                keys.toString(),
                "ssl.keystore.password",
                TestStores.PASSWORD,
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                stores.certificate(keys).toString());
    }
}

package io.ottla.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.net.LogLines;
import io.ottla.broker.net.tls.TestStores;
import io.ottla.broker.net.tls.TlsLibrary;
import io.ottla.testkit.Guarantee;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests three nodes with TLS on all listeners. */
@Timeout(120)
@Tag("full")
class TlsClusterTest {
    private static final int RECORD_BYTES = 500_000;

    @TempDir
    private Path folder;

    /** Also tests TLS between brokers: a record is acknowledged only after the other two brokers have fetched it. */
    @Test
    @Guarantee("authentication")
    void recordsAreReplicatedAndReadOverMutualTls() throws Exception {
        TestStores stores = new TestStores(folder);
        Path keys = stores.keys("node");
        Map<String, String> tls = tls(keys, stores.certificate(keys));
        try (ThreeNodes cluster = new ThreeNodes(folder)) {
            Map<String, Object> client = start(cluster, tls, "required");
            produceAndRead(client);

            client.keySet().removeIf(key -> key.startsWith("ssl.keystore"));
            client.put("request.timeout.ms", 20_000);
            try (Admin stranger = Admin.create(client)) {
                assertThatThrownBy(() -> stranger.listTopics().names().get(60, TimeUnit.SECONDS))
                        .isInstanceOf(ExecutionException.class)
                        .hasCauseInstanceOf(SslAuthenticationException.class);
            }
        }
    }

    @Test
    void recordsAreReplicatedAndReadWithBoringSsl() throws Exception {
        TestStores stores = new TestStores(folder);
        Path keys = stores.keys("node");
        TlsLibrary.BORING_SSL.choose();
        try (LogLines log = new LogLines("io.ottla.broker.net.tls");
                ThreeNodes cluster = new ThreeNodes(folder)) {
            produceAndRead(start(cluster, tls(keys, stores.certificate(keys)), "none"));
            // The first node finds the others down, which is no reason to change to Java.
            assertThat(log.everything()).contains("uses BoringSSL").doesNotContain("Java's TLS");
        } finally {
            TlsLibrary.JAVA.choose();
        }
    }

    /** Returns the settings for a client. */
    private static Map<String, Object> start(ThreeNodes cluster, Map<String, String> tls, String clientAuth)
            throws Exception {
        cluster.more.putAll(tls);
        cluster.more.putAll(Map.of(
                "ssl.client.auth", clientAuth,
                "listener.security.protocol.map", "INSIDE:SSL,CONTROLLER:SSL",
                "inter.broker.listener.name", "INSIDE"));
        cluster.start(ThreeNodes.Voters.DYNAMIC, "broker,controller", "INSIDE://localhost:0");

        Map<String, Object> client = new HashMap<>(tls);
        client.put("bootstrap.servers", cluster.nodes.getFirst().bootstrapServers());
        client.put("security.protocol", "SSL");
        return client;
    }

    private static Map<String, String> tls(Path keys, Path trusted) {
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
                trusted.toString());
    }

    private static void produceAndRead(Map<String, Object> client) throws Exception {
        byte[] value = new byte[RECORD_BYTES];
        try (Admin admin = Admin.create(client);
                KafkaProducer<byte[], byte[]> producer =
                        new KafkaProducer<>(client, new ByteArraySerializer(), new ByteArraySerializer());
                KafkaConsumer<byte[], byte[]> consumer =
                        new KafkaConsumer<>(client, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            NewTopic topic = new NewTopic("t", 3, (short) 3).configs(Map.of("min.insync.replicas", "3"));
            admin.createTopics(List.of(topic)).all().get(60, TimeUnit.SECONDS);
            for (int partition = 0; partition < 3; partition++) {
                producer.send(new ProducerRecord<>("t", partition, null, value)).get(60, TimeUnit.SECONDS);
            }
            List<TopicPartition> partitions =
                    List.of(new TopicPartition("t", 0), new TopicPartition("t", 1), new TopicPartition("t", 2));
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            int read = 0;
            while (read < 3) {
                for (var record : consumer.poll(Duration.ofSeconds(1))) {
                    assertThat(record.value()).isEqualTo(value);
                    read++;
                }
            }
        }
    }
}

package io.ottla.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.security.kerberos.TestKerberos;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes that log in to each other by Kerberos, as brokers and as controllers. */
@Timeout(120)
@Tag("full")
class KerberosClusterTest {
    @TempDir
    private Path folder;

    /** A record is acknowledged when the other two brokers have fetched it. To fetch it, they must log in. */
    @Test
    void recordsAreReplicatedBetweenNodesThatLogIn() throws Exception {
        try (TestKerberos kerberos = new TestKerberos(Files.createDirectory(folder.resolve("kerberos")));
                ThreeNodes cluster = new ThreeNodes(folder)) {
            cluster.more.put("listener.security.protocol.map", "INSIDE:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT");
            cluster.more.put("inter.broker.listener.name", "INSIDE");
            cluster.more.put("sasl.mechanism.controller.protocol", "GSSAPI");
            cluster.more.put("connections.max.reauth.ms", "2000");
            cluster.more.put("listener.name.inside.gssapi.sasl.jaas.config", kerberos.login("kafka/localhost"));
            // The nodes connect to the controllers at 127.0.0.1, and so ask Kerberos for a service of this name.
            cluster.more.put("listener.name.controller.gssapi.sasl.jaas.config", kerberos.login("kafka/127.0.0.1"));
            cluster.start(ThreeNodes.Voters.DYNAMIC, "broker,controller", "INSIDE://localhost:0");
            Map<String, Object> client = Map.of(
                    "bootstrap.servers",
                    cluster.nodes.getFirst().bootstrapServers(),
                    "security.protocol",
                    "SASL_PLAINTEXT",
                    "sasl.kerberos.service.name",
                    "kafka",
                    "sasl.jaas.config",
                    kerberos.login("alice"));
            NewTopic topic = new NewTopic("t", 1, (short) 3).configs(Map.of("min.insync.replicas", "3"));
            try (Admin admin = Admin.create(client)) {
                admin.createTopics(List.of(topic)).all().get(60, TimeUnit.SECONDS);
            }
            try (KafkaProducer<String, String> producer =
                    new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
                assertThat(producer.send(new ProducerRecord<>("t", "value"))
                                .get(60, TimeUnit.SECONDS)
                                .offset())
                        .isZero();
            }
        }
    }
}

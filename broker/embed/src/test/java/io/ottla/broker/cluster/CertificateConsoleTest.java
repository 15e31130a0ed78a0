package io.ottla.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.schemas.http.RegistryClient;
import io.ottla.broker.schemas.http.TestCertificates;
import io.ottla.testkit.Await;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the console of one broker acts at the other brokers for a user with a certificate. */
@Timeout(180)
@Tag("full")
class CertificateConsoleTest {
    private static final List<String> TOPICS = List.of("own", "foreign");

    @Test
    void eachBrokerGivesTheConsoleTheRightsOfItsUser(@TempDir Path folder) throws Exception {
        var certificates = new TestCertificates(folder, "node", "alice");
        try (ThreeNodes cluster = new ThreeNodes(folder)) {
            cluster.more.putAll(certificates.settings());
            cluster.more.putAll(Map.of(
                    "listener.security.protocol.map", "INSIDE:PLAINTEXT,EXT:SSL,CONTROLLER:PLAINTEXT",
                    "inter.broker.listener.name", "INSIDE",
                    "ssl.client.auth", "required",
                    "ottla.console.listener", ":0",
                    "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                    "super.users", "User:ANONYMOUS;User:node"));
            cluster.start(ThreeNodes.Voters.STATIC, "broker,controller", "INSIDE://localhost:0,EXT://localhost:0");
            Ottla first = cluster.nodes.getFirst().running();
            fill("localhost:" + first.endpoints().getFirst().port());
            RegistryClient alice =
                    certificates.clientOf("https://" + first.consoleEndpoint().orElseThrow(), Optional.of("alice"));

            Await.until(() -> alice.get("/api/topics/own/messages").contains("record of own"));
            assertThat(alice.get("/api/topics/foreign/messages"))
                    .startsWith("403 ")
                    .doesNotContain("record of");
        }
    }

    /** Puts both topics on broker 2. Alice may describe both, and read only her own. */
    private static void fill(String address) throws Exception {
        Map<String, Object> client = Map.of("bootstrap.servers", address);
        try (Admin admin = Admin.create(client);
                var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            admin.createAcls(List.of(grant("own", AclOperation.READ), grant("foreign", AclOperation.DESCRIBE)))
                    .all()
                    .get();
            for (String topic : TOPICS) {
                admin.createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(2)))))
                        .all()
                        .get();
                producer.send(new ProducerRecord<>(topic, "record of " + topic)).get();
            }
        }
    }

    private static AclBinding grant(String topic, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                new AccessControlEntry("User:alice", "*", operation, AclPermissionType.ALLOW));
    }
}

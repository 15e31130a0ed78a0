package io.ottla.compat.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.compat.OnBothTargets;
import io.ottla.compat.badinput.RawConnection;
import io.ottla.compat.badinput.Requests;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Quorum;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A missing topic is created when a client uses it, unless the client forbids that. */
class AutoCreationTest extends OnBothTargets {
    private static final int BROKER_WITH_REPLICAS = 2;
    private static final int BROKER_WITH_PARTITIONS = 3;

    private record Layout(int partitions, int replicas) {}

    @Test
    void aProducerCreatesATopic() throws Exception {
        String topic = uniqueTopic("auto-produced");
        try (Producer<String, String> producer = Clients.producer(target, Map.of())) {
            assertThat(producer.send(new ProducerRecord<>(topic, "v")).get().offset())
                    .isZero();
        }
        try (Admin admin = Clients.admin(target)) {
            var described = Clients.get(admin.describeTopics(List.of(topic)).allTopicNames());
            assertThat(described.get(topic).partitions()).hasSize(1);
        }
    }

    @Test
    void aConsumerCanForbidTheCreation() {
        String topic = uniqueTopic("auto-forbidden");
        try (Consumer<String, String> consumer = Clients.consumer(target, Map.of("allow.auto.create.topics", false));
                Admin admin = Clients.admin(target)) {
            assertThat(consumer.partitionsFor(topic)).isNullOrEmpty();
            assertThat(Clients.get(admin.listTopics().names())).doesNotContain(topic);
        }
    }

    @Test
    void aConsumerCreatesATopic() {
        String topic = uniqueTopic("auto-consumed");
        try (Consumer<String, String> consumer = Clients.consumer(target, Map.of("auto.offset.reset", "earliest"));
                Admin admin = Clients.admin(target)) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            Await.until(Duration.ofMinutes(1), () -> topic + " to be created", () -> {
                consumer.poll(Duration.ofMillis(100));
                return Clients.get(admin.listTopics().names()).contains(topic);
            });
        }
    }

    /** KIP-1211. The controller has {@code num.partitions=5}, and each of the two brokers sets one key. */
    @Test
    void aKeyInTheBrokersFileOverridesTheControllersOnlyForFirstUse(@TempDir Path folder) throws IOException {
        try (ProcessCluster cluster = ProcessCluster.in(folder)
                        .kind(target.kind())
                        .controllers(1)
                        .quorum(Quorum.STATIC)
                        .configure(AutoCreationTest::withOwnDefaults)
                        .create();
                Admin admin = Clients.admin(cluster.node(BROKER_WITH_REPLICAS))) {
            cluster.format();
            cluster.launch(cluster.ids());
            cluster.awaitReady(List.of(BROKER_WITH_REPLICAS, BROKER_WITH_PARTITIONS));
            Await.until(() -> Clients.get(admin.describeCluster().nodes()).size() == 2);

            use(cluster.node(BROKER_WITH_REPLICAS), "replicated");
            use(cluster.node(BROKER_WITH_PARTITIONS), "narrow");
            Clients.get(admin.createTopics(List.of(new NewTopic("requested", Optional.empty(), Optional.empty())))
                    .all());

            assertThat(layoutOf(admin, "replicated")).isEqualTo(new Layout(5, 2));
            assertThat(layoutOf(admin, "narrow")).isEqualTo(new Layout(1, 1));
            assertThat(layoutOf(admin, "requested")).isEqualTo(new Layout(5, 1));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"num.partitions", "default.replication.factor"})
    void theDefaultsCannotChangeWhileTheBrokerRuns(String key) {
        var change = List.of(new AlterConfigOp(new ConfigEntry(key, "2"), AlterConfigOp.OpType.SET));
        try (Admin admin = Clients.admin(target)) {
            for (String broker : List.of("", TargetSettings.NODE_ID)) {
                var resource = new ConfigResource(ConfigResource.Type.BROKER, broker);
                assertThatThrownBy(() -> admin.incrementalAlterConfigs(Map.of(resource, change))
                                .all()
                                .get())
                        .hasCauseInstanceOf(InvalidRequestException.class);
            }
        }
    }

    private static TargetSettings withOwnDefaults(TargetSettings node) {
        return switch (node.nodeId()) {
            case BROKER_WITH_REPLICAS -> node.with("default.replication.factor", "2");
            // A value in the file counts even if it equals the key's default.
            case BROKER_WITH_PARTITIONS -> node.with("num.partitions", "1");
            default ->
                node.with("process.roles", "controller")
                        .with("listeners", "CONTROLLER://" + node.controllerAddress())
                        .without("advertised.listeners")
                        .with("num.partitions", "5");
        };
    }

    /** Sends one request for the topic's metadata. A client could ask another broker. */
    private static void use(Target broker, String topic) throws IOException {
        var request = new MetadataRequestData()
                .setTopics(List.of(new MetadataRequestTopic().setName(topic)))
                .setAllowAutoTopicCreation(true);
        try (RawConnection connection = new RawConnection(broker)) {
            connection.sendFrame(Requests.frame(ApiKeys.METADATA, ApiKeys.METADATA.latestVersion(), request));
            assertThat(connection.receiveFrame()).isPresent();
        }
    }

    private static Layout layoutOf(Admin admin, String topic) {
        Await.until(() -> Clients.get(admin.listTopics().names()).contains(topic));
        var partitions = Clients.ask(() -> admin.describeTopics(List.of(topic)).allTopicNames())
                .get(topic)
                .partitions();
        return new Layout(partitions.size(), partitions.getFirst().replicas().size());
    }
}

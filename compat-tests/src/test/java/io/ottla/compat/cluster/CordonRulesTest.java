package io.ottla.compat.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the controller's rules for {@code cordoned.log.dirs}. All steps share one node, since a start is slow. */
class CordonRulesTest {
    private static final ConfigResource BROKER = new ConfigResource(ConfigResource.Type.BROKER, "1");

    @ParameterizedTest
    @MethodSource("io.ottla.compat.OwnTarget#kinds")
    void onlyTheBrokerSetsACordonAndThenTakesNoAssignedReplicas(TargetKind kind, @TempDir Path folder)
            throws IOException {
        try (ProcessCluster cluster =
                        ProcessCluster.in(folder).size(1).kind(kind).start();
                Admin broker = Clients.admin(cluster.node(1));
                Admin controller = atController(cluster.node(1))) {
            Clients.createTopic(cluster.node(1), "old", 1, Map.of());
            assertThat(cordon(controller, OpType.SET, "*")).isEqualTo(Errors.INVALID_CONFIG);
            assertThat(cordon(controller, OpType.APPEND, "*")).isEqualTo(Errors.INVALID_CONFIG);
            assertThat(cordon(broker, OpType.SET, "*")).isEqualTo(Errors.NONE);

            Await.until(() -> validateAssignment(broker) == Errors.INVALID_REPLICA_ASSIGNMENT);
            NewPartitions growth = NewPartitions.increaseTo(2, List.of(List.of(1)));
            assertThat(errorOf(broker.createPartitions(Map.of("old", growth)).all()))
                    .isEqualTo(Errors.INVALID_REPLICA_ASSIGNMENT);

            assertThat(cordon(controller, OpType.SET, "*")).isEqualTo(Errors.NONE);
            assertThat(cordon(controller, OpType.SET, "*,/other")).isEqualTo(Errors.INVALID_CONFIG);
            assertThat(cordon(controller, OpType.SUBTRACT, "*")).isEqualTo(Errors.NONE);
            Await.until(() -> validateAssignment(broker) == Errors.NONE);
        }
    }

    private static Admin atController(Target node) {
        return Admin.create(Map.of(
                "bootstrap.controllers",
                node.settings().host() + ":" + node.settings().controllerPort()));
    }

    private static Errors cordon(Admin admin, OpType operation, String paths) {
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry("cordoned.log.dirs", paths), operation);
        return errorOf(
                admin.incrementalAlterConfigs(Map.of(BROKER, List.of(change))).all());
    }

    private static Errors validateAssignment(Admin admin) {
        NewTopic topic = new NewTopic("new", Map.of(0, List.of(1)));
        return errorOf(admin.createTopics(List.of(topic), new CreateTopicsOptions().validateOnly(true))
                .all());
    }

    private static Errors errorOf(KafkaFuture<Void> result) {
        return result.toCompletionStage()
                .handle((done, failure) -> failure == null ? Errors.NONE : Errors.forException(failure))
                .toCompletableFuture()
                .join();
    }
}

package io.ottla.compat.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.Await;
import io.ottla.testkit.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ControllerIdNotRegisteredException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests Kafka's Admin client with {@code bootstrap.controllers}. */
class AdminAtControllersTest {
    private static final Duration KNOWN_WITHIN = Duration.ofSeconds(60);

    @TempDir
    private Path folder;

    /** The first listener is bound to every address, so its host comes from the voters. */
    @ParameterizedTest
    @MethodSource("io.ottla.compat.OwnTarget#kinds")
    void aStaticVoterIsFoundAtEachOfItsListeners(TargetKind kind) {
        TargetSettings plain = TargetSettings.in(folder);
        int secondPort = FreePorts.pick();
        TargetSettings settings = plain.with("controller.quorum.voters", "1@127.0.0.1:" + plain.controllerPort())
                .with("controller.listener.names", "CONTROLLER,OPS")
                .with(
                        "listeners",
                        "PLAINTEXT://127.0.0.1:%d,CONTROLLER://0.0.0.0:%d,OPS://127.0.0.1:%d"
                                .formatted(plain.port(), plain.controllerPort(), secondPort));
        try (Target node = kind.create(settings)) {
            node.start();
            for (int port : List.of(plain.controllerPort(), secondPort)) {
                try (Admin admin = Admin.create(Map.of("bootstrap.controllers", "127.0.0.1:" + port))) {
                    assertThat(Clients.get(admin.describeCluster().nodes()))
                            .containsExactly(new Node(1, "127.0.0.1", port));
                    assertThat(Clients.get(admin.describeMetadataQuorum().quorumInfo())
                                    .leaderId())
                            .isEqualTo(1);
                }
            }
        }
    }

    @ParameterizedTest
    @MethodSource("io.ottla.compat.OwnTarget#kinds")
    void aControllerWithoutAVoteIsAdministeredAndUnregistered(TargetKind kind) {
        try (ProcessCluster cluster = Clusters.growing(folder, kind, 2).start()) {
            Target standby = cluster.join(kind);
            try (Admin admin = Admin.create(
                    Map.of("bootstrap.controllers", cluster.node(1).settings().controllerAddress()))) {
                setRootLevel(admin, 1, "ERROR");
                awaitControllers(admin, List.of(1, 2));
                setRootLevel(admin, 2, "WARN");
                assertThatThrownBy(() -> setRootLevel(admin, 2, "LOUD"))
                        .isInstanceOf(InvalidConfigurationException.class);

                assertThat(value(admin, loggers(1), "root")).isEqualTo("ERROR");
                assertThat(value(admin, loggers(2), "root")).isEqualTo("WARN");
                assertThat(value(admin, new ConfigResource(ConfigResource.Type.BROKER, "2"), "node.id"))
                        .isEqualTo("2");

                standby.stop();
                Clients.get(admin.unregisterController(2).all());

                awaitControllers(admin, List.of(1));
                assertThatThrownBy(
                                () -> Clients.get(admin.unregisterController(2).all()))
                        .isInstanceOf(ControllerIdNotRegisteredException.class);
                assertThatThrownBy(
                                () -> Clients.get(admin.unregisterController(1).all()))
                        .isInstanceOf(InvalidRequestException.class);
            }
        }
    }

    private static void awaitControllers(Admin admin, List<Integer> ids) {
        Await.until(
                KNOWN_WITHIN,
                () -> "the controllers " + ids,
                () -> Clients.get(admin.describeCluster().nodes()).stream()
                        .map(Node::id)
                        .sorted()
                        .toList()
                        .equals(ids));
    }

    private static ConfigResource loggers(int id) {
        return new ConfigResource(ConfigResource.Type.BROKER_LOGGER, Integer.toString(id));
    }

    private static void setRootLevel(Admin admin, int id, String level) {
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry("root", level), AlterConfigOp.OpType.SET);
        Clients.get(admin.incrementalAlterConfigs(Map.of(loggers(id), List.of(change)))
                .all());
    }

    private static String value(Admin admin, ConfigResource resource, String key) {
        return Clients.get(admin.describeConfigs(List.of(resource)).all())
                .get(resource)
                .get(key)
                .value();
    }
}

package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.console.ConsoleKeys;
import io.ottla.broker.coordinator.guard.GuardSettings;
import io.ottla.broker.coordinator.transaction.TransactionCoordinatorSettings;
import io.ottla.broker.coordinator.transaction.TransactionSettings;
import io.ottla.broker.monitoring.prometheus.MetricsKeys;
import io.ottla.broker.net.ServerSettings;
import io.ottla.broker.node.NodeConfigs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the values of settings that are not given, with and without a settings file. */
class SettingsDefaultsTest {

    @Test
    void withoutAFileTheDefaultsSuitASingleNode() {
        NodeConfig settings = NodeConfigs.builder().build();
        assertThat(settings.node())
                .isEqualTo(new NodeSettings(
                        1,
                        Set.of(NodeSettings.Role.BROKER, NodeSettings.Role.CONTROLLER),
                        Optional.empty(),
                        Optional.empty()));
        assertThat(settings.network().listeners())
                .containsExactly(new Listener("PLAINTEXT", "localhost", 9092, Security.PLAIN, Optional.empty()));
        assertThat(settings.network().controllerListeners()).isEmpty();
        assertThat(settings.network().interBrokerListenerName()).isEqualTo("PLAINTEXT");
        assertThat(settings.storage().logDirs()).containsExactly(Path.of("data").toAbsolutePath());
        assertThat(settings.storage().metadataLogDir())
                .isEqualTo(Path.of("data").toAbsolutePath());
        assertThat(settings.configs().get("offsets.topic.replication.factor")).isEqualTo((short) 1);
        assertThat(settings.configs().get("transaction.state.log.min.isr")).isEqualTo(1);
        assertThat(settings.configs().get("group.initial.rebalance.delay.ms")).isEqualTo(0);
        assertThat(settings.warnings()).isEmpty();
    }

    /** A settings file made from a template may contain the line {@code broker.rack=}. */
    @Test
    void blankTextsCountAsUnset() {
        NodeConfig settings = NodeConfigs.builder()
                .set("metadata.log.dir", "")
                .set("inter.broker.listener.name", " ")
                .set("broker.rack", "")
                .build();
        assertThat(settings.storage().metadataLogDir())
                .isEqualTo(Path.of("data").toAbsolutePath());
        assertThat(settings.network().interBrokerListenerName()).isEqualTo("PLAINTEXT");
        assertThat(settings.node().rack()).isEmpty();
    }

    @Test
    void ottlasOwnKeysAreKnown() {
        NodeConfig settings = NodeConfigs.builder()
                .set("ottla.disk.reserve.bytes", "1000")
                .set("ottla.metrics.listener", ":9404")
                .set("ottla.console.listener", ":9405")
                .build();
        assertThat(settings.warnings()).isEmpty();
        assertThat(MetricsKeys.address(settings)).contains(new Endpoint("", 9404));
        assertThat(MetricsKeys.address(NodeConfigs.builder().build())).isEmpty();
        // The console can send messages. So without a host, it serves only this machine.
        assertThat(ConsoleKeys.address(settings)).contains(new Endpoint("localhost", 9405));
        assertThat(ConsoleKeys.address(NodeConfigs.builder().build())).isEmpty();
        assertThat(settings.storage().reserve().bytesOf(1_000_000)).isEqualTo(1000);
        assertThat(NodeConfigs.builder().build().storage().reserve().bytesOf(3_200))
                .isEqualTo(100);
    }

    @Test
    void kafkasBacklogHoldsWhenItIsSet() {
        NodeConfig settings =
                NodeConfigs.builder().set("socket.listen.backlog.size", "50").build();

        assertThat(settings.network().server().sockets().backlog()).isEqualTo(50);
    }

    @Test
    void anEmptyFileGivesALocalNodeWithKafkasLimits() {
        NodeConfig settings = NodeConfigs.builder(Map.of()).build();
        assertThat(settings.network().listeners())
                .containsExactly(new Listener("PLAINTEXT", "localhost", 9092, Security.PLAIN, Optional.empty()));
        assertThat(settings.storage().logDirs()).containsExactly(Path.of("data").toAbsolutePath());
        assertThat(settings.configs().get("group.initial.rebalance.delay.ms")).isEqualTo(3000);
        assertThat(settings.network().server().requests()).isEqualTo(new ServerSettings.Requests(104857600, -1L));
        assertThat(settings.network().server().sockets()).isEqualTo(new ServerSettings.Sockets(102400, -1, 4096));
        assertThat(settings.transactions())
                .isEqualTo(new TransactionCoordinatorSettings(
                        50,
                        (short) 1,
                        1,
                        104857600,
                        30000,
                        new TransactionSettings(900000, 604800000, 10000, 3600000, 100, 100, 30000)));
        assertThat(settings.transactionGuards()).isEqualTo(new GuardSettings(true, 20, 100));
        assertThat(settings.storage().recoveryThreadsPerLogDir()).isEqualTo(2);
        assertThat(settings.controller().brokerSessionTimeoutMs()).isEqualTo(9000);
        assertThat(settings.broker().fetchMaxBytes()).isEqualTo(57671680);
    }

    @Test
    void embeddedSettingsHaveAFreePortAndATemporaryFolder() throws IOException {
        NodeConfig one =
                NodeConfigs.builder().listen("localhost", 0).temporaryData().build();
        NodeConfig other =
                NodeConfigs.builder().listen("localhost", 0).temporaryData().build();
        try {
            assertThat(one.network().listeners().getFirst().port()).isZero();
            assertThat(one.storage().deleteOnClose()).isTrue();
            assertThat(one.storage().metadataLogDir())
                    .isDirectory()
                    .isNotEqualTo(other.storage().metadataLogDir());
        } finally {
            Files.delete(one.storage().metadataLogDir());
            Files.delete(other.storage().metadataLogDir());
        }
    }

    @Test
    void laterValuesReplaceEarlierOnes() {
        NodeConfig settings = NodeConfigs.builder(
                        Map.of("log.dirs", "/a,/b", "advertised.listeners", "PLAINTEXT://far:1"))
                .listen("::1", 9192)
                .data(Path.of("/c"))
                .set("num.partitions", " 7 ")
                .build();
        assertThat(settings.storage().logDirs()).isEqualTo(List.of(Path.of("/c")));
        assertThat(settings.network().listeners())
                .containsExactly(new Listener("PLAINTEXT", "::1", 9192, Security.PLAIN, Optional.empty()));
        assertThat(settings.broker().defaultPartitions()).isEqualTo(7);
    }
}

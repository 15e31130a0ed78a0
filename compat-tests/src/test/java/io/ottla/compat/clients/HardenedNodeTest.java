package io.ottla.compat.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.compat.process.BrokerNetwork;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.provider.EnvVarConfigProvider;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Kafka's system properties that limit login modules and config providers. */
class HardenedNodeTest {
    private static final String KINDS = "io.ottla.compat.OwnTarget#kinds";
    private static final String PLAIN = PlainLoginModule.class.getName();

    @TempDir
    Path folder;

    @ParameterizedTest
    @MethodSource(KINDS)
    void aLoginModuleThatIsNotAllowedStopsTheStart(TargetKind kind) {
        assertStopsTheStart(kind, "org.apache.kafka.allowed.login.modules", ScramLoginModule.class.getName());
    }

    @ParameterizedTest
    @MethodSource(KINDS)
    void aDisallowedLoginModuleStopsTheStart(TargetKind kind) {
        assertStopsTheStart(kind, "org.apache.kafka.disallowed.login.modules", PLAIN);
    }

    @ParameterizedTest
    @MethodSource(KINDS)
    void aProviderThatIsNotAllowedServesTheFileButStopsDynamicChanges(TargetKind kind) {
        TargetSettings settings = hardenedBy("org.apache.kafka.automatic.config.providers", "none")
                .with("config.providers", "env")
                .with("config.providers.env.class", EnvVarConfigProvider.class.getName())
                .with("broker.rack", "${env:RACK}");
        var broker = new ConfigResource(ConfigResource.Type.BROKER, TargetSettings.NODE_ID);
        var change = new AlterConfigOp(new ConfigEntry("log.retention.ms", "1000000"), AlterConfigOp.OpType.SET);

        try (Target target = kind.create(settings)) {
            target.start();
            try (Admin admin = Clients.admin(target)) {
                assertThat(Clients.get(admin.describeCluster().nodes()))
                        .extracting(Node::rack)
                        .containsExactly("west");
                assertThat(admin.incrementalAlterConfigs(Map.of(broker, List.of(change)))
                                .all())
                        .failsWithin(Duration.ofMinutes(2))
                        .withThrowableThat()
                        .withCauseInstanceOf(InvalidRequestException.class);
            }
        }
    }

    private void assertStopsTheStart(TargetKind kind, String property, String value) {
        TargetSettings settings = hardenedBy(property, value).withOpenController();
        settings = settings.with("listeners", settings.properties().get("listeners") + ",SASL_PLAINTEXT://127.0.0.1:0")
                .with("inter.broker.listener.name", "PLAINTEXT")
                .with("controller.listener.names", "CONTROLLER")
                .with(
                        "listener.security.protocol.map",
                        "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT")
                .with("sasl.enabled.mechanisms", "PLAIN")
                .with("listener.name.sasl_plaintext.plain.sasl.jaas.config", PLAIN + " required user_a=\"b\";");

        try (Target target = kind.create(settings)) {
            assertThatThrownBy(target::start).hasMessageContaining("ended with exit code");
            assertThat(target.logFile()).content().containsPattern(PLAIN + ".*" + property);
        }
    }

    private TargetSettings hardenedBy(String property, String value) {
        return TargetSettings.in(folder)
                .at(BrokerNetwork.LOOPBACK.withVariables("JAVA_TOOL_OPTIONS=-D" + property + "=" + value, "RACK=west"));
    }
}

package io.ottla.compat.formats;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.BrokerNetwork;
import io.ottla.compat.process.Founding;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.ReferenceJvm;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code ottla move-check} on a running Kafka, with its file, its metadata log and its process. */
class MoveObstaclesTest {
    private static final Duration DONE_WITHIN = Duration.ofMinutes(2);
    private static final String JAAS = "listener.name.later.plain.sasl.jaas.config";

    @TempDir
    Path folder;

    @Test
    void aStockKafkaPassesUntilItStoresAKeyThatOttlaWouldIgnore() {
        try (Target kafka =
                TargetKind.REFERENCE.create(TargetSettings.in(folder).with(ReferenceJvm.STOCK))) {
            kafka.start();
            Clients.createTopic(kafka, "orders", 2, Map.of("retention.ms", "1000000"));
            set(kafka, new ConfigResource(ConfigResource.Type.GROUP, "g"), "consumer.session.timeout.ms", "50000");
            set(kafka, new ConfigResource(ConfigResource.Type.BROKER, ""), "num.io.threads", "9");
            assertThat(check(kafka, 0)).contains("num.io.threads has no effect", "No obstacle");

            set(
                    kafka,
                    new ConfigResource(ConfigResource.Type.BROKER, TargetSettings.NODE_ID),
                    JAAS,
                    "a.B required x=x7Kq;");
            assertThat(check(kafka, 1))
                    .contains("would ignore the dynamic key " + JAAS)
                    .doesNotContain("x7Kq");
        }
    }

    @Test
    void anUnknownKeyAndAnOptionOfKafkasProcessAreObstacles() {
        // The shell puts the option before Java's other arguments.
        String option = "-Dorg.apache.kafka.allowed.login.modules";
        List<String> launcher = List.of("sh", "-c", "exec \"$0\" " + option + "=none \"$@\"");
        TargetSettings settings = TargetSettings.in(folder)
                .at(new BrokerNetwork(BrokerNetwork.LOOPBACK.address(), launcher))
                .with("key.of.a.newer.kafka", "true");

        try (Target kafka = TargetKind.REFERENCE.create(settings)) {
            kafka.start();
            assertThat(check(kafka, 1)).contains("Kafka runs with " + option, "remove key.of.a.newer.kafka");
        }
    }

    private static void set(Target kafka, ConfigResource resource, String key, String value) {
        var change = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        try (Admin admin = Clients.admin(kafka)) {
            Clients.get(admin.incrementalAlterConfigs(Map.of(resource, List.of(change)))
                    .all());
        }
    }

    private String check(Target kafka, int exitCode) {
        List<String> arguments = List.of(
                "move-check",
                "--bootstrap-server=" + kafka.bootstrap(),
                "--config=" + folder.resolve("server.properties"));
        ToolResult result = ToolProcess.run(Founding.BY_OTTLA.command(arguments), null, DONE_WITHIN);
        assertThat(result.exitCode()).as(result::toString).isEqualTo(exitCode);
        return result.text();
    }
}

package io.ottla.compat.formats;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.FolderOwner;
import io.ottla.compat.Installation;
import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Kafka and Ottla start in turn on a folder that {@code bin/ottla format} has made. The second broker finds the topic
 * of the first one.
 */
@Tag("long")
class FormattedFolderTest {
    private static final Duration AT_MOST = Duration.ofMinutes(1);

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"4.4, REFERENCE, OTTLA", "4.4, OTTLA, REFERENCE", "4.3, FORMER_REFERENCE, OTTLA"})
    void bothBrokersOpenAFormattedFolder(String release, FolderOwner first, FolderOwner second) throws Exception {
        TargetSettings settings = TargetSettings.in(folder);
        String clusterId = launch("random-uuid").text().strip();

        launch(
                "format",
                "--standalone",
                "--cluster-id",
                clusterId,
                "--config",
                configuration(settings).toString(),
                "--release-version",
                release);

        for (FolderOwner owner : List.of(first, second)) {
            try (Target target = owner.create(settings)) {
                target.start();
                Clients.createTopic(target, "by-" + owner, 1, Map.of());
                try (Admin admin = Clients.admin(target)) {
                    assertThat(Clients.get(admin.describeCluster().clusterId())).isEqualTo(clusterId);
                    assertThat(Clients.get(admin.listTopics().names())).contains("by-" + first);
                }
                target.stop();
            }
        }
    }

    private Path configuration(TargetSettings settings) throws IOException {
        return Files.write(
                folder.resolve("format.properties"),
                List.of(
                        "node.id=" + TargetSettings.NODE_ID,
                        "listeners=PLAINTEXT://" + settings.host() + ":" + settings.port() + ",CONTROLLER://"
                                + settings.host() + ":" + settings.controllerPort(),
                        "log.dirs=" + settings.dataFolder()));
    }

    private static ToolResult launch(String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                "env",
                "OTTLA_JAVA_HOME=" + System.getProperty("java.home"),
                "sh",
                Installation.ottlaHome().resolve("bin/ottla").toString()));
        command.addAll(List.of(arguments));
        ToolResult result = ToolProcess.run(command, null, AT_MOST);
        assertThat(result.exitCode()).as(result.toString()).isZero();
        return result;
    }
}

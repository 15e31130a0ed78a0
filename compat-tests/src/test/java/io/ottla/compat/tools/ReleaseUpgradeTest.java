package io.ottla.compat.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.ReferenceTool;
import io.ottla.compat.tool.ToolResult;
import io.ottla.testkit.Await;
import io.ottla.testkit.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code kafka-features upgrade --release-version} raises all features of an older cluster at once. */
class ReleaseUpgradeTest {
    private static final Map<String, Integer> LEVELS_OF_4_4 = Map.of(
            "metadata.version", 33,
            "kraft.version", 1,
            "transaction.version", 2,
            "group.version", 1,
            "eligible.leader.replicas.version", 1,
            "share.version", 2,
            "streams.version", 1);

    @TempDir
    private Path folder;

    @ParameterizedTest
    @MethodSource("io.ottla.compat.OwnTarget#kinds")
    void aStaticQuorumGetsTheLevelsOfTheRelease(TargetKind kind) throws IOException {
        TargetSettings settings = TargetSettings.in(folder).withOpenController();
        format(settings, "3.9");
        try (Target target = kind.create(settings)) {
            target.start();
            Clients.createTopic(target, "before", 1, Map.of());
            assertThat(levels(target)).doesNotContainKey("share.version");

            succeed(
                    "org.apache.kafka.tools.FeatureCommand",
                    "--bootstrap-server",
                    target.bootstrap(),
                    "upgrade",
                    "--release-version",
                    "4.4");

            Await.until(
                    Duration.ofSeconds(30),
                    () -> "more than " + levels(target),
                    () -> levels(target).equals(LEVELS_OF_4_4));
            Clients.createTopic(target, "after", 1, Map.of());
            if (Tier.current() == Tier.LONG) {
                target.stop();
                target.start();
                assertThat(levels(target)).isEqualTo(LEVELS_OF_4_4);
            }
        }
    }

    private void format(TargetSettings settings, String release) throws IOException {
        List<String> lines = new ArrayList<>(List.of(
                "process.roles=broker,controller",
                "controller.listener.names=CONTROLLER",
                "log.dirs=" + settings.dataFolder()));
        settings.properties().forEach((key, value) -> lines.add(key + "=" + value));
        Path file = Files.write(folder.resolve("format.properties"), lines);
        succeed(
                "kafka.tools.StorageTool",
                "format",
                "-t",
                "Y29tcGF0LXRlc3RzLW9uZQ",
                "-c",
                file.toString(),
                "-r",
                release);
    }

    private static void succeed(String tool, String... arguments) {
        ToolResult result = ReferenceTool.run(tool, List.of(arguments));
        assertThat(result.exitCode()).as(result::toString).isZero();
    }

    private static Map<String, Integer> levels(Target target) {
        Map<String, Integer> levels = new TreeMap<>();
        try (Admin admin = Clients.admin(target)) {
            Clients.get(admin.describeFeatures().featureMetadata())
                    .finalizedFeatures()
                    .forEach((name, level) -> levels.put(name, (int) level.maxVersionLevel()));
        }
        return levels;
    }
}

package io.ottla.compat.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.BackupCommand;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import io.ottla.testkit.SeaweedFs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each case an empty prefix in a bucket, and ends the nodes that it has started. */
abstract class WithBucket {
    private static SeaweedFs store;

    @TempDir
    Path folder;

    private final List<Target> nodes = new ArrayList<>();
    private BackupCommand backup;

    @BeforeAll
    static void startStore(@TempDir Path ofStore) throws IOException, InterruptedException {
        store = SeaweedFs.start(ofStore);
    }

    @AfterAll
    static void endStore() {
        store.close();
    }

    @BeforeEach
    void choosePrefix() throws IOException {
        List<String> keys = SeaweedFs.KEYS.entrySet().stream()
                .map(key -> "rsm.config.storage." + key.getKey() + "=" + key.getValue())
                .toList();
        backup = BackupCommand.at("s3://" + SeaweedFs.BUCKET + "/" + folder.getFileName())
                .with(
                        "--store-config",
                        Files.write(folder.resolve("store.properties"), keys).toString());
    }

    @AfterEach
    void endNodes() {
        nodes.forEach(Target::close);
    }

    TargetSettings settings(String name) {
        return TargetSettings.in(folder.resolve(name)).withQuickGroups().with("auto.create.topics.enable", "false");
    }

    Target start(TargetKind kind, TargetSettings settings) {
        Target node = kind.create(settings);
        nodes.add(node);
        node.start();
        return node;
    }

    void backup(Target node, String... words) {
        backup.on(node.bootstrap()).run(words);
    }

    /** Returns the committed records of a partition, each as a line in a format of kcat. */
    static List<String> kcat(Target node, String topic, int partition, String format) {
        ToolResult result = ToolProcess.run(
                List.of(
                        "kcat",
                        "-b",
                        node.bootstrap(),
                        "-CeqZ",
                        "-Xcheck.crcs=true",
                        "-Xfetch.wait.max.ms=10",
                        "-t",
                        topic,
                        "-p" + partition,
                        "-f",
                        format + "\\n"),
                null,
                Duration.ofMinutes(2));
        assertThat(result.exitCode()).as(result::toString).isZero();
        return result.lines();
    }
}

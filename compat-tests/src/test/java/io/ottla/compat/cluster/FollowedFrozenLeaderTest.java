package io.ottla.compat.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Target;
import io.ottla.compat.tool.OttlaShell;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that {@code ottla read --follow} leaves a leader that accepts connections, but does not respond. */
@Tag("long")
class FollowedFrozenLeaderTest {
    private static final Duration AT_MOST = Duration.ofMinutes(2);

    @TempDir
    private Path folder;

    private static String textOf(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    @Test
    void followingGoesOnAtTheNewLeader() throws Exception {
        try (ProcessCluster cluster = Clusters.ofThree(folder).start();
                Admin admin = cluster.admin()) {
            Topics.create(admin, new NewTopic("t", Map.of(0, List.of(1, 2, 3))));
            Target leader = cluster.nodes().getFirst();
            OttlaShell atLeader = new OttlaShell(folder, "--bootstrap-server=" + leader.bootstrap());
            OttlaShell atOther = new OttlaShell(
                    folder, "--bootstrap-server=" + cluster.nodes().getLast().bootstrap());
            Path output = Files.createFile(folder.resolve("followed"));
            var reader = CompletableFuture.supplyAsync(
                    () -> atLeader.run("timeout 150 sh \"$LAUNCHER\" read $AT t -f --count 3 > followed"));
            // The second record shows that the command has passed the end that the topic had at its start.
            for (String value : List.of("first", "second")) {
                atOther.succeeds("echo " + value + " | ottla write $AT t --plain");
                Await.until(AT_MOST, () -> value, () -> textOf(output).contains(value));
            }

            leader.signal("STOP");
            try {
                atOther.succeeds("echo third | ottla write $AT t --plain");

                assertThat(reader.get().exitCode()).isZero();
                assertThat(Files.readAllLines(output)).containsExactly("first", "second", "third");
            } finally {
                leader.signal("CONT");
            }
        }
    }
}

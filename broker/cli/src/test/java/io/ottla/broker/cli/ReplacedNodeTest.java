package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.config.PropertiesFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code ottla cluster --replace-lost}. A shell script takes the place of the nodes. */
@Tag("full")
@Timeout(120)
class ReplacedNodeTest {
    @TempDir
    private Path temp;

    @Test
    void aLostFolderIsFormattedForTheSameCluster() throws IOException {
        run("echo 'the folders are formatted'");
        Path lost = temp.resolve("node-1");
        Files.move(lost, temp.resolve("gone"));

        assertThat(run("case $3 in *node-1*) echo 'its turn' ;; *) echo 'Ottla 1 ready at' ;; esac"))
                .contains("node 1 did not start: its turn");
        assertThat(clusterId("node-1")).isEqualTo(clusterId("gone"));
    }

    private String clusterId(String node) {
        return PropertiesFile.read(temp.resolve(node).resolve("data/meta.properties"))
                .values()
                .get("cluster.id");
    }

    /** Runs the command, and returns its output. One of the nodes must fail, or the command would not end. */
    private String run(String nodeScript) throws IOException {
        Path launcher = Files.writeString(Files.createTempFile(temp, "launcher", ""), nodeScript);
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream lines = new PrintStream(output, true, StandardCharsets.UTF_8);
        new ClusterProgram(launcher, InputStream.nullInputStream(), lines, lines)
                .run("cluster", "--data", temp.toString(), "--replace-lost");
        return output.toString(StandardCharsets.UTF_8);
    }
}

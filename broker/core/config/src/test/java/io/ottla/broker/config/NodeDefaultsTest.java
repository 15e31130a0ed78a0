package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The log directory of a node whose settings name none. */
class NodeDefaultsTest {
    private final List<String> warnings = new ArrayList<>();

    @TempDir
    Path own;

    @TempDir
    Path ofKafka;

    private Path chosen() {
        return Path.of(NodeDefaults.folder(own.toString(), ofKafka.toString(), warnings));
    }

    @Test
    void kafkasFolderCountsOnlyIfItHasData() throws IOException {
        assertThat(chosen()).isEqualTo(own);
        assertThat(warnings).isEmpty();

        Files.createFile(ofKafka.resolve("meta.properties"));

        assertThat(chosen()).isEqualTo(ofKafka);
        assertThat(warnings).singleElement().asString().contains("set log.dirs");
    }

    @Test
    void aSingleNodeStaysOnLoopbackExceptInTheImage() {
        NodeKeys keys = new NodeKeys(Map.of("num.partitions", "3"), Map.of(), Map.of(), warnings);

        assertThat(NodeDefaults.staysOnLoopback(keys, false)).isTrue();
        assertThat(NodeDefaults.staysOnLoopback(keys, true)).isFalse();
    }

    @Test
    void dataInBothFoldersStopsTheStart() throws IOException {
        Files.createFile(own.resolve("meta.properties"));
        Files.createFile(ofKafka.resolve("meta.properties"));

        assertThatThrownBy(this::chosen).hasMessageContainingAll(own.toString(), ofKafka.toString(), "set log.dirs");
    }
}

package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where Kafka reads the name of a folder differently, the folder with the data counts. */
class StoredFoldersTest {
    @TempDir
    private Path folder;

    private void fill(String name) throws IOException {
        Files.createFile(Files.createDirectory(folder.resolve(name)).resolve("meta.properties"));
    }

    private String read(String key, String text) throws IOException {
        return PropertiesFile.read(Files.writeString(folder.resolve("my.properties"), key + "=" + text))
                .values()
                .get(key);
    }

    @ParameterizedTest
    @ValueSource(strings = {"log.dirs", "log.dir", "metadata.log.dir", "rsm.config.storage.root"})
    void theFolderWithDataIsTakenAndTwoOfThemAreRefused(String key) throws IOException {
        assertThat(read(key, folder + "/a;")).isEqualTo(folder + "/a");

        fill("a;");
        assertThat(read(key, folder + "/a;")).isEqualTo(folder + "/a;");

        fill("a");
        assertThatThrownBy(() -> read(key, folder + "/a;"))
                .hasMessageContainingAll("line 1", key + "=" + folder + "/a\\;", key + "=" + folder + "/a ");
        assertThat(read(key, folder + "/a\\;")).isEqualTo(folder + "/a;");
    }

    @Test
    void aVariableIsReadInTheSameWay() throws IOException {
        fill("a;");

        assertThat(KafkaVariables.read(Map.of("KAFKA_LOG_DIRS", folder + "/a;")).values())
                .containsEntry("log.dirs", folder + "/a;");
    }

    @Test
    void foldersOfBothReadingsAreNoConflict() throws IOException {
        fill("a");

        assertThat(read("log.dirs", folder + "/a,")).isEqualTo(folder + "/a");
        assertThat(read("log.dirs", folder + "/a," + folder + "/b;")).isEqualTo(folder + "/a," + folder + "/b");
    }
}

package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Kafka and release 1.4.0 may have stored data under Kafka's reading of a value. A start must never pass over that data.
 * It stops, and its message has a line that leads to each of the two places.
 */
class DataLocationsTest {
    private static final String PREFIX = "rsm.config.key.prefix";

    @TempDir
    private Path folder;

    private void storeDataIn(String name) throws IOException {
        Files.createFile(Files.createDirectory(folder.resolve(name)).resolve("meta.properties"));
    }

    private Map<String, String> read(String text) throws IOException {
        return PropertiesFile.read(Files.writeString(folder.resolve("my.properties"), text))
                .values();
    }

    @ParameterizedTest
    @ValueSource(strings = {"log.dirs", "log.dir", "metadata.log.dir", "rsm.config.storage.root"})
    void dataInTheDirectoryThatKafkaReadsStopsTheStart(String key) throws IOException {
        storeDataIn("a;");
        String toTheData = key + "=" + folder + "/a\\;";
        String toTheOther = key + "=" + folder + "/a";

        assertThatThrownBy(() -> read(key + "=" + folder + "/a;"))
                .hasMessageContainingAll("line 1", "To use that data, write " + toTheData + " ")
                .hasMessageEndingWith("Otherwise write " + toTheOther);
        assertThat(read(toTheData)).containsEntry(key, folder + "/a;");
        assertThat(read(toTheOther)).containsEntry(key, folder + "/a");
    }

    @Test
    void dataInOneOfSeveralDirectoriesStopsTheStart() throws IOException {
        storeDataIn("a");
        storeDataIn("b;");

        assertThatThrownBy(() -> read("log.dirs=" + folder + "/a," + folder + "/b;"))
                .hasMessageContaining("there is data in " + folder + "/b;");
    }

    @Test
    void dataInTheDirectoryThatOttlaReadsIsUsed() throws IOException {
        storeDataIn("a");

        for (String value : new String[] {"\"%s/a\"", "%s/a;", "%s/a,"}) {
            assertThat(read("log.dirs=" + value.formatted(folder))).containsEntry("log.dirs", folder + "/a");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            "a/b/" | "a/b/" | \\"a/b/\\"         | a/b/  | a/b/
            'a'    | 'a'    | \\'a\\'            | a     | a
            a/;    | a/;    | a/\\;              | a/    | a/
            a/,,   | a/,,   | a/,\\,             | a/    | a/
            ""     | ""     | \\"\\"             | ``    | ``
            büro/  | bÃ¼ro/ | b\\u00c3\\u00bcro/ | büro/ | b\\u00fcro/
            """)
    void aPrefixThatKafkaReadsOtherwiseStopsTheStart(
            String written, String ofKafka, String advisedForKafkas, String ofOttla, String advisedForOttlas)
            throws IOException {
        assertThatThrownBy(() -> read(PREFIX + "=" + written))
                .hasMessageContaining("begin with " + ofKafka + ", write " + PREFIX + "=" + advisedForKafkas + " ")
                .hasMessageEndingWith("Otherwise write " + PREFIX + "=" + advisedForOttlas);

        assertThat(read(PREFIX + "=" + advisedForKafkas)).containsEntry(PREFIX, ofKafka);
        assertThat(read(PREFIX + "=" + advisedForOttlas)).containsEntry(PREFIX, ofOttla);
    }

    @Test
    void aLaterLineThatKafkaIgnoresStopsTheStart() {
        assertThatThrownBy(() -> read(PREFIX + "=a/\nexport " + PREFIX + "=b/"))
                .hasMessageContainingAll("line 2", "begin with a/");
    }

    /** Kafka cannot read such a file, but release 1.4.0 has kept the quotes as in any other. */
    @Test
    void aPrefixInAFileOfPowerShellStopsTheStart() throws IOException {
        Path file = Files.writeString(
                folder.resolve("wide.properties"), "node.id=1\r\n" + PREFIX + "='a/'\r\n", StandardCharsets.UTF_16);

        assertThatThrownBy(() -> PropertiesFile.read(file)).hasMessageContaining("begin with 'a/'");
    }

    @Test
    void variablesStopTheStartInTheSameWay() throws IOException {
        storeDataIn("a;");

        assertThatThrownBy(() -> KafkaVariables.read(Map.of("KAFKA_LOG_DIRS", folder + "/a;")))
                .hasMessageStartingWith("KAFKA_LOG_DIRS: Kafka reads another value");
        assertThatThrownBy(() -> KafkaVariables.read(Map.of("KAFKA_RSM_CONFIG_KEY_PREFIX", "'a/'")))
                .hasMessageStartingWith("KAFKA_RSM_CONFIG_KEY_PREFIX: Kafka reads another value");
        assertThat(KafkaVariables.read(Map.of("KAFKA_RSM_CONFIG_KEY_PREFIX", "\\'a/\\'"))
                        .values())
                .containsEntry(PREFIX, "'a/'");
    }
}

package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.disk.FileDisk;
import io.ottla.storage.object.FolderStore;
import io.ottla.storage.remote.Bucket;
import io.ottla.storage.remote.RemoteKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The store decides between Kafka's reading of a prefix and the cleaned one. */
class KeyPrefixTest {
    private static final String SEGMENT = "orders-AAAAAAAAAAAAAAAAAAAAAQ/0/a.log";

    @TempDir
    private Path folder;

    @TempDir
    private Path root;

    private final List<String> warnings = new ArrayList<>();

    private void store(String key) throws IOException {
        Files.createDirectories(root.resolve(key).getParent());
        Files.writeString(root.resolve(key), "a");
    }

    private NodeConfig.Builder file(String line) throws IOException {
        return NodeConfig.builder(PropertiesFile.read(Files.writeString(folder.resolve("my.properties"), line)));
    }

    private String prefix(NodeConfig.Builder settings) throws IOException {
        return KeyPrefix.settle(
                        settings.set(TierKeys.BUCKET, "b").build(),
                        new FolderStore(new FileDisk(), root, new Random(1)),
                        warnings::add)
                .keyPrefix();
    }

    private String prefix(String text) throws IOException {
        return prefix(file(TierKeys.PREFIX + "=" + text));
    }

    /** Follows the last warning, and checks that the store is not asked any more. */
    private String advised() throws IOException {
        String warning = warnings.getLast();
        warnings.clear();
        String prefix = prefix(file(warning.substring(warning.lastIndexOf(TierKeys.PREFIX))));
        assertThat(warnings).isEmpty();
        return prefix;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            "a/b/" | a/b/
            'a'    | a
            a/;    | a/
            a/,,   | a/
            ""     | ``
            """)
    void theReadingWithMoreInTheStoreCounts(String literal, String cleaned) throws IOException {
        assertThat(prefix(literal)).isEqualTo(literal);
        assertThat(advised()).isEqualTo(literal);

        store(cleaned + "ottla/owner");
        assertThat(prefix(literal)).isEqualTo(cleaned);
        assertThat(advised()).isEqualTo(cleaned);

        store(literal + SEGMENT);
        assertThat(prefix(literal)).isEqualTo(literal);

        store(cleaned + SEGMENT);
        assertThatThrownBy(() -> prefix(literal)).hasMessageContaining("segments under two readings");
    }

    @Test
    void kafkaTakesEachByteForALetter() throws IOException {
        var given = file(TierKeys.PREFIX + "=büro/").build().configs().given();

        assertThat(given).containsEntry(TierKeys.PREFIX, "bÃ¼ro/").containsEntry(TierKeys.CLEANED_PREFIX, "büro/");
        assertThat(file(StoredNames.line(TierKeys.PREFIX, "büro/"))
                        .build()
                        .configs()
                        .given())
                .containsEntry(TierKeys.PREFIX, "büro/")
                .doesNotContainKey(TierKeys.CLEANED_PREFIX);
    }

    @Test
    void aStoreThatFailsLeavesNoGuess() throws IOException {
        Files.createDirectories(root.resolve("a/ottla/owner"));

        assertThatThrownBy(() -> prefix("'a/'")).hasMessageContainingAll("does not tell", "=\\'a/\\'", "=a/");
    }

    @Test
    void theFirstObjectSettlesAnEmptyStoreOnKafkasReading() throws IOException {
        var opened = KeyPrefix.open(
                file(TierKeys.PREFIX + "='a/'").set(TierKeys.BUCKET, "b").build(),
                new FolderStore(new FileDisk(), root, new Random(1)),
                warnings::add);
        Bucket bucket =
                new Bucket(opened.store(), new RemoteKeys(opened.settings().keyPrefix()));

        bucket.claim("ours");
        store("a/" + SEGMENT);

        assertThat(root.resolve("'a/'ottla/owner")).exists();
        assertThat(bucket.owner()).contains("ours");
        assertThat(advised()).isEqualTo("'a/'");
    }

    @Test
    void variablesHaveTwoReadingsAndALaterSourceReplacesBoth() throws IOException {
        GivenKeys variables = KafkaVariables.read(Map.of("KAFKA_RSM_CONFIG_KEY_PREFIX", "'a/'"));
        assertThat(prefix(NodeConfig.builder(variables))).isEqualTo("'a/'");

        store("a/" + SEGMENT);
        assertThat(prefix(NodeConfig.builder(variables))).isEqualTo("a/");
        assertThat(prefix(NodeConfig.builder(variables).set(TierKeys.PREFIX, "b/")))
                .isEqualTo("b/");
    }
}

package io.ottla.broker.node.datafolder;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.testkit.Guarantee;
import io.ottla.testkit.StoredFolders;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a broker opens a data folder of the first release (commit 9410734). {@code format-1.zip} is the folder,
 * filled by {@link SmallCluster#fill}. {@code format-1.txt} has the data that clients must find.
 */
@Timeout(300)
@Guarantee("stored-data")
class StoredFolderTest {
    private static final String STORED = "/datafolder/format-1";

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void allDataOfAnEarlierBuildIsRead(boolean stoppedCleanly, @TempDir Path folder) throws Exception {
        try (InputStream zip = StoredFolderTest.class.getResourceAsStream(STORED + ".zip");
                InputStream text = StoredFolderTest.class.getResourceAsStream(STORED + ".txt")) {
            StoredFolders.unpack(zip, folder);
            if (!stoppedCleanly) {
                Files.delete(folder.resolve(".kafka_cleanshutdown"));
            }
            try (Ottla broker = Ottla.start(SmallCluster.settings(folder).build())) {
                assertThat(SmallCluster.read(broker.bootstrapServers()))
                        .containsExactlyElementsOf(new String(text.readAllBytes(), StandardCharsets.UTF_8)
                                .lines()
                                .toList());
            }
        }
    }

    @Test
    @Tag("full")
    void anUpgradeOfTheFeatureTurnsShareGroupsOn(@TempDir Path folder) throws Exception {
        try (InputStream zip = StoredFolderTest.class.getResourceAsStream(STORED + ".zip")) {
            StoredFolders.unpack(zip, folder);
        }
        try (Ottla broker = Ottla.start(SmallCluster.settings(folder).build())) {
            ShareGroupUpgrade.assertTurnsShareGroupsOn(broker.bootstrapServers());
        }
    }
}

package io.ottla.broker.node.datafolder;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.cluster.AbsentReplicaSample;
import io.ottla.broker.config.Settings;
import io.ottla.controller.driver.StoredMetadata;
import io.ottla.controller.image.AbsentLog;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ClusterImage;
import io.ottla.storage.disk.FileDisk;
import io.ottla.testkit.StoredFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests a broker's registration in a metadata log of release 1.2.0. Its features tell a later release what that broker
 * has done with its logs. {@link #main} made the sample, and it is never made anew.
 *
 * <p>{@link AbsentReplicaSample} made the sample of release 1.3.0, which adds a feature and the note about an absent replica.
 */
class StoredRegistrationTest {
    private static final String METADATA_LOG = AbsentReplicaSample.METADATA_LOG;

    /** Writes a sample. The arguments are an empty folder, and the file to write. */
    public static void main(String[] arguments) throws IOException {
        Path folder = Path.of(arguments[0]);
        Ottla.start(Settings.builder().listen("127.0.0.1", 0).data(folder).build())
                .close();
        StoredFolders.pack(folder.resolve(METADATA_LOG), Path.of(arguments[1]));
    }

    @Test
    void theBrokerVerifiesLogsAndMarksCompactions(@TempDir Path folder) throws IOException {
        StoredFolders.unpack(
                getClass().getResourceAsStream("/datafolder/metadata-1.2.0.zip"), folder.resolve(METADATA_LOG));

        ClusterImage image =
                StoredMetadata.in(FileDisk.forThisSystem(), folder, "unused").orElseThrow();

        assertThat(image.nodes().brokers().values())
                .singleElement()
                .matches(BrokerRegistration::verifiesLogs, "verifies logs")
                .matches(BrokerRegistration::marksCompactions, "marks compactions");
    }

    /** The log has the note in a PartitionChangeRecord, and the snapshot has it in a PartitionRecord. */
    @ParameterizedTest
    @ValueSource(strings = {".log", AbsentReplicaSample.SNAPSHOT})
    void theLogAndTheSnapshotEachHaveTheNoteAboutTheAbsentReplica(String deletedEnding, @TempDir Path folder)
            throws IOException {
        StoredFolders.unpack(
                getClass().getResourceAsStream("/datafolder/metadata-1.3.0.zip"), folder.resolve(METADATA_LOG));
        for (Path file : AbsentReplicaSample.filesIn(folder, deletedEnding)) {
            Files.delete(file);
        }

        assertThat(AbsentReplicaSample.notesIn(folder)).containsExactly(new AbsentLog(3, 5, 1));
        assertThat(AbsentReplicaSample.imageIn(folder).nodes().brokers().values())
                .hasSize(3)
                .allMatch(BrokerRegistration::notesAbsentLogs, "notes absent logs");
    }
}

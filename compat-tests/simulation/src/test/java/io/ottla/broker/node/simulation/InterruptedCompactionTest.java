package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The power fails before a compaction has ended. No file then tells that the gaps in the log are its work. */
class InterruptedCompactionTest {
    private static final int NODE = 2;

    @Test
    void theSegmentsAfterAGapStayInTheLog() {
        try (ScriptedPartition partition = new ScriptedPartition(1)) {
            for (int segment = 0; segment < 4; segment++) {
                partition.fill(2);
                partition.append(partition.batch("the last of each segment"));
            }
            partition.configure("cleanup.policy", "compact");
            partition.await("a gap", () -> !partition.offsets(NODE).contains(2L));
            Path folder = partition.log(NODE).folder();

            partition.cluster.host(NODE).losePower();
            StoredFiles files = partition.files(NODE);
            List<Path> notes =
                    List.of(folder.resolve("segment-list"), folder.resolveSibling("cleaner-offset-checkpoint"));
            files.below(StoredFiles.ROOT).filter(notes::contains).toList().forEach(files::delete);
            partition.start(NODE);

            assertThat(partition.files(NODE).in(folder))
                    .noneMatch(file -> file.toString().contains(".cut"));
        }
    }
}

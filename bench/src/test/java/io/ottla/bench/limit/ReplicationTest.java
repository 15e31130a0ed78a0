package io.ottla.bench.limit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the floor of the production case. */
class ReplicationTest {
    @Test
    void eachRecordIsStoredThreeTimes(@TempDir Path folder) throws IOException {
        try (Replication nodes = new Replication(folder)) {
            assertThat(nodes.pass(150, Integer.MAX_VALUE)).isPositive();
            assertThat(nodes.storedBytes()).isEqualTo(3L * 150 * Replication.RECORD_BYTES);
        }
        assertThat(folder).isEmptyDirectory();
    }
}

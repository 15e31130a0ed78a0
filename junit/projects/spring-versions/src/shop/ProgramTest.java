package shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.cluster.OttlaCluster;
import io.ottla.broker.config.Settings;
import org.junit.jupiter.api.Test;

/** Takes each way to a broker that needs no extension of JUnit. */
class ProgramTest {
    @Test
    void aBrokerStarts() {
        try (Ottla broker = Ottla.start()) {
            assertThat(broker.bootstrapServers()).startsWith("localhost:");
        }
    }

    @Test
    void aClusterStarts() {
        try (OttlaCluster cluster = OttlaCluster.start(2)) {
            assertThat(cluster.size()).isEqualTo(2);
        }
    }

    @Test
    void settingsAreRead() {
        assertThat(Settings.builder().temporaryData().build().warnings()).isEmpty();
    }
}

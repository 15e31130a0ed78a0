package io.ottla.controller.decide.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.decide.DecidingCluster;
import io.ottla.controller.image.MetadataVersion;
import io.ottla.controller.image.PartitionRegistration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what becomes of the partitions when the quorum is rebuilt from one log. */
final class SkipLostDecisionsTest {
    @ParameterizedTest
    @CsvSource({"true, true, -1, 0", "false, true, 1, 2", "true, false, 1, 2"})
    void leadersAreDroppedOnlyWhereLogsCanElectNewOnes(boolean heals, boolean hasElr, int leader, int inSync) {
        DecidingCluster cluster = DecidingCluster.at(MetadataVersion.HIGHEST, hasElr)
                .healing(heals)
                .withBrokers(1, 2)
                .withTopic("copied", List.of(List.of(1, 2)))
                .withTopic("single", List.of(List.of(2)));

        cluster.accept(new SkipLostDecisions());

        PartitionRegistration copied = cluster.partition("copied", 0);
        assertThat(copied.leader()).isEqualTo(leader);
        assertThat(copied.isr().toList()).hasSize(inSync);
        assertThat(copied.leaderEpoch()).isEqualTo(10_000);
        assertThat(cluster.partition("single", 0).leader()).isEqualTo(2);
    }
}

package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.ConfigResource;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests which of the source's defaults for topics a mirror follows. */
@Tag("long")
class MirroredDefaultsTest {
    @Test
    void aMirrorFollowsOnlyADefaultThatTwoBrokersShare() {
        try (var sites = new SimulatedSites(new SplittableRandom(1), Set.of())) {
            SimulatedCluster source = sites.source;
            source.found();
            source.clients().stopWriting();
            source.operator().configure(ConfigResource.broker(1), "log.retention.ms", "500000000");
            source.run(500);

            sites.startMirror();
            source.run(1_000);
            assertThat(retentionOfMirror(sites)).isNotNull().isNotEqualTo("500000000");

            source.operator().configure(ConfigResource.broker(2), "log.retention.ms", "500000000");
            sites.until("the mirror follows", () -> retentionOfMirror(sites).equals("500000000"));
        }
    }

    @Test
    void aMirrorOfASoleReplicaGetsTheReplicasOfANewTopic() {
        try (var sites = new SimulatedSites(new SplittableRandom(1), Set.of())) {
            sites.source.found();
            sites.source.clients().stopWriting();
            sites.source.operator().createTopic("sole", 1, 1, Map.of());
            sites.source.run(500);

            sites.startMirror();
            sites.source.run(1_000);

            assertThat(sites.mirror
                            .metadata()
                            .image()
                            .topics()
                            .partition("sole", 0)
                            .replicas()
                            .size())
                    .isEqualTo(3);
        }
    }

    private static String retentionOfMirror(SimulatedSites sites) {
        return sites.mirror
                .metadata()
                .image()
                .configs()
                .ofTopic(ClusterClients.PLAIN)
                .get("retention.ms");
    }
}

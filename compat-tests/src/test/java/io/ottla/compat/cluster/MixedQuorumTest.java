package io.ottla.compat.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.Founding;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Ottla and Kafka form one controller quorum. The test kills the active controller again and again, until each node has
 * led. No acknowledged topic is lost, and Kafka's nodes log no unusual error. {@code -Dquorum.kills} sets the lowest
 * number of kills.
 */
@Tag("long")
class MixedQuorumTest {
    private static final int KILLS = Integer.getInteger("quorum.kills", 2);

    /** Chance decides which of the other two nodes leads next, so it may take many kills until each has led. */
    private static final int KILLS_MAX = KILLS + 30;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"REFERENCE REFERENCE OTTLA", "REFERENCE OTTLA OTTLA"})
    @Timeout(value = 60, unit = TimeUnit.MINUTES)
    void eachNodeMayLead(String composition, TestReporter reporter) throws Exception {
        List<TargetKind> kinds =
                Arrays.stream(composition.split(" ")).map(TargetKind::valueOf).toList();
        try (ProcessCluster cluster = Clusters.ofThree(folder)
                        .kinds(kinds)
                        .formattedBy(Founding.BY_KAFKA)
                        .start();
                TopicCreations creations = new TopicCreations(cluster)) {
            Set<Target> led = new HashSet<>();
            for (int kill = 0; kill < KILLS_MAX && (kill < KILLS || led.size() < kinds.size()); kill++) {
                creations.awaitMore(5, System.nanoTime());
                Target leader = cluster.activeController();
                led.add(leader);
                leader.kill();
                Duration gap = creations.awaitMore(1, System.nanoTime());
                reporter.publishEntry(
                        "kill " + kill, leader.kind() + " led; next topic after " + gap.toMillis() + " ms");
                // Kafka starts slowly. The topics of that time would pile up, until its own requests time out.
                creations.pause();
                leader.start();
                creations.resume();
            }
            assertThat(led).as("the nodes that have led").containsAll(cluster.nodes());
            Topics.awaitKnown(cluster, creations.end());
            assertThat(KafkaErrors.in(cluster.nodes())).isEmpty();
        }
    }
}

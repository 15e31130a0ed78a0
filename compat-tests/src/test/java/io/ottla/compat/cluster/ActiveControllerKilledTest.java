package io.ottla.compat.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.OwnTarget;
import io.ottla.compat.process.Founding;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Quorum;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.Guarantee;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Kills the active controller of three nodes while a client creates topics. The other nodes must elect a new
 * controller, and keep all acknowledged topics. {@code -Dquorum.kills=50} sets the number of kills.
 */
@Tag("long")
@Guarantee("durable-metadata")
class ActiveControllerKilledTest {
    private static final int KILLS = Integer.getInteger("quorum.kills", 1);

    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource(Founding.class)
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void acknowledgedTopicsAreKept(Founding founding, TestReporter reporter) throws InterruptedException {
        TargetKind kind = OwnTarget.kinds().findFirst().orElseThrow();
        Quorum quorum = founding == Founding.BY_OTTLA ? Quorum.DYNAMIC : Quorum.STATIC;
        try (ProcessCluster cluster = Clusters.ofThree(folder)
                        .kind(kind)
                        .formattedBy(founding)
                        .quorum(quorum)
                        .start();
                TopicCreations creations = new TopicCreations(cluster)) {
            for (int kill = 0; kill < KILLS; kill++) {
                creations.awaitMore(5, System.nanoTime());
                Target leader = cluster.activeController();
                leader.kill();
                long sinceNanos = System.nanoTime();
                Duration gap = creations.awaitMore(1, sinceNanos);
                reporter.publishEntry("kill " + kill, "next topic after " + gap.toMillis() + " ms");
                leader.start();
            }
            List<String> acknowledged = creations.end();
            assertThat(acknowledged).hasSizeGreaterThan(KILLS * 5);
            Topics.awaitKnown(cluster, acknowledged);
        }
    }
}

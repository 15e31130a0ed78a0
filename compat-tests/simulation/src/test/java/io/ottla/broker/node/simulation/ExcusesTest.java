package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.testkit.Guarantee;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The simulation excuses only what the manual admits and the run has declared. */
@Guarantee("known-losses")
class ExcusesTest {
    private static final String PAGE = "docs/guarantees.md";
    private static final Pattern NAMED_ROW = Pattern.compile("(?m)^\\| `([a-z-]+)` \\|");

    @Test
    void aLossFailsARunThatHasNotDeclaredIt() {
        try (SimulatedCluster cluster = founded()) {
            assertThatThrownBy(() -> damageAllCopies(cluster))
                    .hasMessageStartingWith("the run does not allow last-copy-damaged");
        }
    }

    @Test
    void aPowerFailureIsNoExcuseForAFlushedBatch() {
        try (SimulatedCluster cluster = founded(ClusterPlan.Trait.FLUSHES)) {
            cluster.excuses().allow(Excuse.values());
            PartitionFiles files = cluster.checks().all().getFirst().files;
            Consumer<SimulatedHost> loseLog = host -> cluster.checks()
                    .countLosses(
                            host,
                            Harm.POWER_FAILURE,
                            "a power failure",
                            () -> files.segmentsOn(host).forEach(host.files()::delete));
            cluster.hosts().forEach(SimulatedHost::kill);

            assertThatThrownBy(() -> cluster.hosts().forEach(loseLog))
                    .hasMessageStartingWith("a fault has taken the last copy of a flushed batch");
        }
    }

    @Test
    @Tag("full")
    @Seeded(value = 10, fullMax = 1)
    void allClientsGoOnAfterTheOperatorHasGivenUpAHole(Seeds seeds) {
        long givenUp = seeds.sum(seed -> {
            RandomGenerator random = new SplittableRandom(seed);
            var traits = EnumSet.of(ClusterPlan.Trait.COORDINATORS, ClusterPlan.Trait.SHORT_TOPIC);
            try (var cluster = new SimulatedCluster(new ClusterPlan(Pace.USUAL, 3, 2, traits), random)) {
                cluster.excuses().allowLosses();
                cluster.found();
                new Accidents(cluster).cause(Accidents.Kind.ONE_BATCH_DAMAGED_EVERYWHERE);
                new Healing(cluster).run();
                return cluster.excuses().uses().getOrDefault(Excuse.OPERATOR_GIVES_UP, 0);
            }
        });
        if (seeds.areMany()) {
            assertThat(givenUp).isPositive();
        }
    }

    private static SimulatedCluster founded(ClusterPlan.Trait... traits) {
        var cluster =
                new SimulatedCluster(new ClusterPlan(Pace.HURRIED, 3, 2, Set.of(traits)), new SplittableRandom(1));
        cluster.found();
        cluster.run(200);
        return cluster;
    }

    private static void damageAllCopies(SimulatedCluster cluster) {
        new SharedAccidents(cluster, new DiskFaults(cluster)).damageOneBatch();
    }

    @Test
    void theManualHasOneLimitForEachExcuse() throws IOException {
        Path project = Path.of("").toAbsolutePath();
        while (!Files.exists(project.resolve(PAGE))) {
            project = project.getParent();
        }
        String section = Files.readString(project.resolve(PAGE))
                .split("## Known limits", 2)[1]
                .split("\n## ", 2)[0];

        assertThat(NAMED_ROW.matcher(section).results().map(row -> row.group(1)))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(Excuse.values()).map(Excuse::toString).toList());
    }
}

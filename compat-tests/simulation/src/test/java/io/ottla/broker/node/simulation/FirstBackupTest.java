package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cli.backup.save.Backup;
import io.ottla.broker.mirror.transfer.CopiedSettings;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A first backup that reaches only the broker with a mistyped default saves no setting that would delete records. */
@Tag("long")
class FirstBackupTest {
    @ParameterizedTest
    @CsvSource({"retention.ms, 168, -1", "retention.bytes, 1, -1", "cleanup.policy, compact, ''"})
    void anUnconfirmedDefaultIsReplacedByOneThatKeepsAll(String key, String typo, String saved) {
        try (var cluster =
                        new SimulatedCluster(new ClusterPlan(Pace.HURRIED, 3, 2, Set.of()), new SplittableRandom(1));
                var commands = new BackupCommands(cluster)) {
            cluster.found();
            WrongDefaults.restart(cluster.host(1), "log." + key + "=" + typo);
            cluster.runUntil(
                    "it serves", 5_000, () -> cluster.running(1).orElseThrow().isServing());
            cluster.host(2).kill();
            cluster.host(3).kill();

            commands.create(Backup.Order.ALL);
            cluster.run(100);
            cluster.hosts().forEach(SimulatedHost::start);
            cluster.runUntil("the point is saved", 30_000, commands::isIdle);

            assertThat(commands.points().getFirst().topics().getFirst().facts().defaults())
                    .containsEntry(key, saved);
            assertThat(CopiedSettings.isValid(key, saved)).isTrue();
            assertThat(commands.output()).contains("No second broker confirms");
        }
    }
}

package io.ottla.compat.accidents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.Guarantee;
import io.ottla.testkit.Portion;
import io.ottla.testkit.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Ottla survives each {@link Accident}. The full tier tries a few, and {@code -Daccidents=OLD_BACKUP,FULL_DISK} picks others.
 * In those and in the long tier, {@code ottla status} must also name the cause. */
@Guarantee("durability")
class AccidentsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(Integer.getInteger("accidents.seconds", 150));

    /** The logs of the nodes stay after a failure. */
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    static Stream<Accident> accidents() {
        String named = System.getProperty("accidents");
        if (named != null) {
            return Stream.of(named.split(",", -1)).map(Accident::valueOf);
        }
        return Tier.current() == Tier.LONG
                ? Portion.of(Stream.of(Accident.values()))
                : Stream.of(Accident.POWER_FAILURE, Accident.TWO_LOST, Accident.FLIPPED_RECORD);
    }

    @ParameterizedTest
    @MethodSource("accidents")
    void clientsGoOnAndEachReplicaHasAllRecordsAgain(Accident accident, TestReporter reporter) throws Exception {
        try (ThreeNodes nodes = new ThreeNodes(TargetKind.OTTLA, folder, PATIENCE)) {
            reporter.publishEntry("folder", folder.toString());
            if (Tier.current() == Tier.LONG || System.getProperty("accidents") != null) {
                nodes.callOperator(answer -> reporter.publishEntry("status", answer));
            }
            Optional<Outcome> outcome = accident.happenTo(nodes);
            assumeTrue(outcome.isPresent(), accident + " needs the right to mount a disk, or libfaketime");
            reporter.publishEntry(accident.name(), outcome.get().toString());

            assertThat(outcome.get().pause())
                    .as("the time until clients went on")
                    .isPresent();
            assertThat(outcome.get().missing()).as("missing records").isZero();
            assertThat(nodes.numbers().timeToWrite()).as("a further write").isPresent();
            nodes.awaitRepair();
            assertThat(nodes.numbers().read().missing())
                    .as("missing records after the repair")
                    .isZero();
        }
    }
}

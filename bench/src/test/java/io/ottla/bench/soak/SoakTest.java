package io.ottla.bench.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ottla.bench.soak.check.Anomaly;
import io.ottla.bench.soak.check.Judgement;
import io.ottla.bench.soak.cluster.Means;
import io.ottla.bench.soak.fault.FaultKind;
import io.ottla.bench.soak.history.History;
import io.ottla.compat.process.Networks;
import io.ottla.testkit.Guarantee;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Short soaks on real nodes. */
@Tag("long")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class SoakTest {
    private static final long SEED = Long.getLong("ottla.seed", 1);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private Judgement soak(Plan plan) throws IOException, InterruptedException {
        History history = History.in(SoakRun.run(plan, folder, System.out));
        Judgement judgement = Judgement.of(history);
        new Summary(history, judgement).print(System.out);
        return judgement;
    }

    @Test
    void aShortSoakHasNoAnomaly() throws Exception {
        Judgement judgement =
                soak(new Plan(Duration.ofMinutes(2), SEED, "all", List.of(FaultKind.values()), Plan.USUAL_CORES));
        assertThat(judgement.findings().examples())
                .as("the anomalies in " + folder)
                .isEmpty();
    }

    /** A leader that is cut off goes on to acknowledge records, which it has to drop when it returns. */
    @Test
    @Guarantee("durability")
    void withAcksFromTheLeaderAloneARealLossIsFound() throws Exception {
        assumeTrue(Networks.arePermitted(), "needs " + Means.NAMESPACES.description());
        // With this seed, each node is cut off in turn, long enough for an election. One of them may lead nothing.
        Judgement judgement =
                soak(new Plan(Duration.ofMinutes(2), 198, "1", List.of(FaultKind.CUT_OFF), Plan.USUAL_CORES));
        assertThat(judgement.findings().counts()).containsKey(Anomaly.Kind.LOST_WRITE);
    }
}

package io.ottla.compat.mix;

import io.ottla.compat.process.TargetKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that clients see no anomaly, such as a lost record, under a random mix of operations and faults. The test runs
 * for half a minute with seed 1. {@code -Dmix.seconds=600 -Dottla.seed=7} sets another time and seed.
 */
class MixedTest {
    private static final long SEED = Long.getLong("ottla.seed", 1);
    private static final int SECONDS = Integer.getInteger("mix.seconds", 30);

    @TempDir
    private Path folder;

    @ParameterizedTest
    @MethodSource("io.ottla.compat.OwnTarget#kinds")
    @Timeout(value = 60, unit = TimeUnit.MINUTES)
    void clientsSeeNoAnomaly(TargetKind kind) throws Exception {
        System.out.println("seed " + SEED + ", " + SECONDS + " s");
        try (MixedRun run = new MixedRun(kind, folder, SEED)) {
            run.run(Duration.ofSeconds(SECONDS));
            System.out.println(run.report());
        }
    }
}

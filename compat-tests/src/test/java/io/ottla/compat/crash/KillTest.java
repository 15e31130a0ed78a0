package io.ottla.compat.crash;

import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.Await;
import io.ottla.testkit.Guarantee;
import io.ottla.testkit.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A broker is killed under load several times and restarted on the same folder. Every acknowledged record is still
 * there, once and in order.
 */
@Guarantee("durability")
class KillTest {
    private static final long NUMBERS_A_ROUND = 500;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @MethodSource("io.ottla.compat.OwnTarget#kinds")
    void acknowledgedRecordsAreReadExactlyOnceAfterAKill(TargetKind kind) throws InterruptedException {
        // Kafka runs here to show that the test is right. It starts slowly, so it is killed only once.
        int rounds = kind == TargetKind.OTTLA ? Tier.size(2, 10) : 1;
        try (Target target = kind.create(TargetSettings.in(folder))) {
            target.start();
            try (Load plain = new Load(target, "plain", "none");
                    Load compressed = new Load(target, "compressed", "lz4")) {
                List<Load> loads = List.of(plain, compressed);
                for (int round = 0; round < rounds; round++) {
                    loads.forEach(KillTest::awaitProgress);
                    target.kill();
                    target.start();
                    // If the logs grew while they are read, each round would take longer by a factor.
                    loads.forEach(Load::pause);
                    loads.forEach(Load::verify);
                    loads.forEach(Load::resume);
                }
                plain.finish();
                compressed.finish();
            }
        }
    }

    private static void awaitProgress(Load load) {
        long before = load.acknowledged();
        Await.until(
                Duration.ofSeconds(60),
                () -> "acknowledgements beyond " + before,
                () -> load.acknowledged() >= before + NUMBERS_A_ROUND);
    }
}

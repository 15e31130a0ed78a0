package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.sim.SimulatedCrash;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import org.junit.jupiter.api.Test;

/**
 * A log keeps moving between data folders. Meanwhile, the log is written to, compacted and truncated at its start. The
 * test compares the log with a simple model.
 */
class MoveModelTest {
    private static final int STEPS = 80;
    private static final String[] CONFIGS = {
        "cleanup.policy", "compact,delete",
        "segment.index.bytes", "64",
        "index.interval.bytes", "0",
        "min.cleanable.dirty.ratio", "0.01",
        "delete.retention.ms", "20000",
        // Acknowledged records survive a loss of power.
        "flush.messages", "1"
    };

    @Test
    @Seeded(80)
    void agreesWithTheModel(Seeds seeds) {
        long moves = seeds.sum(seed -> {
            MovingLog log = new MovingLog(seed, CONFIGS);
            for (int step = 0; step < STEPS; step++) {
                log.step();
                if (step % 8 == 0) {
                    log.check();
                }
            }
            return log.moves();
        });
        if (seeds.areMany()) {
            assertThat(moves).as("moves").isGreaterThan(seeds.count());
        }
    }

    /** After a crash or a loss of power at any moment, no key has an older value than before. */
    @Test
    @Seeded(250)
    void noKeyGoesBackToAnOlderValueAfterACrash(Seeds seeds) {
        seeds.forEach(seed -> {
            MovingLog log = new MovingLog(seed, CONFIGS);
            for (int step = 0; step < STEPS / 4; step++) {
                log.step();
            }
            crash(log, seed);
            log.check();
        });
    }

    private static void crash(MovingLog log, long seed) {
        log.disk().crashIn(log.disk().operations() + 1 + seed % 97);
        try {
            for (int step = 0; step < STEPS; step++) {
                log.step();
            }
        } catch (SimulatedCrash died) {
            // The crash that the test asked for. If it does not come, the broker dies after the last step.
        }
        log.startAfterCrash(
                seed % 2 == 0 ? log.disk().afterPowerLoss() : log.disk().afterKill());
    }
}

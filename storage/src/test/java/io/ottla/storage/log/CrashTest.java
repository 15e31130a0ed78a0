package io.ottla.storage.log;

import io.ottla.testkit.Guarantee;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import org.junit.jupiter.api.Test;

/**
 * Tests that a log survives a crash in any disk operation. Each run of a scenario crashes in another operation. After a
 * kill, the next start must find all written records. After a power failure, it must find all flushed ones.
 */
class CrashTest {
    /** Scenarios of 40 steps. After each restart, a second crash follows within 40 disk operations. */
    private static final CrashEverywhere CRASHES = new CrashEverywhere(TruncationScenario::new, 40, 40);

    @Test
    @Seeded(36)
    @Guarantee("durability")
    void aPowerFailureLosesNoFlushedRecord(Seeds seeds) {
        CRASHES.checkAfter(seeds, CrashScenario::startAfterPowerLoss);
    }

    @Test
    @Seeded(36)
    @Guarantee("durability")
    void aKillLosesNoWrittenRecord(Seeds seeds) {
        CRASHES.checkAfter(seeds, CrashScenario::startAfterKill);
    }

    @Test
    @Seeded(12)
    void aRestartAfterAFailedFsyncLosesNoWrittenRecord(Seeds seeds) {
        CRASHES.checkAfter(seeds, CrashScenario::startAfterFailedSync);
    }

    /**
     * All records are deleted, the log goes on in a new segment, and the power fails before that segment is flushed.
     * This happens with seed 118 and a crash in disk operation 161.
     */
    @Test
    void keepsRecordsThatFollowADeletionOfAllOthers() throws Exception {
        new CrashEverywhere(TruncationScenario::new, 50, 60).crash(118, 161, CrashScenario::startAfterPowerLoss);
    }
}

package io.ottla.storage.log;

import io.ottla.testkit.Guarantee;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A process writes and compacts a log, and dies in a disk operation. The test repeats this for each operation. The last
 * written value of a key must survive a kill. The last flushed value must survive a power failure.
 */
@Tag("full")
@Guarantee("compaction")
class CompactionCrashTest {
    /** Scenarios of 45 steps. After its restart, the process dies again in one of the next 60 disk operations. */
    private static final CrashEverywhere CRASHES = new CrashEverywhere(CompactionScenario::new, 45, 60);

    @Test
    @Seeded(3)
    void aPowerFailureLosesNoFlushedRecord(Seeds seeds) {
        CRASHES.checkAfter(seeds, CrashScenario::startAfterPowerLoss);
    }

    @Test
    @Seeded(3)
    void aKillLosesNoWrittenRecord(Seeds seeds) {
        CRASHES.checkAfter(seeds, CrashScenario::startAfterKill);
    }

    @Test
    @Seeded(3)
    void aRestartAfterAFailedFsyncLosesNoWrittenRecord(Seeds seeds) {
        CRASHES.checkAfter(seeds, CrashScenario::startAfterFailedSync);
    }
}

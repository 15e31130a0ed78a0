package io.ottla.compat.backup;

import io.ottla.testkit.Guarantee;
import io.ottla.testkit.OwnNetwork;
import io.ottla.testkit.SeaweedFs;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs each class of cases in a network of its own, which SeaweedFS needs. */
@Tag("long")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class RestoredClientsTest {
    private static final Duration AT_MOST = Duration.ofMinutes(15);

    @BeforeEach
    void needsTheStore() {
        SeaweedFs.assumeInstalled();
    }

    @Test
    @Guarantee("restored-streams")
    void aStreamsApplicationLosesNoInput() throws Exception {
        OwnNetwork.run(LostClusterCases.class, AT_MOST);
    }

    @Test
    void toolsReadTheSameRecords() throws Exception {
        OwnNetwork.run(SameRecordsCases.class, AT_MOST);
    }

    @Test
    @Guarantee("restored-producers")
    void aProducerLivesThroughADeletion() throws Exception {
        OwnNetwork.run(DeletedTopicCases.class, AT_MOST);
    }
}

package io.ottla.compat.tier;

import io.ottla.testkit.Guarantee;
import io.ottla.testkit.OwnNetwork;
import io.ottla.testkit.SeaweedFs;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The packaged broker with SeaweedFS as its store. The time limits that count are those of the cases. */
@Timeout(value = 3, unit = TimeUnit.HOURS)
@Guarantee("tiered-records")
class BucketTest {
    @BeforeEach
    void needsTheStore() {
        SeaweedFs.assumeInstalled();
    }

    @Test
    void oneBroker() throws Exception {
        OwnNetwork.run(OneBrokerCases.class, Duration.ofMinutes(5));
    }

    @Test
    @Tag("long")
    void threeNodes() throws Exception {
        OwnNetwork.run(ThreeNodeCases.class, Duration.ofHours(2));
    }
}

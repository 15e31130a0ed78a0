package io.ottla.compat.tier;

import io.ottla.testkit.OwnNetwork;
import io.ottla.testkit.SeaweedFs;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The packaged broker with SeaweedFS as its store. */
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

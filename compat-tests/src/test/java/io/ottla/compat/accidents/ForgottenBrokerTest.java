package io.ottla.compat.accidents;

import io.ottla.testkit.OwnNetwork;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@link ForgottenBrokerCases} where it can take the default ports. */
@Tag("long")
class ForgottenBrokerTest {
    @Test
    void aSecondStartPointsToTheFirst() throws Exception {
        OwnNetwork.run(ForgottenBrokerCases.class, Duration.ofMinutes(5));
    }
}

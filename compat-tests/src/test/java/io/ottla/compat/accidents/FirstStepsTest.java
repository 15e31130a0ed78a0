package io.ottla.compat.accidents;

import io.ottla.testkit.OwnNetwork;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@link FirstStepsCases} where the default port is free. */
@Tag("long")
class FirstStepsTest {
    @Test
    void theReadmeAndTheHintsHoldWordForWord() throws Exception {
        OwnNetwork.run(FirstStepsCases.class, Duration.ofMinutes(8));
    }
}

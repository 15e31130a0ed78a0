package io.ottla.compat.accidents;

import io.ottla.testkit.OwnNetwork;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@link TutorialCases} where the default ports are free. {@code -Dottla.home} may name a clone without a build. */
@Tag("long")
class TutorialTest {
    @Test
    void eachCommandPrintsWhatThePageShows() throws Exception {
        OwnNetwork.run(TutorialCases.class, Duration.ofMinutes(10));
    }
}

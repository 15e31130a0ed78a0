package io.ottla.broker.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Guarantee;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests that a program which was compiled against a release (commit bb1f3c956) still runs. With that release's jars,
 * {@code javac --release 21} turned {@code ControlProgram.java} into {@code control-3.jar}, which is never made anew.
 */
@Guarantee("stable-interfaces")
class ReleasedProgramTest {
    @Test
    @Tag("full")
    @Timeout(300)
    void aCompiledProgramControlsTodaysBrokers() throws Exception {
        URL[] jar = {getClass().getResource("/release/control-3.jar")};
        try (var loader = new URLClassLoader(jar, getClass().getClassLoader())) {
            Object program = loader.loadClass("ControlProgram").getConstructor().newInstance();

            assertThat(((Callable<?>) program).call()).isEqualTo("""
                    lost answer: 1 hit
                    refused: TopicAuthorizationException
                    delayed: 1 hit
                    stored: 0 0 1000 a=lost 1 4 [by=test 4]
                    stored: 0 1 1000 a=late 1 4 [by=test 4]
                    compacted: [late]
                    read: late
                    committed: 2, then none
                    expired transaction: [late, behind]
                    leader: 2
                    restored: [late, behind, after]
                    expired: []
                    reset: []
                    """);
        }
    }
}

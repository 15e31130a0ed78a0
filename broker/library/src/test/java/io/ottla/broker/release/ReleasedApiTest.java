package io.ottla.broker.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.BrokerStartException;
import io.ottla.broker.Ottla;
import io.ottla.broker.cluster.OttlaCluster;
import io.ottla.broker.config.Settings;
import io.ottla.broker.config.SettingsException;
import io.ottla.testkit.Guarantee;
import io.ottla.testkit.PublicApi;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests that programs which were compiled against a release (commit bb1f3c956) still link and run. The files in
 * {@code resources/release} were made with that release's jars, and are never made anew: {@link #main} wrote
 * {@code api-3.txt}, and {@code javac --release 21} turned {@code ControlProgram.java} into {@code control-3.jar}.
 * The files of later releases have only the lines that they add.
 *
 * <p>A record that gets a new component keeps its released constructor.
 */
@Guarantee("stable-interfaces")
class ReleasedApiTest {
    /** Writes the list of a release to the file that the argument names. Put that release's jars first on the class path. */
    public static void main(String[] arguments) throws IOException {
        List<Class<?>> called = List.of(
                Ottla.class,
                OttlaCluster.class,
                Settings.class,
                Settings.Builder.class,
                BrokerStartException.class,
                SettingsException.class);
        new PublicApi(called, Set.of("io.ottla.broker.testing", "io.ottla.broker.metrics"))
                .write(Path.of(arguments[0]));
    }

    @Test
    void eachReleasedSignatureStillExists() throws IOException, ClassNotFoundException {
        assertThat(PublicApi.missing(getClass(), "/release/api-3.txt")).isEmpty();
        assertThat(PublicApi.missing(getClass(), "/release/api-1.0.0.txt")).isEmpty();
        assertThat(PublicApi.missing(getClass(), "/release/api-1.1.0.txt")).isEmpty();
        assertThat(PublicApi.missing(getClass(), "/release/api-1.2.0.txt")).isEmpty();
    }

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

package io.ottla.broker.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests that programs which were compiled against a release (commit bb1f3c956) still link and run. The files in
 * {@code resources/release} were made with that release's jars, and are never made anew: {@link PublicApi} wrote
 * {@code api-3.txt}, and {@code javac --release 21} turned {@code ControlProgram.java} into {@code control-3.jar}.
 *
 * <p>A record that gets a new component keeps its released constructor.
 */
class ReleasedApiTest {
    @Test
    void eachReleasedSignatureStillExists() throws IOException, ClassNotFoundException {
        List<String> missing = new ArrayList<>();
        String type = null;
        Set<String> members = Set.of();
        for (String line : releasedLines()) {
            if (!line.startsWith(PublicApi.INDENT)) {
                type = line;
                members = PublicApi.membersOf(
                        Class.forName(type, false, getClass().getClassLoader()));
            } else if (!members.contains(line.strip())) {
                missing.add(type + ": " + line.strip());
            }
        }
        assertThat(missing).isEmpty();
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

    private List<String> releasedLines() throws IOException {
        try (InputStream text = getClass().getResourceAsStream("/release/api-3.txt")) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        }
    }
}

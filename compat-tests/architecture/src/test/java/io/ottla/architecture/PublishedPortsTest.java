package io.ottla.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each example publishes a container's ports on 127.0.0.1. Engines would use all interfaces, even past a firewall. */
class PublishedPortsTest {
    /** The manual also sends its readers to the Compose files of the tests. */
    private static final List<String> EXAMPLES = List.of(
            "README.md", "SECURITY.md", "CONTRIBUTING.md", "docs", "compat-tests/image/src/test/resources/compose");

    private static final Pattern RUN = Pattern.compile("(?:docker|podman) run(?:.*\\\\\n)*.*");
    private static final Pattern OPTION = Pattern.compile("(?<= -p | --publish[ =])\\S+|(?<= )-P(?= )");
    private static final Pattern PORTS = Pattern.compile("(?m)(?<=^\\s{0,20}ports:)(?: *\\[.*]|(?:\\s+- .*)+)");
    private static final Pattern ENTRY = Pattern.compile("[\\d$][^\\s\"',\\]]*");

    @Test
    void noExampleOpensAPortToOtherMachines() throws IOException {
        List<String> open = new ArrayList<>();
        for (String place : EXAMPLES) {
            try (Stream<Path> files = Files.walk(Checkout.root().resolve(place))) {
                for (Path file : files.filter(each -> each.toString().matches(".*\\.(md|ya?ml)"))
                        .toList()) {
                    openPortsIn(Files.readString(file)).forEach(port -> open.add(file.getFileName() + ": " + port));
                }
            }
        }
        assertThat(open).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "docker run -d \\\n  -p 9092:9092 ottla",
                "podman run -p 127.0.0.1:1:1 --publish=0.0.0.0:2:2 ottla",
                "  ports: [\"127.0.0.1:1:1\", \"9092:9092\"]",
                "  ports:\n    - '127.0.0.1:1:1'\n    - 9092"
            })
    void eachFormIsFound(String example) {
        assertThat(openPortsIn(example)).hasSize(1);
    }

    private static List<String> openPortsIn(String text) {
        return Stream.concat(
                        matches(RUN, text).flatMap(command -> matches(OPTION, command)),
                        matches(PORTS, text).flatMap(list -> matches(ENTRY, list)))
                .filter(port -> !port.startsWith("127.0.0.1:"))
                .toList();
    }

    private static Stream<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(MatchResult::group);
    }
}

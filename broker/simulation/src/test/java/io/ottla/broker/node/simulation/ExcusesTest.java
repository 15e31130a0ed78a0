package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The simulation excuses only what the manual admits and the run has declared. */
class ExcusesTest {
    private static final String PAGE = "docs/guarantees.md";
    private static final Pattern NAMED_ROW = Pattern.compile("(?m)^\\| `([a-z-]+)` \\|");

    @Test
    void theManualHasOneLimitForEachExcuse() throws IOException {
        Path project = Path.of("").toAbsolutePath();
        while (!Files.exists(project.resolve(PAGE))) {
            project = project.getParent();
        }
        String section = Files.readString(project.resolve(PAGE))
                .split("## Known limits", 2)[1]
                .split("\n## ", 2)[0];

        assertThat(NAMED_ROW.matcher(section).results().map(row -> row.group(1)))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(Excuse.values()).map(Excuse::toString).toList());
    }
}

package io.ottla.compat.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.Installation;
import io.ottla.compat.tool.ToolProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The README of the packages is for a user who has no checkout. */
@Tag("quick")
class PackageReadmeTest {
    private static final Pattern CODE_BLOCK = Pattern.compile("(?s)```.*?```");

    private final String readme = ToolProcess.run(
                    List.of(
                            "bash",
                            Installation.root().resolve("package/readme").toString()),
                    null,
                    Duration.ofMinutes(1))
            .text();

    @Test
    void itAsksForNoCloneAndNoMaven() {
        assertThat(readme).startsWith("# Ottla").doesNotContain("clone", "Maven", "mvn ");
    }

    @Test
    void itHasTheCommandsAndExamplesOfTheCheckoutsReadme() throws IOException {
        String ofCheckout = Files.readString(Installation.root().resolve("README.md"));

        assertThat(codeBlocks(readme)).isNotEmpty().isEqualTo(codeBlocks(ofCheckout));
    }

    private static List<String> codeBlocks(String page) {
        return CODE_BLOCK.matcher(page).results().map(MatchResult::group).toList();
    }
}

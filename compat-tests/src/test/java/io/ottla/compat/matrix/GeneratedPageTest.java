package io.ottla.compat.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The page on compatibility, the stored results and {@code allowed/} come from one run of {@code compat-tests/run}. */
@Tag("quick")
class GeneratedPageTest {
    private static final String REMEDY = "run compat-tests/run, and commit what it writes";

    private final Path root = Installation.root();
    private final List<MatrixCell> results = MatrixFile.read(root.resolve(MatrixMain.RESULTS));

    @Test
    void thePageShowsTheStoredResults() {
        assertThat(root.resolve(MatrixMain.PAGE)).as(REMEDY).hasContent(MatrixPage.render(results));
    }

    @Test
    void theAllowedCellsAreThoseThatWorked() throws IOException {
        try (Stream<Path> lists = Files.list(root.resolve("compat-tests/allowed"))) {
            assertThat(lists).isNotEmpty().allSatisfy(list -> {
                String suite = list.getFileName().toString().replace(".txt", "");
                assertThat(list)
                        .as(REMEDY)
                        .hasContent(AllowedCells.parse(suite, List.of())
                                .grown(results)
                                .text());
            });
        }
    }
}

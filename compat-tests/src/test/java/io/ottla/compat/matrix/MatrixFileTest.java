package io.ottla.compat.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.TargetKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("quick")
class MatrixFileTest {

    @Test
    void storingReplacesTheSuitesThatRanAndKeepsTheOthers(@TempDir Path results) throws IOException {
        MatrixFile.store(results, List.of(cell("java", "produce"), cell("node", "removed feature")));

        MatrixFile.store(results, List.of(cell("node", "new feature")));

        assertThat(MatrixFile.read(results)).containsExactly(cell("java", "produce"), cell("node", "new feature"));
    }

    private static MatrixCell cell(String suite, String feature) {
        return new MatrixCell(suite, "client", "1.0", feature, TargetKind.OTTLA, Verdict.PASS, "");
    }
}

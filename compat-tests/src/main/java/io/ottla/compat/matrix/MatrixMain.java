package io.ottla.compat.matrix;

import io.ottla.compat.process.TargetKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Judges a run of the compatibility matrix: {@code MatrixMain check|strict|write CELLS ROOT SUITE...}. CELLS is the folder
 * with the results, and ROOT is the folder of the repository. If a SUITE has no results, its features count as not
 * tested.
 *
 * <p>The program exits with 1 if a feature that must work on Ottla has failed or was not tested. With {@code strict},
 * a skipped one counts too. {@code write} also stores the results in {@value #RESULTS}, where other suites keep their
 * results, and renders {@value #PAGE} from that folder. If a feature works for the first time, {@code write} adds it to
 * the features that must work ({@link AllowedCells}).
 */
public final class MatrixMain {
    static final String RESULTS = "compat-tests/results";
    static final String PAGE = "docs/compatibility.md";

    private static final int NAMED_ARGUMENTS = 3;

    private MatrixMain() {}

    public static void main(String[] arguments) throws IOException {
        boolean isWritten = arguments[0].equals("write");
        Path root = Path.of(arguments[2]);
        List<MatrixCell> cells = MatrixFile.read(Path.of(arguments[1]));
        Set<String> suites = new TreeSet<>(List.of(arguments).subList(NAMED_ARGUMENTS, arguments.length));
        cells.forEach(cell -> suites.add(cell.suite()));
        report(cells);
        List<String> lost = new ArrayList<>();
        for (String suite : suites) {
            Path file = root.resolve("compat-tests/allowed").resolve(suite + ".txt");
            AllowedCells allowed = AllowedCells.parse(suite, Files.exists(file) ? Files.readAllLines(file) : List.of());
            lost.addAll(allowed.lost(cells));
            if (arguments[0].equals("strict")) {
                lost.addAll(allowed.skipped(cells));
            }
            if (isWritten) {
                Files.createDirectories(file.getParent());
                Files.writeString(file, allowed.grown(cells).text());
            }
        }
        if (isWritten) {
            MatrixFile.store(root.resolve(RESULTS), cells);
            Files.writeString(root.resolve(PAGE), MatrixPage.render(MatrixFile.read(root.resolve(RESULTS))));
        }
        lost.forEach(line -> System.out.println("LOST " + line));
        System.exit(lost.isEmpty() ? 0 : 1);
    }

    private static void report(List<MatrixCell> cells) {
        for (MatrixCell cell : cells) {
            if (cell.verdict() == Verdict.FAIL || cell.isWholeClient()) {
                System.out.println(cell.verdict() + " " + cell.target() + " " + cell.suite() + ": " + cell.client()
                        + " " + cell.version() + ", " + cell.feature() + ": " + cell.note());
            }
        }
        for (TargetKind target : TargetKind.values()) {
            long worked = cells.stream()
                    .filter(cell -> cell.target() == target && cell.verdict() == Verdict.PASS)
                    .count();
            System.out.println(target + ": " + worked + " cells work");
        }
    }
}

package io.ottla.compat.matrix;

import io.ottla.compat.process.TargetKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The cells of the compatibility matrix that must keep working on Ottla, for one suite. A cell is one feature of one
 * client. The list only grows: cells that work for the first time are added, and a listed cell that no longer works
 * fails the run.
 *
 * <p>Clients that are installed on the machine are listed without their version, since it differs between machines.
 */
final class AllowedCells {
    private static final Set<String> SUITES_OF_ANY_VERSION = Set.of("exchange", "kcat", "languages", "python");
    private static final String HEAD =
            "# Must work on Ottla: client, version and feature. compat-tests/run adds lines, and removes none.\n";
    private static final int PARTS = 3;

    private final String suite;
    private final Set<String> lines;

    private AllowedCells(String suite, Set<String> lines) {
        this.suite = suite;
        this.lines = lines;
    }

    static AllowedCells parse(String suite, Collection<String> text) {
        Set<String> lines = new TreeSet<>();
        for (String line : text) {
            if (line.startsWith("#")) {
                continue;
            }
            if (line.split("\t", -1).length != PARTS) {
                throw new IllegalArgumentException("not a client, a version and a feature: " + line);
            }
            lines.add(line);
        }
        return new AllowedCells(suite, lines);
    }

    String text() {
        return HEAD + lines.stream().map(line -> line + "\n").reduce("", String::concat);
    }

    /** Returns a copy of this list with the working cells added. */
    AllowedCells grown(Collection<MatrixCell> cells) {
        Set<String> more = new TreeSet<>(lines);
        for (MatrixCell cell : cells) {
            if (concerns(cell) && cell.verdict() == Verdict.PASS) {
                more.add(line(cell));
            }
        }
        return new AllowedCells(suite, more);
    }

    /** The listed cells that failed or did not run, each with the reason. Skipped cells are not lost. */
    List<String> lost(Collection<MatrixCell> cells) {
        List<String> lost = new ArrayList<>();
        for (String line : lines) {
            Set<Verdict> verdicts = verdictsOf(line, cells);
            if (verdicts.isEmpty()) {
                lost.add(describe(line, "did not run"));
            } else if (verdicts.contains(Verdict.FAIL)) {
                lost.add(describe(line, "failed"));
            }
        }
        return lost;
    }

    /** The listed cells that were only skipped. */
    List<String> skipped(Collection<MatrixCell> cells) {
        return lines.stream()
                .filter(line -> verdictsOf(line, cells).equals(Set.of(Verdict.SKIPPED)))
                .map(line -> describe(line, "was skipped"))
                .toList();
    }

    private Set<Verdict> verdictsOf(String line, Collection<MatrixCell> cells) {
        Set<Verdict> verdicts = new TreeSet<>();
        for (MatrixCell cell : cells) {
            if (concerns(cell) && (line.equals(line(cell)) || isWholeClientOf(line, cell))) {
                verdicts.add(cell.verdict());
            }
        }
        return verdicts;
    }

    private String describe(String line, String reason) {
        return suite + ": " + line.replace("\t", " | ") + ": " + reason;
    }

    private boolean concerns(MatrixCell cell) {
        return cell.suite().equals(suite) && cell.target() == TargetKind.OTTLA;
    }

    /** True if {@code cell} stands for all features of the line's client, because this client is not installed. */
    private static boolean isWholeClientOf(String line, MatrixCell cell) {
        return cell.isWholeClient() && line.startsWith(cell.client() + "\t");
    }

    private String line(MatrixCell cell) {
        String version = SUITES_OF_ANY_VERSION.contains(suite) ? MatrixCell.ANY : cell.version();
        return String.join("\t", cell.client(), version, cell.feature());
    }
}

package io.ottla.compat.scripts;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ottla.compat.matrix.MatrixCase;
import io.ottla.compat.matrix.MatrixCell;
import io.ottla.compat.matrix.MatrixFile;
import io.ottla.compat.matrix.Verdict;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The cells of the compatibility matrix that the script of one client fills. */
record ScriptCells(String suite, String client, TargetKind target) {
    private static final Duration AT_MOST = Duration.ofMinutes(5);

    /** Skips the test and all cells if the client is missing. */
    void assumeInstalled(boolean isInstalled) {
        String why = client + " is not installed here; compat-tests/run installs it";
        if (!isInstalled) {
            MatrixCase.skip(suite, client, MatrixCell.ANY, MatrixCell.ANY, target, why);
        }
        assumeTrue(isInstalled, why);
    }

    /** Runs the script. Fails if a feature failed, or if the script did not reach its end. */
    void run(List<String> command) {
        ToolResult result = ToolProcess.run(command, null, AT_MOST);
        List<String> failed = record(result);
        if (!failed.isEmpty() || result.exitCode() != 0 || !result.lines().contains("END")) {
            throw new AssertionError(client + " failed: " + failed + "\n" + result);
        }
    }

    /**
     * Adds the results in the script's output to the matrix, and returns the features that failed. Each result is one
     * line with a verdict, the feature and maybe a reason, separated by tabs. The client's version is in a line of its
     * own.
     */
    private List<String> record(ToolResult result) {
        String version = "?";
        List<String> failed = new ArrayList<>();
        for (String line : result.lines()) {
            String[] parts = line.split("\t", -1);
            String note = parts.length > 2 ? parts[2] : "";
            switch (parts[0]) {
                case "VERSION" -> version = parts[1];
                case "PASS" -> append(version, parts[1], Verdict.PASS, note);
                case "SKIP" -> append(version, parts[1], Verdict.SKIPPED, note);
                case "FAIL" -> {
                    append(version, parts[1], Verdict.FAIL, note);
                    failed.add(parts[1]);
                }
                default -> {
                    // Other output of the client.
                }
            }
        }
        return failed;
    }

    private void append(String version, String feature, Verdict verdict, String note) {
        MatrixFile.append(new MatrixCell(suite, client, version, feature, target, verdict, note));
    }
}

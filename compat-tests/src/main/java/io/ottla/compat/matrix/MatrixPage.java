package io.ottla.compat.matrix;

import io.ottla.compat.process.TargetKind;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Renders the compatibility matrix as the page {@code docs/compatibility.md}: a summary, the APIs, and a table for each
 * suite of clients or applications. It reads and writes no files.
 */
final class MatrixPage {
    private static final String HEAD = """
        # Compatibility

        `compat-tests/run` generates this page. It runs the same clients, tools and applications against Ottla and
        Apache Kafka, and records the features that work.

        """;
    private static final String APIS = """

        ## APIs and their versions

        | API | Ottla | Kafka |
        |---|---|---|
        """;
    private static final String DETAILS = """

        ## In detail

        Each field has a sign for Ottla and one for Kafka: ✓ works, ✗ fails, – is missing in that client or was skipped,
        · was not run.
        """;

    /** Each cell of these suites is a single test. The page counts them, and links to their results. */
    private static final Set<String> OF_SINGLE_TESTS = Set.of("examples", "image", "share-groups", "tools");

    private MatrixPage() {}

    static String render(List<MatrixCell> cells) {
        Map<String, List<MatrixCell>> suites =
                cells.stream().collect(Collectors.groupingBy(MatrixCell::suite, TreeMap::new, Collectors.toList()));
        List<MatrixCell> apis = suites.getOrDefault(ServedApi.SUITE, List.of());
        suites.remove(ServedApi.SUITE);
        StringBuilder page = new StringBuilder(HEAD);
        page.append("| clients and applications | works with Kafka | of these with Ottla |\n|---|---:|---:|\n");
        suites.forEach((suite, its) -> page.append(sum(suite, new SuiteResults(its))));
        if (!apis.isEmpty()) {
            page.append(apis(apis));
        }
        page.append(DETAILS);
        suites.keySet().removeAll(OF_SINGLE_TESTS);
        suites.forEach((suite, its) -> page.append("\n### " + suite + "\n\n").append(new SuiteTable(its).text()));
        return page.toString();
    }

    /** The row of a suite in the summary. A suite that does not run on Kafka has only Ottla's number. */
    private static String sum(String suite, SuiteResults results) {
        long onReference = results.working(TargetKind.REFERENCE);
        String place =
                OF_SINGLE_TESTS.contains(suite) ? "../" + MatrixMain.RESULTS + "/" + suite + ".tsv" : "#" + suite;
        String link = "| [" + suite + "](" + place + ") | ";
        return onReference == 0
                ? link + "| " + results.working(TargetKind.OTTLA) + " |\n"
                : link + onReference + " | " + results.workingOnBoth() + " |\n";
    }

    private static String apis(List<MatrixCell> cells) {
        Map<String, Map<TargetKind, String>> versions = new TreeMap<>();
        for (MatrixCell cell : cells) {
            versions.computeIfAbsent(cell.feature(), any -> new TreeMap<>()).put(cell.target(), cell.note());
        }
        StringBuilder text = new StringBuilder(APIS);
        versions.forEach((api, its) -> text.append("| " + api + " | " + its.getOrDefault(TargetKind.OTTLA, "–") + " | "
                + its.getOrDefault(TargetKind.REFERENCE, "–") + " |\n"));
        return text.toString();
    }
}

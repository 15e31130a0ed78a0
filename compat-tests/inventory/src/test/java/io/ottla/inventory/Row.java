package io.ottla.inventory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A line of the table: Kafka's class, the rule in that class, the verdict and its evidence, with spaces between them.
 *
 * <pre>
 * AclControlManager  3fa2b1c9  test     AclRangeTest#aRangeDenies an optional remark
 * KafkaApis          0c11d2e7  differs  a phrase of docs/differences.md
 * RecordsIterator    77b0a1f4  unmet    the reason why no user meets the rule
 * </pre>
 */
record Row(String className, String rule, String verdict, String evidence) {
    /** Reads all files of the folder, without their empty lines and comments. */
    static List<Row> readAll(Path folder) throws IOException {
        List<Row> rows = new ArrayList<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.sorted().toList()) {
                Files.readAllLines(file).stream()
                        .filter(line -> !line.isBlank() && !line.startsWith("#"))
                        .forEach(line -> rows.add(parse(line)));
            }
        }
        return rows;
    }

    static Row parse(String line) {
        Iterator<String> columns = Stream.concat(Stream.of(line.strip().split(" +", 4)), Stream.generate(() -> ""))
                .iterator();
        return new Row(columns.next(), columns.next(), columns.next(), columns.next());
    }

    /** Returns the same as {@link Rule#name} does for the row's rule. */
    String name() {
        return className + " " + rule;
    }

    @Override
    public String toString() {
        return String.join(" ", className, rule, verdict, evidence).strip();
    }
}

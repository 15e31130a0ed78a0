package io.ottla.compat.matrix;

import io.ottla.compat.process.TargetKind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Stores the cells of the compatibility matrix as text: {@code <matrix.folder>/<suite>.tsv} has a line for each run of
 * a test case. The test processes append these lines.
 *
 * <pre>
 * client TAB version TAB feature TAB target TAB verdict TAB note
 * </pre>
 *
 * If a case ran more than once, its last line counts.
 */
public final class MatrixFile {
    private static final String EXTENSION = ".tsv";
    private static final int PARTS = 6;

    private MatrixFile() {}

    /** Adds the cell to the file of its suite, in the folder of system property {@code matrix.folder}. */
    public static void append(MatrixCell cell) {
        append(Path.of(System.getProperty("matrix.folder", "target/matrix")), cell);
    }

    static void append(Path folder, MatrixCell cell) {
        String line = String.join(
                "\t",
                cell.client(),
                cell.version(),
                cell.feature(),
                cell.target().name(),
                cell.verdict().name(),
                cell.note());
        try {
            Files.createDirectories(folder);
            // Lines of several processes do not mix, because each short line is appended by a single write.
            Files.writeString(
                    folder.resolve(cell.suite() + EXTENSION),
                    line + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Replaces the files of the suites that {@code cells} belong to, and keeps the files of other suites. Cells are
     * sorted by client, version and broker.
     */
    static void store(Path folder, List<MatrixCell> cells) throws IOException {
        for (String suite : cells.stream().map(MatrixCell::suite).distinct().toList()) {
            Files.deleteIfExists(folder.resolve(suite + EXTENSION));
        }
        cells.stream()
                .sorted(Comparator.comparing(MatrixCell::client)
                        .thenComparing(MatrixCell::version)
                        .thenComparing(MatrixCell::target))
                .forEach(cell -> append(folder, cell));
    }

    /** Reads the last result of each cell. Suites are sorted by name. Cells are in the order of their first run. */
    public static List<MatrixCell> read(Path folder) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            List<MatrixCell> cells = new ArrayList<>();
            for (Path file : files.filter(each -> name(each).endsWith(EXTENSION))
                    .sorted()
                    .toList()) {
                cells.addAll(readSuite(file));
            }
            return List.copyOf(cells);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<MatrixCell> readSuite(Path file) throws IOException {
        String suite = name(file).substring(0, name(file).length() - EXTENSION.length());
        Map<List<String>, MatrixCell> cells = new LinkedHashMap<>();
        for (String line : Files.readAllLines(file)) {
            String[] parts = line.split("\t", -1);
            if (parts.length != PARTS) {
                throw new IllegalStateException("a line of " + file + " does not have " + PARTS + " fields: " + line);
            }
            MatrixCell cell = new MatrixCell(
                    suite,
                    parts[0],
                    parts[1],
                    parts[2],
                    TargetKind.valueOf(parts[3]),
                    Verdict.valueOf(parts[4]),
                    parts[5]);
            cells.put(List.of(parts[0], parts[1], parts[2], parts[3]), cell);
        }
        return List.copyOf(cells.values());
    }

    private static String name(Path file) {
        return file.getFileName().toString();
    }
}

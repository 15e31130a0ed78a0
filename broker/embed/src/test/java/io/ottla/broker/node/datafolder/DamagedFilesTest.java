package io.ottla.broker.node.datafolder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.BrokerStartException;
import io.ottla.broker.Ottla;
import io.ottla.broker.net.LogLines;
import io.ottla.testkit.Checkout;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks the table in {@code docs/recovery.md}: what a start does when one file of the data folder is damaged, after
 * a clean stop and after a kill.
 */
@Timeout(600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
class DamagedFilesTest {
    private static final Path PAGE = Checkout.root().resolve("docs/recovery.md");
    private static final Pattern FILE_NAME = Pattern.compile("`([^`]+)`");
    private static final String THE_REST = "Records in the damaged part are lost";
    private static final String OUT_OF_USE = "Partition goes offline";

    private Path folders;
    private List<String> content;

    /** The way in which the last broker ended. */
    enum Ending {
        STOPPED,
        KILLED
    }

    /** The kinds of damage, in the order of the table's columns. */
    enum Damage {
        FLIPPED,
        CUT,
        EMPTIED,
        DELETED;

        void apply(Path file) throws IOException {
            byte[] bytes = Files.readAllBytes(file);
            switch (this) {
                case FLIPPED -> {
                    if (bytes.length > 0) {
                        bytes[bytes.length / 2] ^= 0x10;
                        Files.write(file, bytes);
                    }
                }
                case CUT -> Files.write(file, Arrays.copyOf(bytes, bytes.length / 2));
                case EMPTIED -> Files.write(file, new byte[0]);
                case DELETED -> Files.delete(file);
            }
        }
    }

    @BeforeAll
    void makeFolders(@TempDir Path folder) throws Exception {
        folders = folder;
        Path original = folders.resolve("original");
        try (Ottla broker = Ottla.start(SmallCluster.settings(original)
                .set("log.cleaner.enable", "true")
                .set("log.cleaner.backoff.ms", "100")
                .build())) {
            SmallCluster.fill(broker.bootstrapServers());
        }
        try (Ottla broker = Ottla.start(SmallCluster.settings(original).build())) {
            content = SmallCluster.read(broker.bootstrapServers());
            Folders.copy(original, folders.resolve(Ending.KILLED.name()));
        }
        Folders.copy(original, folders.resolve(Ending.STOPPED.name()));
    }

    /**
     * The cases for all cells of the table, except those of the last column. To save time, a case damages several files
     * at once.
     */
    Stream<Arguments> cells() throws IOException {
        List<Arguments> cells = new ArrayList<>();
        for (String[] columns : rows()) {
            int column = 2;
            for (Damage damage : Damage.values()) {
                String outcome = columns[column++].strip();
                for (Ending ending : Ending.values()) {
                    cells.add(Arguments.of(columns[1].strip(), ending, damage, outcome));
                }
            }
        }
        return cells.stream();
    }

    /**
     * The rows of the table, split into columns. The first string is empty, the second names the files, and the others
     * are the outcomes.
     */
    private static List<String[]> rows() throws IOException {
        List<String[]> rows = Files.readAllLines(PAGE).stream()
                .map(line -> line.split("\\|"))
                .filter(columns -> columns.length == Damage.values().length + 3 && columns[1].contains("`"))
                .toList();
        assertThat(rows).isNotEmpty();
        return rows;
    }

    @ParameterizedTest(name = "{0} {1} {2}: {3}")
    @MethodSource("cells")
    void damagedFilesHaveTheOutcomeThatIsDocumented(String row, Ending ending, Damage damage, String outcome)
            throws Exception {
        Path folder = folders.resolve("damaged");
        Folders.copy(folders.resolve(ending.name()), folder);
        try {
            List<Path> files = find(folder, row);
            if (outcome.equals(THE_REST)) {
                files = oneOfEachLog(files);
            }
            assertThat(files).isNotEmpty();
            for (Path file : files) {
                damage.apply(file);
            }
            switch (outcome) {
                case "No records lost" -> assertThat(read(folder)).isEqualTo(content);
                // Consumers also get the records of aborted transactions.
                case "Aborted records become visible" ->
                    assertThat(read(folder).stream().filter(line -> !line.endsWith(SmallCluster.ABORTED)))
                            .containsExactlyElementsOf(content);
                case THE_REST -> checkTheRestIsThere(folder, files);
                case "Node refuses to start" -> checkIsRefused(folder, files);
                default -> throw new AssertionError("no such outcome: " + outcome);
            }
        } finally {
            Folders.delete(folder);
        }
    }

    /**
     * Checks the last column of the table, which is for read-only files. Leaves out the files whose outcome is "out of
     * use". The brokers run in a process that cannot write to read-only files, even as root. To save time, one process
     * runs them all.
     */
    @Test
    void protectedFilesHaveTheOutcomeThatIsDocumented() throws Exception {
        List<Path> copies = new ArrayList<>();
        List<String> expected = new ArrayList<>();
        for (String[] columns : rows()) {
            String outcome = columns[Damage.values().length + 2].strip();
            for (Ending ending : outcome.equals(OUT_OF_USE) ? new Ending[0] : Ending.values()) {
                Path copy = folders.resolve("protected-" + copies.size());
                Folders.copy(folders.resolve(ending.name()), copy);
                for (Path file : find(copy, columns[1])) {
                    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--r--r--"));
                }
                copies.add(copy);
                expected.add(columns[1] + ending + ": " + outcome);
            }
        }
        List<List<String>> found = FolderReader.run(copies);
        List<String> outcomes = new ArrayList<>();
        for (int i = 0; i < copies.size(); i++) {
            String cell = expected.get(i).substring(0, expected.get(i).indexOf(": ") + 2);
            outcomes.add(cell + outcomeOf(found.get(i), copies.get(i)));
        }
        assertThat(outcomes).isEqualTo(expected);
    }

    private String outcomeOf(List<String> found, Path folder) {
        if (found.equals(content)) {
            return "No records lost";
        }
        boolean namesFile = found.size() == 1 && found.getFirst().contains("no permission to write " + folder);
        return namesFile ? "Node refuses to start" : found.toString();
    }

    private static List<Path> find(Path folder, String row) throws IOException {
        List<PathMatcher> names = FILE_NAME
                .matcher(row)
                .results()
                .map(name -> name.group(1).replace("TOPIC-", "[!_]*-").replace("-N/", "-[0-9]*/"))
                .map(glob -> FileSystems.getDefault().getPathMatcher("glob:" + glob))
                .toList();
        return Folders.files(folder).stream()
                .filter(file -> names.stream().anyMatch(name -> name.matches(folder.relativize(file))))
                .toList();
    }

    /** Chooses one segment of each log: the first of one log, the last of the next, and so on. */
    private static List<Path> oneOfEachLog(List<Path> segments) {
        Map<Path, List<Path>> logs =
                segments.stream().collect(Collectors.groupingBy(Path::getParent, TreeMap::new, Collectors.toList()));
        List<Path> chosen = new ArrayList<>();
        for (List<Path> log : logs.values()) {
            chosen.add(chosen.size() % 2 == 0 ? log.getFirst() : log.getLast());
        }
        return chosen;
    }

    /** Checks that only the content of damaged segments is missing, and that the broker logs each loss. */
    private void checkTheRestIsThere(Path folder, List<Path> files) throws Exception {
        List<SegmentContent> damaged = new ArrayList<>();
        for (Path file : files) {
            damaged.add(SegmentContent.of(folders.resolve(Ending.STOPPED.name()).resolve(folder.relativize(file))));
        }
        Predicate<String> isDamaged = line -> damaged.stream().anyMatch(segment -> segment.has(line));
        try (LogLines log = new LogLines("io.ottla");
                Ottla broker = Ottla.start(SmallCluster.settings(folder).build())) {
            List<String> found = SmallCluster.readAllButTransactions(broker.bootstrapServers());
            assertThat(found.stream().filter(isDamaged.negate()))
                    .containsExactlyElementsOf(content.stream()
                            .filter(isDamaged.negate())
                            .filter(line -> !line.startsWith("transactions "))
                            .toList());
            // A group that has lost its offsets is listed with none.
            assertThat(found).allMatch(line -> content.contains(line) || line.endsWith("-group {}"));
            for (SegmentContent segment : damaged) {
                assertThat(log.warnings()).anyMatch(warning -> warning.contains(segment.partition()));
            }
        }
    }

    private static List<String> read(Path folder) throws Exception {
        try (Ottla broker = Ottla.start(SmallCluster.settings(folder).build())) {
            return SmallCluster.read(broker.bootstrapServers());
        }
    }

    private static void checkIsRefused(Path folder, List<Path> files) throws IOException {
        Map<Path, Integer> before = Folders.contents(folder);
        assertThatThrownBy(() -> Ottla.start(SmallCluster.settings(folder).build()))
                .isInstanceOf(BrokerStartException.class)
                .message()
                .containsAnyOf(files.stream().map(Path::toString).toArray(String[]::new))
                .doesNotContain("\n", "Exception");
        assertThat(Folders.contents(folder)).isEqualTo(before);
    }
}

package io.ottla.broker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command {@code ottla repair} changes only the folders that it is given, and only while no node uses them. */
class RepairTest {

    private static final String STRAY = "orders-0.0123-stray";
    private static final String ELECTION = "__cluster_metadata-0/quorum-state";

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    @TempDir
    private Path temp;

    private Path data;

    @BeforeEach
    void fillFolder() throws IOException {
        data = temp.resolve("data");
        for (String name : List.of(
                "meta.properties",
                "ottla-cache-id",
                ELECTION,
                "orders-0/new.log",
                STRAY + "/old.log",
                "../elsewhere/" + STRAY + "/old.log")) {
            Path file = data.resolve(name).normalize();
            Files.createDirectories(file.getParent());
            Files.createFile(file);
        }
    }

    private int repair(String step, String... folders) {
        PrintStream lines = new PrintStream(output, true, UTF_8);
        return new RepairProgram(lines, lines)
                .run(Stream.concat(
                                Stream.of(("repair " + step).split(" ")),
                                Stream.of(folders)
                                        .map(name -> data.resolve(name).toString()))
                        .toArray(String[]::new));
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(temp)) {
            return all.filter(file -> !file.endsWith(".lock")).sorted().toList();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "discard,               orders-0,                          is not a folder named *-stray",
        "discard,               ../elsewhere/orders-0.0123-stray,  is not a folder named *-stray in a data folder",
        "adopt,                 orders-1.0123-stray,               is not a folder named *-stray",
        "set-aside,             orders-00,                         is not a partition's folder",
        "set-aside,             .,                                 is not a partition's folder",
        "rolled-back,           orders-0,                          is not a data folder",
        "set-aside --all-nodes, orders-0,                          is only for rolled-back",
        "delete,                orders-0,                          there is no step 'delete'"
    })
    void aWrongUseChangesNothing(String step, String folder, String message) throws IOException {
        List<Path> before = files();

        assertThat(repair(step, folder)).isEqualTo(ExitCode.WRONG_USE);
        assertThat(output.toString(UTF_8)).contains(message);
        assertThat(files()).isEqualTo(before);
    }

    @Test
    void allFoldersAreCheckedBeforeTheFirstChange() {
        assertThat(repair("discard", STRAY, "orders-0")).isEqualTo(ExitCode.WRONG_USE);
        assertThat(data.resolve(STRAY)).exists();
    }

    @Test
    void theFolderOfARunningNodeIsRefused() throws IOException {
        try (FileChannel lock =
                FileChannel.open(data.resolve(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock();
            assertThat(repair("set-aside", "orders-0")).isEqualTo(ExitCode.FAILED);
        }
        assertThat(output.toString(UTF_8)).contains("stop it first");
        assertThat(data.resolve("orders-0")).exists();
    }

    @Test
    void anAdoptionKeepsTheLogThatItReplaces() throws IOException {
        assertThat(repair("adopt", STRAY)).isZero();

        assertThat(data.resolve("orders-0/old.log")).exists();
        assertThat(files())
                .filteredOn(file -> file.endsWith("new.log"))
                .singleElement()
                .asString()
                .endsWith("-stray/new.log");
    }

    @Test
    void aStrayLogIsDiscardedWhileItsNodeRuns() throws IOException {
        try (FileChannel lock =
                FileChannel.open(data.resolve(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock();
            assertThat(repair("discard", STRAY)).isZero();
        }
        assertThat(data.resolve(STRAY)).doesNotExist();
        assertThat(data.resolve("orders-0/new.log")).exists();
    }

    @ParameterizedTest
    @CsvSource({"rolled-back, false", "rolled-back --all-nodes, true"})
    void anOldCopyKeepsItsElectionOnlyIfAllNodesAreAsOld(String step, boolean keepsElection) {
        assertThat(repair(step, ".")).isZero();

        assertThat(data.resolve("ottla-cache-id")).doesNotExist();
        assertThat(Files.exists(data.resolve(ELECTION))).isEqualTo(keepsElection);
    }
}

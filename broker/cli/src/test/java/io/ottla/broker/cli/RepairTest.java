package io.ottla.broker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.dirs.FolderLedger;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.FileDisk;
import io.ottla.storage.log.CutFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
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
    private static final String SEGMENT = "00000000000000000000.log";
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
        Files.writeString(data.resolve("meta.properties"), "version=1\ncluster.id=c\nnode.id=1\n");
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
        "discard,               orders-0,                          is not a directory named *-stray",
        "discard,               ../elsewhere/orders-0.0123-stray,  is not a directory named *-stray in a log directory",
        "adopt,                 orders-1.0123-stray,               is not a directory named *-stray",
        "set-aside,             orders-00,                         is not a partition's directory",
        "set-aside,             .,                                 is not a partition's directory",
        "rolled-back,           orders-0,                          is not a log directory",
        "set-aside --all-nodes, orders-0,                          is only for rolled-back",
        "discard --log-dirs=a,  orders-0.0123-stray,               is only for adopt",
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
    void twoLogsAreNotAdoptedForOnePartition() throws IOException {
        assertThat(repair("set-aside", "__cluster_metadata-0")).isZero();
        List<String> strays = List.of("__cluster_metadata-0.1-stray", "__cluster_metadata-0.2-stray");
        for (String stray : strays) {
            Files.writeString(Files.createDirectory(data.resolve(stray)).resolve(SEGMENT), "records");
        }
        List<Path> before = files();

        assertThat(repair("adopt", strays.toArray(String[]::new))).isEqualTo(ExitCode.FAILED);
        assertThat(output.toString(UTF_8)).contains("choose one");
        assertThat(files()).isEqualTo(before);
    }

    @Test
    void aMetadataLogIsPutBackOnlyIfTheNodeHasNoOther() throws IOException {
        String stray = "__cluster_metadata-0.1-stray";
        Files.writeString(Files.createDirectory(data.resolve(stray)).resolve(SEGMENT), "records");
        assertThat(repair("adopt", stray)).isEqualTo(ExitCode.FAILED);

        assertThat(repair("set-aside", "__cluster_metadata-0")).isZero();
        assertThat(repair("adopt", stray)).isZero();
        assertThat(data.resolve("__cluster_metadata-0").resolve(SEGMENT)).hasContent("records");
    }

    @Test
    void twoDotsAfterALinkLeadWhereTheShellGoes() throws IOException {
        Files.createSymbolicLink(temp.resolve("elsewhere/link"), data.resolve("orders-0"));

        assertThat(repair("discard", "../elsewhere/link/../" + STRAY)).isZero();
        assertThat(data.resolve(STRAY)).doesNotExist();
    }

    @Test
    void theRecordsOfAReversalAreNotDiscarded() throws IOException {
        String name = new CutFile(0, 1, 2, 2, 0, CutFile.Reason.REVERSED).name();
        Path file = Files.createFile(data.resolve(STRAY).resolve(name));

        assertThat(repair("discard", STRAY)).isEqualTo(ExitCode.FAILED);
        assertThat(file).exists();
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
    @CsvSource({"rolled-back", "rolled-back --all-nodes"})
    void anOldCopyForgetsItsElection(String step) {
        assertThat(repair(step, ".")).isZero();

        assertThat(data.resolve("ottla-cache-id")).doesNotExist();
        assertThat(data.resolve(ELECTION)).doesNotExist();
    }

    @Test
    void manyRestoredLogsShareOneLookAtTheLedger() throws IOException {
        assertThat(looksAtLedger(20)).isPositive().isEqualTo(looksAtLedger(2));
    }

    private long looksAtLedger(int logs) throws IOException {
        List<String> words = new ArrayList<>(List.of("repair", "restored"));
        for (int index = 0; index < logs; index++) {
            words.add(Files.createDirectories(data.resolve("many-" + index)).toString());
        }
        List<Object> arguments = new ArrayList<>();
        Disk real = FileDisk.forThisSystem();
        InvocationHandler noting = (proxy, method, given) -> {
            arguments.addAll(given == null ? List.of() : Arrays.asList(given));
            try {
                return method.invoke(real, given);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        };
        Disk disk = (Disk) Proxy.newProxyInstance(Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, noting);
        PrintStream lines = new PrintStream(output, true, UTF_8);
        assertThat(new RepairProgram(lines, lines, disk).run(words.toArray(String[]::new)))
                .isZero();
        return arguments.stream()
                .filter(data.resolve(FolderLedger.FILE_NAME)::equals)
                .count();
    }
}

package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.io.Uuid;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the commands {@code ottla format} and {@code ottla random-uuid}: their files, messages and exit codes. */
class FormatProgramTest {
    private static final String SNAPSHOT = "__cluster_metadata-0/00000000000000000000-0000000000.checkpoint";
    private static final String DIRECTORY = "JEXY6aqzQY-32P5TStzaFg";
    private static final String OTHER_DIRECTORY = "MvDxzVmcRsaTz33bUuRU6A";

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @TempDir
    private Path temp;

    private Path data;
    private Path config;

    @BeforeEach
    void configure() throws IOException {
        data = temp.resolve("data");
        config = temp.resolve("server.properties");
        set("node.id=1", "listeners=PLAINTEXT://:9092,CONTROLLER://:9093", "log.dirs=" + data);
    }

    private void set(String... lines) throws IOException {
        Files.write(config, List.of(lines));
    }

    private int run(String... arguments) {
        out.reset();
        err.reset();
        return new FormatProgram(
                        new PrintStream(out, true, StandardCharsets.UTF_8),
                        new PrintStream(err, true, StandardCharsets.UTF_8))
                .run(arguments);
    }

    private int format(String... options) {
        List<String> arguments = new ArrayList<>(List.of("format", "-t", "one", "-c", config.toString()));
        arguments.addAll(List.of(options));
        return run(arguments.toArray(String[]::new));
    }

    private String errors() {
        return err.toString(StandardCharsets.UTF_8);
    }

    private void assertFormatted() {
        assertThat(errors()).isEmpty();
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("Formatted " + data + " for node 1 of cluster one");
    }

    private static Properties properties(Path folder) throws IOException {
        Properties properties = new Properties();
        try (var in = Files.newInputStream(folder.resolve("meta.properties"))) {
            properties.load(in);
        }
        return properties;
    }

    /** The files in the folder, except {@code .lock}, with which a process locks the folder. */
    private static List<String> files(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile)
                    .map(file -> folder.relativize(file).toString())
                    .filter(name -> !name.equals(".lock"))
                    .sorted()
                    .toList();
        }
    }

    @Test
    void eachRandomUuidIsValidAndDifferent() {
        assertThat(run("random-uuid")).isZero();
        String first = out.toString(StandardCharsets.UTF_8).strip();

        assertThat(run("random-uuid")).isZero();
        String second = out.toString(StandardCharsets.UTF_8).strip();

        assertThat(Uuid.parse(first)).hasToString(first).isNotEqualTo(Uuid.parse(second));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--stand --ignore --release=4.3",
                "-s -s -g -g -r 4.2 -r 4.3 --cluster-id one",
                "-sg -r4.3",
                "-s -S SCRAM-SHA-256=[name=a,password=b,]",
                "-s -S SCRAM-SHA-256=[name=a,password=b,saltedpassword=YQ==]"
            })
    void eachSpellingOfKafkasToolIsTaken(String options) {
        assertThat(format(options.split(" ", -1))).as(this::errors).isZero();

        assertFormatted();
    }

    @Test
    void aSingleControllerIsTheOnlyVoter() throws IOException {
        assertThat(format("--standalone")).isZero();

        assertFormatted();
        assertThat(files(data)).containsExactly(SNAPSHOT, "meta.properties");
        assertThat(properties(data))
                .containsEntry("cluster.id", "one")
                .containsEntry("node.id", "1")
                .containsEntry("version", "1");
        Uuid id = Uuid.parse(properties(data).getProperty("directory.id"));
        assertThat(Files.readAllBytes(data.resolve(SNAPSHOT)))
                .containsSequence(bytes(id))
                .containsSequence("localhost".getBytes(StandardCharsets.US_ASCII));
    }

    private static byte[] bytes(Uuid id) {
        return Base64.getUrlDecoder().decode(id.toString());
    }

    @Test
    void oneOfSeveralControllersGetsTheIdFromTheList() throws IOException {
        String list = "1@localhost:9093:" + DIRECTORY + ",2@[::1]:9093:" + OTHER_DIRECTORY;

        assertThat(format("--initial-controllers", list)).isZero();

        assertFormatted();
        assertThat(properties(data)).containsEntry("directory.id", DIRECTORY);
        assertThat(Files.readAllBytes(data.resolve(SNAPSHOT))).containsSequence(bytes(Uuid.parse(OTHER_DIRECTORY)));
    }

    /** Scripts that put the list of controllers together leave a comma behind the last entry. */
    @Test
    void aListOfControllersMayHaveBlanksAndALastComma() {
        String list = "1@localhost:9093:" + DIRECTORY + ", 2147483647@b:9093:" + OTHER_DIRECTORY + ",";

        assertThat(format("--initial-controllers", list)).isZero();

        assertFormatted();
    }

    /** Scripts that were written for Kafka turn off its features by name. */
    @Test
    void featuresThatOttlaLacksMayBeTurnedOff() {
        assertThat(format("--standalone", "-f", "share.version=0", "-f", " streams.version = 0"))
                .isZero();

        assertFormatted();
    }

    @Test
    void aMisspelledKeyIsNamed() throws IOException {
        set("node.id=1", "log.dirs=" + data, "log.segments.bytes=1000");

        assertThat(format("--standalone")).isZero();

        assertThat(errors())
                .startsWith("ottla: unknown key log.segments.bytes")
                .contains("did you mean log.segment.bytes?")
                .hasLineCount(1);
        assertThat(files(data)).contains("meta.properties");
    }

    /** The other controllers would look for this one at a listener that it does not have. */
    @Test
    void aMisspelledControllerListenerIsRefused() throws IOException {
        set(
                "node.id=1",
                "listeners=PLAINTEXT://:9092,CONTROLLER://:9093",
                "controller.listener.names=CONTROLER",
                "log.dirs=" + data);

        assertThat(format("--standalone")).isEqualTo(2);

        assertThat(errors())
                .contains("controller.listener.names")
                .contains("a name from listeners: PLAINTEXT, CONTROLLER")
                .hasLineCount(1);
        assertThat(data).doesNotExist();
    }

    @Test
    void aControllerMustBeOneOfTheStaticVoters() throws IOException {
        set("node.id=3", "controller.quorum.voters=1@localhost:9093,13@localhost:9094", "log.dirs=" + data);

        assertThat(format()).isEqualTo(2);

        assertThat(errors())
                .contains("(allowed: a list with this controller, 3@host:port)")
                .hasLineCount(1);
        assertThat(data).doesNotExist();
    }

    @Test
    void aFolderMayComeFromAConfigProvider() throws IOException {
        Path values = Files.writeString(temp.resolve("values"), "folder=" + data);
        String provider = "config.providers.file.class=org.apache.kafka.common.config.provider.FileConfigProvider";
        set("node.id=1", "config.providers=file", provider, "log.dirs=${file:" + values + ":other}");

        assertThat(format("--standalone")).isEqualTo(2);
        assertThat(errors())
                .contains("no value for log.dirs: provider file finds no key other in " + values)
                .hasLineCount(1);

        set("node.id=1", "config.providers=file", provider, "log.dirs=${file:" + values + ":folder}");

        assertThat(format("--standalone")).isZero();
        assertThat(data.resolve("meta.properties")).exists();
    }

    /** With a default id, each node without {@code node.id} would become node 1. */
    @Test
    void oneOfSeveralNodesNeedsAnIdOfItsOwn() throws IOException {
        set("log.dirs=" + data);

        assertThat(format("--no-initial-controllers")).isEqualTo(2);
        assertThat(errors()).contains(config + " does not set node.id").hasLineCount(1);
        assertThat(data).doesNotExist();

        assertThat(format("--standalone")).isZero();
    }

    /** The settings name all voters, so the format step need not learn them from an option. */
    @Test
    void aNodeWithStaticVotersNeedsNoOption() throws IOException {
        set(
                "node.id=1",
                "process.roles=controller",
                "listeners=CONTROLLER://:9093",
                "listener.security.protocol.map=CONTROLLER:SSL",
                "controller.quorum.voters=1@localhost:9093,2@localhost:9094",
                "log.dirs=" + data);

        assertThat(format()).isZero();

        assertFormatted();
        assertThat(files(data)).containsExactly(SNAPSHOT, "meta.properties");
    }

    @Test
    void aBrokerAloneGetsNoSnapshot() throws IOException {
        set("node.id=1", "process.roles=broker", "listeners=PLAINTEXT://:9092", "log.dirs=" + data);

        assertThat(format("--feature", "kraft.version=1")).isZero();

        assertFormatted();
        assertThat(files(data)).containsExactly("meta.properties");
    }

    @Test
    void aFormattedFolderIsLeftAsItIs() throws IOException {
        assertThat(format("--standalone")).isZero();
        Properties before = properties(data);
        Path second = temp.resolve("second");
        set("node.id=1", "log.dirs=" + data + "," + second);

        assertThat(format("--standalone")).isEqualTo(1);
        assertThat(errors())
                .isEqualToIgnoringNewLines("ottla: cannot format: The log directory " + data
                        + " is formatted already; give --ignore-formatted to format only the others");
        assertThat(files(second)).isEmpty();

        assertThat(format("--standalone", "--ignore-formatted")).isZero();
        assertThat(properties(data)).isEqualTo(before);
        assertThat(files(second)).containsExactly("meta.properties");
    }

    @Test
    void aFolderOfAnotherNodeOrClusterIsRefused() throws IOException {
        assertThat(format("--standalone")).isZero();

        assertThat(run("format", "-t", "two", "-c", config.toString(), "-s", "-g"))
                .isEqualTo(1);
        assertThat(errors()).contains("belongs to the cluster one").hasLineCount(1);

        set("node.id=2", "log.dirs=" + data);
        assertThat(format("-s", "-g")).isEqualTo(1);
        assertThat(errors())
                .contains("belongs to the node 1, but this is the node 2")
                .hasLineCount(1);
    }

    /**
     * The folder cannot be created, because its parent is a file. Missing permissions would not be enough, because root
     * may run this test.
     */
    @Test
    void anUnusableFolderIsNamed() throws IOException {
        Path file = Files.createFile(temp.resolve("file"));
        set("node.id=1", "log.dirs=" + data + "," + file.resolve("below"));

        assertThat(format("--standalone")).isEqualTo(1);

        assertThat(errors())
                .contains("The log directory " + file.resolve("below") + " cannot be used: ")
                .hasLineCount(1);
        assertThat(files(data)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "                                           | give --standalone for a single controller",
                "-s -N                                      | --standalone and --no-initial-controllers exclude",
                "-s --ignore-formated                       | Unknown option: '--ignore-formated'",
                "-s -r 4.5                                  | no release \"4.5\", only 3.3, 3.4, 3.5",
                "-s -f other.version=1                      | no feature \"other.version\", only eligible.leader",
                "-s -f group.version=9                      | no level \"9\" of group.version, only 0-1",
                "-s -f group.version=x                      | no level \"x\" of group.version, only 0-1",
                "-s -f metadata.version=30 -r 4.0           | --release-version and --feature metadata.version exclude",
                "-s -f kraft.version=0                      | kraft.version=0 needs controller.quorum.voters",
                "-s -r 3.9 -f eligible.leader.replicas.version=1 | needs a later release than 3.9-IV0",
                "-s -S SCRAM-SHA-1=[name=a,password=b]      | only the mechanisms SCRAM-SHA-256 and SCRAM-SHA-512",
                "-s -S SCRAM-SHA-256=name=a,password=b      | has the form 'SCRAM-SHA-256=[name=USER,password=PASSW",
                "-s -S SCRAM-SHA-256=[name=a]               | has the form 'SCRAM-SHA-256=[name=USER,password=PASSW",
                "-s -S SCRAM-SHA-256=[name=a,pass=b]        | \"pass\" is unknown",
                "-s -S SCRAM-SHA-256=[name=a,password=b,iterations=9] | allows 4096 to 16384 iterations, not \"9\"",
                "-s -S SCRAM-SHA-256=[name=a,saltedpassword=b] | needs the salt of the saltedpassword",
                "-s -r 3.4 -S SCRAM-SHA-256=[name=a,password=b] | --add-scram needs a later release than 3.4",
                "-I 1@localhost:9093                        | \"1@localhost:9093\" is not ID@HOST:PORT:DIRECTORY-ID",
                "-I ,                                       | \",\" is not ID@HOST:PORT:DIRECTORY-ID",
                "-I 2147483648@a:1:JEXY6aqzQY-32P5TStzaFg   | is not ID@HOST:PORT:DIRECTORY-ID",
                "-I 1@localhost:9093:short                  | \"short\" is not a directory id",
                "-I 1@localhost:9093:AAAAAAAAAAAAAAAAAAAAAA | is not a directory id",
                "-I 1@a:1:JEXY6aqzQY-32P5TStzaFg,1@b:1:MvDxzVmcRsaTz33bUuRU6A | names the node 1 twice",
                "-I 1@a:1:JEXY6aqzQY-32P5TStzaFg,2@b:1:JEXY6aqzQY-32P5TStzaFg | each node needs its own"
            })
    void aWrongOptionIsExplainedInOneLine(String options, String problem) {
        assertThat(format(options == null ? new String[0] : options.split(" "))).isEqualTo(2);

        assertThat(errors()).startsWith("ottla: ").contains(problem).hasLineCount(1);
        assertThat(data).doesNotExist();
    }

    @Test
    void missingOptionsAndFilesAreNamed() {
        assertThat(run("format", "--standalone", "-c", config.toString())).isEqualTo(2);
        assertThat(errors()).contains("--cluster-id").hasLineCount(1);

        assertThat(run("format", "--standalone", "-t", "one")).isEqualTo(2);
        assertThat(errors()).contains("--config").hasLineCount(1);

        assertThat(run("format", "-s", "-t", "one", "-c", config + ".old")).isEqualTo(2);
        assertThat(errors()).contains("there is no file " + config + ".old").hasLineCount(1);

        assertThat(run("format", "-s", "-t", " ", "-c", config.toString())).isEqualTo(2);
        assertThat(errors()).contains("--cluster-id is empty").hasLineCount(1);
    }

    @Test
    void staticVotersExcludeDynamicOnes() throws IOException {
        set("node.id=1", "controller.quorum.voters=1@localhost:9093", "log.dirs=" + data);

        assertThat(format("--standalone")).isEqualTo(2);
        assertThat(errors())
                .contains("--standalone and controller.quorum.voters exclude each other")
                .hasLineCount(1);

        assertThat(format("--feature", "kraft.version=1")).isEqualTo(2);
        assertThat(errors()).contains("no controller.quorum.voters in the file").hasLineCount(1);
    }
}

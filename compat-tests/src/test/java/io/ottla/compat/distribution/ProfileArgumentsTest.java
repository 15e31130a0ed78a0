package io.ottla.compat.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.tool.ToolResult;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests which address and settings the launcher gives to a command. A script stands in for Java, and prints the
 * arguments after the main class.
 */
class ProfileArgumentsTest {
    private static final String PRINT_ARGUMENTS = "while [ \"$1\" != -cp ]; do shift; done; shift 3; echo \"$@\"";

    private final Map<String, String> variables = new HashMap<>();

    @TempDir
    private Path home;

    private ServerScripts scripts;
    private Path profiles;

    @BeforeEach
    void install() throws IOException {
        scripts = ServerScripts.withStandIn(home, PRINT_ARGUMENTS);
        Files.createDirectory(home.resolve("demo"));
        variables.put("HOME", home.toString());
        Files.createFile(home.resolve("login"));
        profiles = Files.writeString(
                Files.createDirectories(home.resolve(".config/ottla")).resolve("profiles"), """
                use = prod
                [prod]
                bootstrap-server = p:1
                command-config = ~/login
                [qa]
                bootstrap-server = q:1
                """);
    }

    private ToolResult run(String line) {
        return scripts.ottla(variables, line.split(" ", -1));
    }

    private String arguments(String line) {
        ToolResult result = run(line);
        assertThat(result.exitCode()).as(result.toString()).isZero();
        return result.text()
                .strip()
                .replace("--bootstrap-server p:1 --command-config " + home.resolve("login"), "PROD")
                .replace("--bootstrap-server ", "@");
    }

    @Test
    void aCommandAtTheDefaultAddressLearnsOfTheProfiles() throws IOException {
        Files.writeString(profiles, Files.readString(profiles).replace("use = prod", ""));
        ServerScripts printing = ServerScripts.withStandIn(Files.createDirectory(home.resolve("other")), "echo \"$@\"");

        assertThat(printing.ottla(variables, "topics", "list").text()).contains("-Dottla.profiles.unused=prod,qa ");
        assertThat(printing.ottla(variables, "topics", "list", "--profile=qa").text())
                .doesNotContain("unused");
    }

    @ParameterizedTest
    @CsvSource({
        "topics --list,                          PROD --list",
        "topics --list --profile qa,             @q:1 --list",
        "--profile qa topics --list,             @q:1 --list",
        "topics create a -p 2,                   topics create PROD a -p 2",
        "topics --profile qa --json list,        topics list @q:1 --json",
        "topics --bootstrap-server x:1 list,     topics list @x:1",
        "groups --profile qa reset g --to 2h,    groups reset @q:1 g --to 2h",
        "groups --group list --reset-offsets,    PROD --group list --reset-offsets",
        "topics --topic create --describe,       PROD --topic create --describe",
        "kafka-topics list,                      PROD list",
        "users add @ann --profile qa,            users add @q:1 @ann",
        "--profile qa acls grant a --read b,     acls grant @q:1 a --read b",
        "drain 4 --profile=qa,                   drain @q:1 4",
        "remote export --config c,               remote export PROD --config c",
        "kafka-features describe,                PROD describe",
        "kafka-cluster unregister --id 4,        unregister PROD --id 4",
        "kafka-storage random-uuid,              random-uuid",
        "topics --list --command-config c,       @p:1 --list --command-config c",
        "consume --consumer.config=c,            @p:1 --consumer.config=c",
        "kafka-cluster cluster-id -c c,          cluster-id @p:1 -c c",
        "topics --create --config a=1,           PROD --create --config a=1",
        "hot --topic -books,                     hot PROD --topic -books",
        "groups --group=bootstrap.servers=x,     PROD --group=bootstrap.servers=x",
        "groups --group --profile --list,        PROD --group --profile --list",
        "demo --keep,                            --keep",
        "demo --profile qa,                      @q:1",
        "help remote export,                     remote export --help"
    })
    void aProfileBecomesOptions(String line, String expected) {
        assertThat(arguments(line)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "topics --bootstrap-server x:1",
        "topics --bootstrap-server=x:1",
        "topics --boot x:1",
        "topics -bootstrap-server x:1",
        "balance --bootstrap-server x:1",
        "kafka-features --b x:1 describe",
        "kafka-configs --bootstrap-controller x:1",
        "kafka-cluster cluster-id -b x:1",
        "kafka-cluster cluster-id -Cx:1",
        "kafka-e2e-latency x:1 topic 1 all 1",
        "kafka-producer-perf-test --producer-props acks=1 bootstrap.servers=x:1"
    })
    void anAddressOfTheUserGetsNothingFromTheProfile(String line) {
        assertThat(arguments(line)).contains("x:1").doesNotContain("PROD", "p:1", "login", "localhost", "--profile");
    }

    @Test
    void theAddressInTheSettingsOfTheProducersTestStays() throws IOException {
        Path own = Files.writeString(home.resolve("own"), "bootstrap.servers=x:1\n");

        assertThat(arguments("kafka-producer-perf-test --command-config " + own))
                .isEqualTo("--command-config " + own);
    }

    @Test
    void aFileOfArgumentsGetsTheProfileOnlyIfItHasNoAddress() throws IOException {
        Path own = Files.writeString(home.resolve("own"), "--apply\n--bootstrap-server x:1\n");
        assertThat(arguments("balance @" + own)).isEqualTo("balance @" + own);

        Files.writeString(own, "--apply\n# --bootstrap-server x:1\n");
        assertThat(arguments("balance @" + own)).isEqualTo("balance PROD @" + own);
    }

    @Test
    void completionSendsNoLoginToTheClusterOfTheProfileInUse() {
        assertThat(arguments("__complete x consume --topic")).isEqualTo("__names PROD topics");
        assertThat(arguments("__complete x consume --command-config other --topic"))
                .isEmpty();
    }

    @Test
    void theVariableOverridesTheFileAndTheOptionOverridesBoth() {
        variables.put("OTTLA_PROFILE", "qa");

        assertThat(arguments("hot")).isEqualTo("hot @q:1");
        assertThat(arguments("hot --profile prod")).isEqualTo("hot PROD");
    }

    @Test
    void withoutAProfileToolsGetTheDefaultAddress() throws IOException {
        Files.delete(profiles);

        assertThat(arguments("topics --list")).isEqualTo("@localhost:9092 --list");
        assertThat(arguments("kafka-log-dirs --describe")).isEqualTo("@localhost:9092 --describe");
    }

    @Test
    void theAddressInTheClientsFileMayTakeSeveralLines() throws IOException {
        Files.delete(profiles);
        String text = "# C:\\\r\nbootstrap.servers=x:1,\\\r\n  y:2\r\nclient.id=a\\\n bootstrap.servers=z:3\n";
        Path own = Files.writeString(home.resolve("own"), text);

        assertThat(arguments("topics --list --command-config " + own)).startsWith("@x:1,y:2 --list");
    }

    @Test
    void theValuesOfShortFormsAreNotCompletedAsNames() {
        assertThat(run("__complete e groups reset billing --to").text()).isEqualTo("earliest\nlatest\n");
        assertThat(run("__complete r topics alter orders --unset").text()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"UTF-8", "UTF-16LE"})
    void withoutAProfileTheAddressComesFromTheClientsFile(String encoding) throws IOException {
        Files.delete(profiles);
        String text = Character.toString(0xfeff) + "bootstrap.servers = x\\:1, y:2\r\n#bootstrap.servers=z:3\r\n";
        Path own = Files.writeString(home.resolve("own"), text, Charset.forName(encoding));

        assertThat(arguments("topics --list --command-config " + own)).startsWith("@x:1,y:2 --list");
        assertThat(arguments("consume --consumer.config=" + own)).startsWith("@x:1,y:2 ");
        assertThat(arguments("configs --command-config " + home.resolve("login")))
                .startsWith("@localhost:9092 ");
        // Ottla's own commands read the file themselves.
        assertThat(arguments("topics list --command-config " + own)).isEqualTo("topics list --command-config " + own);
        assertThat(arguments("groups --list --json --command-config " + own)).doesNotContain("@");
    }

    @ParameterizedTest
    @CsvSource({
        "topics --delete --topic list, true",
        "produce --topic a, true",
        "drain 4 --apply, true",
        "restore, true",
        "kafka-transactions forceTerminateTransaction --transactionalId list, true",
        "kafka-features upgrade, true",
        "topics --list, false",
        "drain 4, false",
        "kafka-features describe, false"
    })
    void aCommandThatMayChangeSomethingNamesItsProfile(String line, boolean isNamed) {
        // The stand-in for Java also prints the arguments of a guard, whose output goes to the standard error.
        assertThat(run(line).errors().replaceFirst("__guard .*\n", ""))
                .isEqualTo(isNamed ? "ottla: using the profile prod at p:1\n" : "");
    }

    @ParameterizedTest
    @CsvSource({
        "topics --profile prd, (did you mean prod?)",
        "topics --profile prod --bootstrap-server x:1, does not go with an address",
        "status @/dev/stdin, does not go with this file of arguments",
        "topics --profile=, needs a name",
        "topics --list --profile, needs a name",
        "topics --profile *, the name of a profile has letters",
        "demo --profile prod, no TLS and no login",
        "topcis, (did you mean topics?)",
        "log-dirs, (did you mean kafka-log-dirs?)",
        "kafka-acl, (did you mean kafka-acls?)"
    })
    void aWrongNameRunsNothing(String line, String message) {
        ToolResult result = run(line);

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.errors()).contains(message);
        assertThat(result.text()).isEmpty();
    }

    @Test
    void aDamagedFileStopsOnlyTheCommandsThatNeedIt() throws IOException {
        Files.writeString(profiles, "use = prod\n[prod\n");

        assertThat(run("topics --list").errors()).contains(profiles + ", line 2");
        assertThat(arguments("topics --bootstrap-server x:1")).isEqualTo("@x:1");
    }
}

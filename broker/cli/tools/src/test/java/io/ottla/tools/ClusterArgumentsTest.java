package io.ottla.tools;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.text.option.WrongUseException;
import io.ottla.broker.text.option.profile.Profiles;
import io.ottla.tools.ToolCall.CalledBy;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which address and settings a tool gets. PROD stands for both options of that profile, and @ for an address. */
class ClusterArgumentsTest {
    private static final Map<String, String> SHORT_NAMES = Map.of(
            "topics", "kafka-topics",
            "groups", "kafka-consumer-groups",
            "produce", "kafka-console-producer",
            "consume", "kafka-console-consumer");

    private final Map<String, String> variables = new HashMap<>();
    private final List<String> notices = new ArrayList<>();

    @TempDir
    private Path home;

    private Path profiles;

    @BeforeEach
    void addProfiles() throws IOException {
        variables.put("HOME", home.toString());
        Files.createFile(home.resolve("login"));
        profiles = Files.writeString(home.resolve("profiles"), """
                use = prod
                [prod]
                bootstrap-server = p:1
                command-config = ~/login
                [qa]
                bootstrap-server = q:1
                [relative]
                bootstrap-server = p:1
                command-config = login
                [lost]
                bootstrap-server = l:1
                command-config = missing
                """);
    }

    @AfterEach
    void forgetUnusedProfiles() {
        System.clearProperty("ottla.profiles.unused");
    }

    private String arguments(String line) {
        List<String> words = List.of(line.split(" ", -1));
        String name = words.getFirst().replace(".sh", "");
        CalledBy calledBy = SHORT_NAMES.containsKey(name)
                ? CalledBy.SHORT
                : words.getFirst().endsWith(".sh") ? CalledBy.LINK : CalledBy.LONG;
        ToolCall call = new ToolCall(SHORT_NAMES.getOrDefault(name, name), "", calledBy, "");
        List<String> resolved = new ClusterArguments(call, words.subList(1, words.size()))
                .resolve(new Profiles(profiles, variables), notices::add);
        return String.join(" ", resolved)
                .replace("--bootstrap-server p:1 --command-config " + home.resolve("login"), "PROD")
                .replace("--bootstrap-server ", "@");
    }

    @ParameterizedTest
    @CsvSource({
        "topics --list,                          PROD --list",
        "topics --list --profile qa,             @q:1 --list",
        "topics --list --profile=relative,       PROD --list",
        "kafka-topics.sh --list,                 PROD --list",
        "kafka-topics,                           ''",
        "topics --help --profile qa,             --help",
        "kafka-features describe,                PROD describe",
        "kafka-cluster unregister --id 4,        unregister PROD --id 4",
        "topics --list --command-config c,       @p:1 --list --command-config c",
        "consume --consumer.config=c,            @p:1 --consumer.config=c",
        "kafka-cluster cluster-id -c c,          cluster-id @p:1 -c c",
        "topics --create --config a=1,           PROD --create --config a=1",
        "consume --topic -books,                 PROD --topic -books",
        "groups --group=bootstrap.servers=x,     PROD --group=bootstrap.servers=x",
        "groups --group --profile --list,        PROD --group --profile --list",
        "read a --find --help,                   PROD a --find --help",
        "read a --csv --bom,                     PROD a --csv --bom",
        "demo --keep,                            --keep",
        "demo --profile qa,                      @q:1"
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
    void theVariableOverridesTheFileAndTheOptionOverridesBoth() {
        variables.put("OTTLA_PROFILE", "qa");

        assertThat(arguments("read a")).isEqualTo("@q:1 a");
        assertThat(arguments("read a --profile prod")).isEqualTo("PROD a");
    }

    @ParameterizedTest
    @CsvSource({
        "topics --list,             @localhost:9092 --list",
        "kafka-log-dirs --describe, @localhost:9092 --describe",
        "kafka-topics.sh --list,    --list",
        "read a,                    a"
    })
    void withoutAProfileKafkasToolsGetTheDefaultAddressButLinksDoNot(String line, String expected) throws IOException {
        Files.delete(profiles);

        assertThat(arguments(line)).isEqualTo(expected);
    }

    @Test
    void anErrorAtTheDefaultAddressNamesTheProfiles() throws IOException {
        Files.writeString(profiles, Files.readString(profiles).replace("use = prod", ""));

        arguments("topics --list --profile=qa");
        assertThat(Profiles.adviceIfUnused()).isEmpty();
        arguments("topics --list");
        assertThat(Profiles.adviceIfUnused()).contains("with one of: prod,qa");
    }

    @Test
    void theAddressInTheClientsFileMayTakeSeveralLines() throws IOException {
        Files.delete(profiles);
        String text = "# C:\\\r\nbootstrap.servers=x:1,\\\r\n  y:2\r\nclient.id=a\\\n bootstrap.servers=z:3\n";
        Path own = Files.writeString(home.resolve("own"), text);

        assertThat(arguments("topics --list --command-config " + own)).startsWith("@x:1,y:2 --list");
    }

    @Test
    void theAddressComesFromAFileInTheEncodingOfKafkasTools() throws IOException {
        Path own = Files.writeString(home.resolve("own"), "# Müller\nbootstrap.servers=x:1\n", ISO_8859_1);

        assertThat(arguments("kafka-producer-perf-test --command-config " + own))
                .isEqualTo("--command-config " + own);
        Files.delete(profiles);
        assertThat(arguments("topics --list --command-config " + own)).startsWith("@x:1 --list");
    }

    @ParameterizedTest
    @CsvSource({"UTF-8", "UTF-16LE"})
    void withoutAProfileTheAddressComesFromTheClientsFile(String encoding) throws IOException {
        Files.delete(profiles);
        String text = Character.toString(0xfeff) + "bootstrap.servers = x\\:1, y:2\r\n#bootstrap.servers=z:3\r\n";
        Path own = Files.writeString(home.resolve("own"), text, Charset.forName(encoding));

        assertThat(arguments("topics --list --command-config " + own)).startsWith("@x:1,y:2 --list");
        assertThat(arguments("consume --consumer.config=" + own)).startsWith("@x:1,y:2 ");
        assertThat(arguments("topics --command-config " + home.resolve("login")))
                .startsWith("@localhost:9092 ");
    }

    @ParameterizedTest
    @CsvSource({
        "topics --delete --topic list, true",
        "produce --topic a, true",
        "write a, true",
        "schemas register a b, true",
        "kafka-transactions forceTerminateTransaction --transactionalId list, true",
        "kafka-features upgrade, true",
        "topics --list, false",
        "write a --dry-run, false",
        "schemas list, false",
        "kafka-features describe, false"
    })
    void aToolThatMayChangeSomethingNamesItsProfile(String line, boolean isNamed) {
        arguments(line);

        assertThat(notices).isEqualTo(isNamed ? List.of("using the profile prod at p:1") : List.of());
    }

    @ParameterizedTest
    @CsvSource({
        "topics --profile prd, (did you mean prod?)",
        "topics --profile prod --bootstrap-server x:1, does not go with an address",
        "topics --profile=, needs a name",
        "topics --list --profile, needs a name",
        "topics --profile *, a name has letters",
        "topics --profile lost, which the profile lost names",
        "demo --profile prod, no TLS and no login"
    })
    void aWrongProfileIsRefused(String line, String message) {
        assertThatThrownBy(() -> arguments(line))
                .isInstanceOf(WrongUseException.class)
                .hasMessageContaining(message);
    }

    @Test
    void aDamagedFileStopsOnlyTheToolsThatNeedIt() throws IOException {
        Files.writeString(profiles, "use = prod\n[prod\n");

        assertThatThrownBy(() -> arguments("topics --list")).hasMessageContaining(profiles + ", line 2");
        assertThat(arguments("topics --bootstrap-server x:1")).isEqualTo("@x:1");
    }
}

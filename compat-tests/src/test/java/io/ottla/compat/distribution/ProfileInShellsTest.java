package io.ottla.compat.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ottla.compat.Installation;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import io.ottla.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A user has a profile for a broker with logins, and works with it in real shells. */
@Tag("long")
class ProfileInShellsTest {
    private static final Duration AT_MOST = Duration.ofMinutes(1);
    private static final String MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String GROUP = "odd: it's \"a\" $(touch ran) `touch ran`; *";

    @TempDir
    private static Path home;

    private static Target broker;
    private static String address;

    @BeforeAll
    static void start() throws Exception {
        TargetSettings settings = TargetSettings.in(Files.createDirectory(home.resolve("broker")));
        address = settings.host() + ":" + FreePorts.pick(1).getFirst();
        String listeners = "PLAINTEXT://" + settings.host() + ":" + settings.port() + ",SASL_PLAINTEXT://" + address;
        broker = TargetKind.OTTLA.create(settings.withQuickGroups()
                .with("listeners", listeners)
                .with("advertised.listeners", listeners)
                .with(
                        "listener.security.protocol.map",
                        "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT")
                .with("sasl.enabled.mechanisms", "PLAIN")
                .with("listener.name.sasl_plaintext.plain.sasl.jaas.config", MODULE + "user_ann=secret;"));
        broker.start();
        Map<String, Object> client = Map.of(
                "bootstrap.servers",
                address,
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                MODULE + "username=ann password=secret;");
        try (Admin admin = Admin.create(client)) {
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1)))
                    .all()
                    .get();
            var offsets = Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(0));
            admin.alterConsumerGroupOffsets(GROUP, offsets).all().get();
            admin.alterConsumerGroupOffsets("odd\u202eturned", offsets).all().get();
            admin.alterConsumerGroupOffsets("odd\nline\33[2J", offsets).all().get();
        }
        Files.write(
                home.resolve("my login"),
                client.entrySet().stream().map(Object::toString).toList());
        shell("ottla profile add prod --command-config 'my login' --bootstrap-server " + address);
        shell("ottla profile use prod");
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static ToolResult run(Path input, String... words) throws IOException {
        Path launcher = home.resolve("ottla");
        if (!Files.exists(launcher)) {
            String script = "#!/bin/sh\nexec sh '" + Installation.ottlaHome().resolve("bin/ottla") + "' \"$@\"\n";
            assertThat(Files.writeString(launcher, script).toFile().setExecutable(true))
                    .isTrue();
        }
        List<String> command = new ArrayList<>(List.of("env", "-i", "-C", home.toString(), "TERM=vt100"));
        command.addAll(List.of("HOME=" + home, "PATH=" + home + ":" + System.getenv("PATH")));
        command.add("OTTLA_JAVA_HOME=" + System.getProperty("java.home"));
        command.addAll(List.of(words));
        ToolResult result = ToolProcess.run(command, input, AT_MOST);
        assertThat(result.exitCode()).as(result.toString()).isZero();
        return result;
    }

    private static String shell(String line) throws IOException {
        return run(null, "sh", "-c", line).text();
    }

    private static void need(String program) throws IOException {
        assumeTrue(!shell("command -v " + program + " || :").isEmpty(), "needs " + program);
    }

    @Test
    void toolsAndCommandsLogInByTheProfile() throws IOException {
        assertThat(shell("ottla topics --list")).contains("orders");
        assertThat(shell("ottla topics --list --json")).contains("{\"name\":\"orders\",");
        assertThat(shell("ottla groups --json --list")).startsWith("{\"groups\":[");
        assertThat(shell("ottla balance --json")).startsWith("{\"state\":\"planned\"");
        assertThat(shell("ottla check --json"))
                .isEqualTo("{\"address\":\"" + address + "\",\"ready\":true,\"reason\":null}\n");
    }

    @Test
    void theCheckIgnoresTheOptionsForTheBrokersJvm() throws IOException {
        String options = "JAVA_TOOL_OPTIONS=-Xlog:gc JDK_JAVA_OPTIONS=-Xlog:gc _JAVA_OPTIONS=-Xlog:gc OTTLA_HEAP=1";

        assertThat(shell(options + " ottla check 2>&1")).isEqualTo(address + " is ready\n");
    }

    @Test
    void bashCompletesAfterAPathWithAnEscapedBlank() throws IOException {
        String script = """
                eval "$(ottla completion bash)"
                COMP_LINE='ottla read --profile prod --command-config my\\ login ord'
                COMP_POINT=${#COMP_LINE}
                _ottla ottla ord
                echo "${COMPREPLY[*]}"
                """;

        assertThat(run(null, "bash", "-c", script).text()).isEqualTo("orders\n");
    }

    @Test
    void shortFormsLogInByTheProfileAndAreCompleted() throws IOException {
        assertThat(shell("ottla topics create short -p 2")).contains("with 2 partitions");
        assertThat(shell("ottla __complete '' topics delete").lines()).contains("short");
        assertThat(shell("echo secret | ottla users add bob --password-file -")).contains("Added the user bob");
        assertThat(shell("ottla __complete '' users remove")).isEqualTo("bob\n");
        assertThat(shell("ottla __complete '' acls").lines()).containsExactly("list", "grant", "revoke");
        assertThat(shell("ottla __complete -- acls grant bob").lines()).contains("--read", "--profile");
    }

    @Test
    void onlyATerminalGetsColoursAndOnlyAPipeGetsControlCharacters() throws IOException {
        need("script");

        assertThat(onTerminal("ottla topics list")).startsWith("\33[1mTOPIC");
        assertThat(onTerminal("NO_COLOR=1 ottla topics list")).startsWith("TOPIC");
        assertThat(onTerminal("TERM=dumb ottla topics list")).startsWith("TOPIC");
        assertThat(onTerminal("ottla topics list | cat")).startsWith("TOPIC");
        assertThat(onTerminal("ottla groups --list")).contains("line?[2J", "odd?turned");
        assertThat(shell("ottla groups --list")).contains("line\33[2J");
    }

    private static String onTerminal(String line) throws IOException {
        return run(null, "script", "--quiet", "--command", line, "/dev/null").text();
    }

    @Test
    void listsBrokersAndFindingsAreCompleted() throws IOException {
        assertThat(shell("ottla __complete --topic=a,or balance").lines()).contains("--topic=a,orders");
        assertThat(shell("ottla __complete moves, status --ignore").lines()).contains("moves,no-leader");
        assertThat(shell("ottla __complete '' status --may-stop")).isEqualTo("1\n");
    }

    /** Types into a terminal. After the completion, Ctrl-A puts a command before the line that prints its words. */
    @ParameterizedTest
    @CsvSource({"bash, bash --norc -i, :", "zsh, zsh -f -i, bindkey -e; autoload compinit; compinit -u -D"})
    void aCompletedNameStaysText(String name, String shell, String preparation) throws IOException {
        need("script");
        need(name);
        String print = "\1printf >> " + name + " '%s\\n' \n";
        Path keys = Files.writeString(
                home.resolve("keys"),
                preparation
                        + (name.equals("bash")
                                ? "\neval \"$(ottla completion bash)\"\n"
                                : "\nsource <(ottla completion zsh)\n")
                        + "ottla gro\t--profile pr\t--group odd:\t" + print
                        + "ottla hot --top\tord\t" + print
                        + "exit\n");

        run(keys, "script", "--quiet", "--command", shell, "/dev/null");

        assertThat(Files.readAllLines(home.resolve(name)))
                .containsExactly(
                        "ottla", "groups", "--profile", "prod", "--group", GROUP, "ottla", "hot", "--topic", "orders");
        assertThat(home.resolve("ran")).doesNotExist();
    }

    @Test
    void fishOffersTheNamesThatCanBeTyped() throws IOException {
        need("fish");
        String script = "ottla completion fish | source; complete -C 'ottla groups --group odd'";

        assertThat(run(null, "fish", "--no-config", "-c", script).lines()).containsExactly(GROUP);
        assertThat(home.resolve("ran")).doesNotExist();
    }
}

package io.ottla.broker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Usage;
import io.ottla.broker.text.option.profile.Profiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which cluster a command would ask. No command runs. */
class ProfileChoiceTest {
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    @TempDir
    private Path home;

    @BeforeEach
    void addProfiles() throws IOException {
        Files.createFile(home.resolve("login"));
        Path profiles = Files.writeString(home.resolve("profiles"), """
                use = prod
                [prod]
                bootstrap-server = p:1,p:2
                command-config = login
                [qa]
                bootstrap-server = q:1
                """);
        System.setProperty(Profiles.PATH_PROPERTY, profiles.toString());
    }

    @AfterEach
    void forgetProfiles() {
        System.clearProperty(Profiles.PATH_PROPERTY);
    }

    /** Returns the address and the settings that advice would repeat. */
    private String connection(String line) {
        PrintStream err = new PrintStream(printed, true, UTF_8);
        String[] words = line.split(" ", -1);
        Command command = Commands.named(words[0], err, err).orElseThrow();
        Usage usage = command.usage(words[0]);
        int first = 1;
        if (!usage.steps().isEmpty()) {
            words = Commands.withStepFirst(words);
            usage = usage.steps().get(words[first++]);
        }
        Arguments parsed = command.completed(usage.parse(Arrays.copyOfRange(words, first, words.length)));
        return String.join(" ", ClientCommand.connection(parsed))
                .replaceAll("--\\S+ ", "")
                .replace(home + "/", "");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        status                                  | p:1,p:2 login
        drain 4 --profile=qa                    | q:1
        status --profile qa --profile prod      | p:1,p:2 login
        status --command-config own             | p:1,p:2 own
        balance --bootstrap-server x:1          | x:1
        topics create a -p 2                    | p:1,p:2 login
        topics --profile qa list                | q:1
        topics --bootstrap-server x:1 list      | x:1
        groups --profile=qa reset g --to 2h     | q:1
        """)
    void aCommandGetsWhatItsOwnOptionsLeaveOpen(String line, String expected) {
        assertThat(connection(line)).isEqualTo(expected);
    }

    @Test
    void aFileOfArgumentsGetsTheProfileOnlyIfItHasNoAddress() throws IOException {
        Path own = Files.writeString(home.resolve("own"), "--apply\n--bootstrap-server x:1\n");
        assertThat(connection("balance @" + own)).isEqualTo("x:1");

        Files.writeString(own, "--apply\n# --bootstrap-server x:1\n");
        assertThat(connection("balance @" + own)).isEqualTo("p:1,p:2 login");
    }

    @Test
    void aNamedProfileDoesNotGoWithAnAddress() {
        assertThatThrownBy(() -> connection("status --profile qa --bootstrap-server x:1"))
                .hasMessageContaining("does not go with an address");
    }

    @ParameterizedTest
    @CsvSource({
        "topics delete list, true",
        "drain 4 --apply, true",
        "users add ann, true",
        "topics list, false",
        "topics alter a --dry-run, false",
        "drain 4, false",
        "status, false"
    })
    void aCommandThatMayChangeSomethingNamesItsProfile(String line, boolean isNamed) {
        connection(line);

        assertThat(printed.toString(UTF_8)).isEqualTo(isNamed ? "ottla: using the profile prod at p:1,p:2\n" : "");
    }
}

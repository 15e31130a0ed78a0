package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.text.option.profile.Profiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the candidates at the end of a line. In place of a cluster's names, the candidate is the command that asks. */
class CompletionTest {
    private static final CommandTable TABLE = CommandTable.read();

    @TempDir
    private Path home;

    private List<String> candidates(String line, Completion.Ottla ottla) throws IOException {
        Path file = Files.writeString(home.resolve("profiles"), "[prod]\nbootstrap-server = p:1\n");
        List<String> words = List.of(line.split(" ", -1));
        return new Completion(TABLE, new Profiles(file, Map.of("HOME", "/home/ann")), ottla)
                .candidates(words.getLast(), words.subList(0, words.size() - 1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        consume --topic o                                 | __names topics
        balance --topic=a,o                               | --topic=a,__names topics
        --profile qa groups reset b                       | __names groups --profile=qa
        read --bootstrap-server x:1 --command-config ~/c o | __names topics --bootstrap-server=x:1 --command-config=/home/ann/c
        write o                                           | __names topics
        acls grant a                                      | __names users
        schemas --schema-registry=r show o                | schemas list --names --schema-registry=r
        status --profile p                                | prod
        profile use p                                     | prod
        groups reset billing --to e                       | earliest,latest
        topics alter orders --unset r                     | ''
        write orders f                                    | ''
        start --data=d                                    | ''
        """)
    void aValueIsCompletedByItsKind(String line, String expected) throws IOException {
        assertThat(String.join(",", candidates(line, command -> List.of(String.join(" ", command)))))
                .isEqualTo(expected);
    }

    @Test
    void noLoginGoesToTheClusterOfTheProfileInUse() throws IOException {
        assertThat(candidates("consume --command-config other --topic o", _ -> List.of("asked")))
                .isEmpty();
    }

    @Test
    void commandsStepsAndOptionsComeFromTheTableAndTheHelps() throws IOException {
        CompletionSource ottla = new CompletionSource(TABLE);

        assertThat(candidates("s", ottla)).contains("start", "consume", "help").doesNotContain("__names");
        assertThat(candidates("acls g", ottla)).containsExactly("list", "grant", "revoke");
        assertThat(candidates("profile a", ottla)).containsExactly("add", "use", "list", "remove");
        assertThat(candidates("topics create a --", ottla)).containsOnlyOnce("--partitions", "--profile", "--json");
    }

    @Test
    void aToolOfKafkaAlsoGetsOttlasOptions() throws IOException {
        Completion.Ottla help = _ -> List.of("Option    Description", "--alter   Like --create.");

        assertThat(candidates("topics --", help)).contains("--alter", "--profile", "--json");
        assertThat(candidates("kafka-storage --", help)).doesNotContain("--profile", "--json");
    }
}

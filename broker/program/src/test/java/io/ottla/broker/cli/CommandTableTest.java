package io.ottla.broker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Checkout;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that each row of {@code bin/launcher/commands} fits its class. */
class CommandTableTest {
    record Row(String name, String className, List<String> traits, boolean asksCluster) {}

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(printed, true, UTF_8);

    static List<Row> rows() throws IOException {
        return Files.readAllLines(Checkout.root().resolve("bin/launcher/commands")).stream()
                .filter(line -> line.startsWith("row "))
                .map(line -> line.split(" +", -1))
                .map(words -> new Row(words[1], words[2], List.of(words[3].split(",", -1)), !words[4].equals("-")))
                .filter(row -> row.className().endsWith("Program"))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("rows")
    void aCommandPrintsItsHelp(Row row) {
        assertThat(Commands.run(new String[] {row.name(), "--help"}, out, out)).isZero();
        assertThat(printed.toString(UTF_8)).contains("Usage: ottla " + row.name());
    }

    @ParameterizedTest
    @MethodSource("rows")
    void theLauncherKnowsIfACommandHasStepsAndTakesAProfile(Row row) {
        Command command = Commands.named(row.name(), out, out).orElseThrow();

        assertThat(row.traits().contains("steps") || row.traits().contains("short"))
                .isEqualTo(!command.usage(row.name()).steps().isEmpty());
        assertThat(row.asksCluster()).isEqualTo(command instanceof ClientCommand);
    }

    @Test
    void theCompletionGetsTheStepsWithoutACluster() {
        Commands.run(new String[] {"__names", "--bootstrap-server=localhost:0", "steps", "remote"}, out, out);

        assertThat(printed.toString(UTF_8).lines()).containsExactly("restore", "export");
    }
}

package io.ottla.broker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cli.CommandTable.Row;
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
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(printed, true, UTF_8);

    static List<Row> rows() {
        return CommandTable.read().rows().stream()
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
    void theTableKnowsIfACommandHasSteps(Row row) {
        Command command = Commands.named(row.name(), out, out).orElseThrow();

        assertThat(row.traits().contains("steps"))
                .isEqualTo(!command.usage(row.name()).steps().isEmpty());
    }

    @Test
    void theHelpListsExactlyTheCommandsOfTheTable() throws IOException {
        List<String> described = Files.readAllLines(Checkout.root().resolve("bin/launcher/help.txt")).stream()
                .filter(line -> line.startsWith("  ottla "))
                .map(line -> line.strip().split(" ", -1)[1])
                .toList();

        assertThat(described).hasSameElementsAs(CommandTable.read().names());
    }

    @Test
    void theCompletionGetsTheStepsWithoutACluster() {
        Commands.run(new String[] {"__names", "--bootstrap-server=localhost:0", "steps", "remote"}, out, out);

        assertThat(printed.toString(UTF_8).lines()).containsExactly("restore", "export");
    }
}

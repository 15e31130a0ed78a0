package io.ottla.broker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.text.option.Usage;
import io.ottla.testkit.AppendixPage;
import io.ottla.testkit.Checkout;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Generates {@code docs/appendix/commands.md} from the general help, and from the help of each command's steps. */
class CommandsAppendixTest {
    /** A heading of the general help, and the indented lines below it. */
    private static final Pattern SECTION = Pattern.compile("(?m)^(\\S.*):\n((?:  .*\n)+)");

    /** An indented line of a help: a command, a variable or a step, and then its description. */
    private static final Pattern ENTRY = Pattern.compile("(?m)^  (ottla \\S+(?: [A-Z]+)?|\\S+) +(.*)$");

    private static final PrintStream UNUSED = new PrintStream(OutputStream.nullOutputStream(), false, UTF_8);

    private final CommandTable table = CommandTable.read();
    private final AppendixPage page =
            new AppendixPage("commands.md", "All commands", "the commands' help, and from `json-fields.txt`");

    @Test
    void thePageIsCurrent() throws IOException {
        page.paragraph("`ottla COMMAND --help` lists the options of a command, and `ottla topics create --help` those"
                + " of a step. [Commands](../commands.md) explains what the commands have in common.");
        String help = Files.readString(Checkout.root().resolve("bin/launcher/help.txt"));
        SECTION.matcher(help).results().forEach(section -> addSection(section.group(1), section.group(2)));
        addKafkasTools();
        addJsonFields();

        page.assertFileIsCurrent();
    }

    private void addSection(String heading, String lines) {
        page.heading(heading);
        page.table("name", "what it does");
        for (MatchResult entry : ENTRY.matcher(lines).results().toList()) {
            page.row("`" + entry.group(1) + "`", asMarkdown(entry.group(2)));
            // "topics" and "groups" appear once more as Kafka's tools, which have no steps.
            if (!entry.group(2).startsWith("kafka-")) {
                String name = entry.group(1).replaceFirst("^ottla ", "");
                Commands.named(name, UNUSED, UNUSED).ifPresent(command -> addSteps(name, command.usage(name)));
            }
        }
    }

    private void addSteps(String name, Usage usage) {
        usage.steps()
                .forEach((word, step) ->
                        addStep(name, word, step.spec().usageMessage().description()[0]));
        if (table.hasTrait(name, "listed-steps")) {
            ENTRY.matcher(String.join("\n", usage.spec().usageMessage().footer()))
                    .results()
                    .filter(entry -> !entry.group(1).startsWith("ottla "))
                    .forEach(entry -> addStep(name, entry.group(1), entry.group(2)));
        }
    }

    private void addStep(String name, String word, String description) {
        String firstSentence = description.split("\\.( |$)", -1)[0];
        String lowerCase = Character.toLowerCase(firstSentence.charAt(0)) + firstSentence.substring(1);
        page.row("`ottla " + name + " " + word + "`", asMarkdown(lowerCase));
    }

    /** The help puts commands in quotes. */
    private static String asMarkdown(String help) {
        return help.replace("*", "\\*").replaceAll("(?<!\\w)'([^']+)'(?!\\w)", "`$1`");
    }

    private void addKafkasTools() throws IOException {
        List<String> tools = Files.readAllLines(Checkout.root().resolve("broker/cli/tools/classes")).stream()
                .filter(line -> line.startsWith("kafka-"))
                .map(line -> line.split(" ", -1)[0])
                .toList();
        page.heading("All of Kafka's tools in Ottla");
        page.paragraph("Run a tool by its name, as in `ottla kafka-log-dirs`: " + AppendixPage.codeList(tools) + ".");
    }

    private void addJsonFields() throws IOException {
        page.heading("Fields of JSON");
        page.paragraph("These are the fields of `--json`. Later releases may add fields. The fields of"
                + " [`status`](../status.md), [`backup`](../backups.md) and [`mirror`](../mirrors.md) are on their own"
                + " pages.");
        page.table("command", "fields");
        try (InputStream text = Commands.class.getResourceAsStream("json-fields.txt")) {
            new String(text.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .map(line -> line.split(" \\| ", -1))
                    .forEach(cells -> {
                        List<String> commands = List.of(cells[0].split(", ", -1));
                        assertThat(commands.stream().map(command -> command.split(" ", -1)[0]))
                                .as("the commands in json-fields.txt")
                                .isSubsetOf(table.names());
                        page.row(AppendixPage.codeList(commands), cells[1]);
                    });
        }
    }
}

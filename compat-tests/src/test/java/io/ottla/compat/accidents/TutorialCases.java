package io.ottla.compat.accidents;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.Installation;
import io.ottla.compat.tool.ToolResult;
import io.ottla.testkit.OwnNetwork;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows docs/start.md from top to bottom, in two terminals.
 *
 * <p>A block "sh" is a command, and a block "text" right after it is its whole output. Any other block "text" is new
 * output of the first terminal, which also gets the keys in bold. An address in angle brackets is opened.
 */
class TutorialCases {
    private static final Pattern STEP = Pattern.compile(String.join(
            "|",
            "```sh\n(?<command>[^`]*)\n```(?:\\s*```text\n(?<output>[^`]*)```)?",
            "```text\n(?<news>[^`]*)```",
            "\\*\\*(?<key>Enter|Ctrl-C)\\*\\*",
            "<(?<address>http://localhost:\\d+)>"));

    /** The lines that the page says it leaves out. Those on progress are indented, as only the list of nodes is too. */
    private static final Pattern LEFT_OUT = Pattern.compile(
            "^([\\d-]+ [\\d:.]+ )?(INFO|WARN) |^ottla: (building|preparing|finishing) |^  (?!node )[a-z]|\\(KIP-848\\)");

    private static final Pattern VARYING = Pattern.compile(String.join(
            "|",
            "(?<=Ottla )\\S+(?= ready)",
            "/\\S+(?=/tour/)",
            "\\d+(?= ms| bytes| % left| is active)",
            "(?<=process |kill -9 |\"timestamp\":)\\d+",
            "(?<=TopicId: |point )[\\w:.-]{22,24}",
            "\\d+ (second|minute)s?(?= old)",
            "\\d/data on broker \\d"));

    private final Patience patience = new Patience(Duration.ofMinutes(3));
    private final StringBuilder shownOfFirst = new StringBuilder();

    @TempDir
    private Path folder;

    private Terminal terminal;
    private Process first;
    private ToolResult last;

    @Test
    void thePageHoldsWordForWord() throws Exception {
        OwnNetwork.require();
        terminal = new Terminal(folder, "localhost:9092");
        Files.createSymbolicLink(folder.resolve("bin"), Installation.ottlaHome().resolve("bin"));
        String page = Files.readString(Installation.root().resolve("docs/start.md"));
        assertThat(STEP.matcher(page).replaceAll(""))
                .as("the page without its steps")
                .doesNotContain("```");

        Matcher step = STEP.matcher(page);
        while (step.find()) {
            follow(step);
        }

        assertThat(first.isAlive()).isFalse();
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("bin", "output");
    }

    private void follow(Matcher step) throws IOException, InterruptedException {
        String command = step.group("command");
        String output = step.group("output") == null ? "" : step.group("output");
        if (step.group("key") != null) {
            press(step.group("key"));
        } else if (step.group("news") != null) {
            awaitInFirst(step.group("news"));
        } else if (step.group("address") != null) {
            open(step.group("address"));
        } else if (command.matches("bin/ottla (start|cluster) .*")) {
            launch(command);
            awaitInFirst(output);
        } else {
            type(command, comparable(output));
        }
    }

    private void launch(String command) throws IOException {
        shownOfFirst.setLength(0);
        first = new ProcessBuilder(terminal.command("exec " + command))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("output").toFile())
                .start();
    }

    private void press(String key) throws IOException, InterruptedException {
        if (key.equals("Enter")) {
            first.getOutputStream().write('\n');
            first.getOutputStream().flush();
        } else {
            // A build in the background ignores SIGINT, and so do its children. Java treats SIGTERM the same way as
            // Ctrl-C.
            first.destroy();
            assertThat(first.waitFor(patience.limit().toSeconds(), TimeUnit.SECONDS))
                    .isTrue();
        }
    }

    private void awaitInFirst(String news) throws IOException, InterruptedException {
        String expected = comparable(shownOfFirst.append(news).toString());
        patience.time(() -> !first.isAlive() || printedInFirst().equals(expected));
        assertThat(printedInFirst()).as("the first terminal").isEqualTo(expected);
    }

    private String printedInFirst() throws IOException {
        return comparable(Files.readString(folder.resolve("output")));
    }

    private void type(String command, String expected) throws InterruptedException {
        String line = command.endsWith(" status") ? command + terminal.statusOptions() : command;
        // The test types faster than a reader, so it repeats a mere look until the cluster has settled.
        boolean onlyLooks = command.matches("bin/ottla (status|\\w+ --describe|\\w+ --list).*");
        patience.time(() -> {
            last = terminal.run("exec 2>&1; cd '" + folder + "' || exit; " + line);
            return !onlyLooks || comparable(last.text()).equals(expected);
        });
        assertThat(comparable(last.text())).as("%s", command).isEqualTo(expected);
        if (expected.isEmpty()) {
            assertThat(last.exitCode()).as("%s", command).isZero();
        }
    }

    private static void open(String address) throws IOException {
        try (InputStream page = URI.create(address).toURL().openStream()) {
            assertThat(new String(page.readAllBytes(), UTF_8)).contains("Topics", "Groups");
        }
    }

    private static String comparable(String output) {
        return output.lines()
                .filter(line -> !line.isBlank() && !LEFT_OUT.matcher(line).find())
                .map(line -> VARYING.matcher(line.stripTrailing()).replaceAll("_"))
                .collect(Collectors.joining("\n"));
    }
}

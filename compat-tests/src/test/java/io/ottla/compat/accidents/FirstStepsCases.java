package io.ottla.compat.accidents;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.tool.ToolResult;
import io.ottla.testkit.OwnNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new user types the README's commands and those of the hints, all without an address. */
class FirstStepsCases {
    private static final String STATUS = "ottla status --ignore disk-fills";

    private final Patience patience = new Patience(Duration.ofMinutes(2));

    @TempDir
    private Path folder;

    private Terminal terminal;
    private Process first;

    @BeforeEach
    void open() {
        OwnNetwork.require();
        terminal = new Terminal(folder, "localhost:9092");
    }

    @AfterEach
    void stop() throws InterruptedException {
        first.destroy();
        first.waitFor();
    }

    /** Runs a command in the first terminal, and returns its output once that has the text. */
    private String launch(String line, String text) throws IOException, InterruptedException {
        Path output = folder.resolve("output");
        first = new ProcessBuilder(terminal.command("exec " + line))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        patience.await(text, () -> Files.readString(output).contains(text));
        return Files.readString(output);
    }

    private void greet(String topic) {
        assertThat(terminal.run("echo hello | ottla produce --topic " + topic).exitCode())
                .isZero();
        ToolResult read = terminal.run("ottla consume --topic " + topic + " --from-beginning --max-messages 1");
        assertThat(read.text()).contains("hello");
    }

    private void awaitStatus(String text) throws InterruptedException {
        patience.await(text, () -> terminal.run(STATUS).text().contains(text));
    }

    @Test
    void aSingleBrokerServes() throws Exception {
        launch("ottla start", "ready");

        greet("greetings");
        awaitStatus("All is well");
    }

    @Test
    void aClusterServesAfterTheKillThatItSuggests() throws Exception {
        Matcher hint = Pattern.compile("To see a node fail: (kill -9 \\d+)\\.")
                .matcher(launch("ottla cluster", "Ctrl-C stops all."));
        assertThat(hint.find()).isTrue();
        greet("greetings");

        assertThat(terminal.run(hint.group(1)).exitCode()).isZero();
        awaitStatus("is down");
        assertThat(terminal.run(STATUS).text()).contains("by Enter in the terminal of 'ottla cluster'");
        greet("greetings");
        greet("later");

        first.getOutputStream().write('\n');
        first.getOutputStream().flush();
        awaitStatus("All is well: 3 brokers");
    }
}

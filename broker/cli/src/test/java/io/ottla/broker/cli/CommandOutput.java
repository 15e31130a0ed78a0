package io.ottla.broker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;

/** For tests in other packages: runs a command of {@code ottla} in this JVM. */
public final class CommandOutput {
    private CommandOutput() {}

    /** Returns all that a command prints. It must succeed. */
    public static String of(String... words) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, UTF_8);
        int exitCode = Commands.run(words, out, out);
        assertThat(exitCode).as(bytes.toString(UTF_8)).isZero();
        return bytes.toString(UTF_8);
    }
}

package io.ottla.broker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.text.json.Json;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Map;
import java.util.function.BiFunction;

/** For tests: what a command has printed in this JVM. */
record CommandRun(int exitCode, String out, String err) {

    static CommandRun of(BiFunction<PrintStream, PrintStream, Command> command, String... args) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exitCode = command.apply(new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8))
                .run(args);
        return new CommandRun(exitCode, out.toString(UTF_8), err.toString(UTF_8));
    }

    /** The whole standard output of a command that has succeeded, as one object. */
    Map<String, Object> json() throws Json.InvalidJsonException {
        assertThat(exitCode).as(toString()).isZero();
        return Json.object(out);
    }
}

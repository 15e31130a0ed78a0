package io.ottla.broker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.stream.Stream;

/** For tests: runs {@code ottla move-check} in this JVM. */
final class MoveCheckRun {
    private MoveCheckRun() {}

    /** Checks the exit code, and returns the output. */
    static String expecting(int exitCode, String servers, String... options) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, UTF_8);
        Stream<String> arguments =
                Stream.concat(Stream.of("move-check", "--bootstrap-server=" + servers), Stream.of(options));
        int actual = new MoveCheckProgram(out, out).run(arguments.toArray(String[]::new));
        assertThat(actual).as(bytes.toString(UTF_8)).isEqualTo(exitCode);
        return bytes.toString(UTF_8);
    }
}

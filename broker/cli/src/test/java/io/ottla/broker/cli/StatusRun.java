package io.ottla.broker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.testkit.Await;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.stream.Stream;

/** For tests: a run of {@code ottla status} in this JVM. */
record StatusRun(int exitCode, String output) {
    static StatusRun of(String servers, String... options) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, UTF_8);
        Stream<String> arguments =
                Stream.concat(Stream.of("status", "--bootstrap-server=" + servers), Stream.of(options));
        return new StatusRun(new StatusProgram(out, out).run(arguments.toArray(String[]::new)), bytes.toString(UTF_8));
    }

    /** Runs the command until it has this exit code and prints this text, since a cluster takes a moment to notice. */
    static String until(int exitCode, String text, String servers, String... options) {
        StatusRun[] last = new StatusRun[1];
        Await.until(Duration.ofSeconds(60), () -> exitCode + " and '" + text + "', but got " + last[0], () -> {
            last[0] = of(servers, options);
            return last[0].exitCode == exitCode && last[0].output.contains(text);
        });
        return last[0].output;
    }
}

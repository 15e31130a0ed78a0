package io.ottla.compat.batches;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.compat.Installation;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A consumer in a process of its own, which reads one stored batch for each line of its input.
 *
 * <pre>
 *   input    BOOTSTRAP TOPIC FIRST_OFFSET MARKER_OFFSET    the marker is a plain record that follows the batch
 *   output   records CHECKSUM                              of all timestamps, keys, values and headers
 *            unreadable                                    after an error, a wrong offset, endless fetches or a crash
 * </pre>
 *
 * <p>The lines for one topic must name all its batches, in their order.
 */
final class ReaderProcess implements AutoCloseable {
    static final String UNREADABLE = "unreadable";

    private static final int RESULT_WITHIN_S = 120;

    private final ProcessBuilder program;
    private Process process;

    private ReaderProcess(List<String> command, Path errors) throws IOException {
        this.program = new ProcessBuilder(command).redirectError(Redirect.appendTo(errors.toFile()));
        this.process = program.start();
    }

    static ReaderProcess java(Path folder) throws IOException {
        Path tests = Installation.root().resolve("compat-tests/target/test-classes");
        List<String> command = List.of(
                Installation.java().toString(),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dlog4j2.configurationFile=" + Installation.referenceLogging("tools"),
                "-cp",
                Installation.referenceClassPath() + ":" + tests,
                JavaReader.class.getName());
        return new ReaderProcess(command, folder.resolve("java-reader.log"));
    }

    static ReaderProcess librdkafka(Path folder) throws IOException {
        Path script = Installation.root().resolve("compat-tests/clients/python/librdkafka_reader.py");
        return new ReaderProcess(
                List.of("/usr/bin/python3", "-B", script.toString()), folder.resolve("librdkafka-reader.log"));
    }

    /** Returns the reader's line for a batch. A reader that crashes is started again. */
    String read(String bootstrap, String topic, long firstOffset, long markerOffset) {
        String command = bootstrap + " " + topic + " " + firstOffset + " " + markerOffset;
        try {
            String result = CompletableFuture.supplyAsync(() -> ask(command)).get(RESULT_WITHIN_S, TimeUnit.SECONDS);
            if (result != null) {
                return result;
            }
            close();
            process = program.start();
            return UNREADABLE;
        } catch (IOException | ExecutionException | InterruptedException | TimeoutException e) {
            throw new AssertionError(
                    "no result for '" + command + "'; see "
                            + program.redirectError().file(),
                    e);
        }
    }

    /** Returns null if the process has ended. */
    private String ask(String command) {
        try {
            process.outputWriter(UTF_8).append(command).append('\n').flush();
            return process.inputReader(UTF_8).readLine();
        } catch (IOException ended) {
            return null;
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}

package io.ottla.compat.streams;

import io.ottla.compat.Installation;
import io.ottla.compat.process.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs a Streams application in a process that can be killed, and started again with its state on the disk. */
final class WordCountApp implements AutoCloseable {
    private final Target target;
    private final Path folder;
    private Process process;

    WordCountApp(Target target, Path folder) {
        this.target = target;
        this.folder = folder;
    }

    /** Starts {@link WordCountMain}, in a classic group. */
    void start() throws IOException {
        start(
                WordCountMain.class,
                "num.stream.threads=2",
                "replication.factor=1",
                "consumer.session.timeout.ms=2000",
                "consumer.heartbeat.interval.ms=300");
    }

    /** @param settings as {@code key=value}; they override the usual ones */
    void start(Class<?> main, String... settings) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Installation.java().toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx256m",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName(),
                "application.id=word-count",
                "bootstrap.servers=" + target.bootstrap(),
                "state.dir=" + folder.resolve("state"),
                "processing.guarantee=exactly_once_v2",
                "statestore.cache.max.bytes=0",
                "commit.interval.ms=100",
                "auto.offset.reset=earliest",
                "consumer.metadata.max.age.ms=2000",
                "reconnect.backoff.max.ms=200"));
        command.addAll(List.of(settings));
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        folder.resolve("app.log").toFile()))
                .start();
    }

    void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    /** The last lines of the process's output, for error messages. */
    String tail() {
        try {
            List<String> lines = Files.readAllLines(folder.resolve("app.log"));
            return String.join("\n", lines.subList(Math.max(0, lines.size() - 20), lines.size()));
        } catch (IOException e) {
            return e.toString();
        }
    }

    boolean isRunning() {
        return process.isAlive();
    }

    @Override
    public void close() {
        if (process != null) {
            process.destroyForcibly();
        }
    }
}

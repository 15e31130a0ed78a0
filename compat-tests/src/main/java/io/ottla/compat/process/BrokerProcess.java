package io.ottla.compat.process;

import io.ottla.testkit.Await;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.TimeUnit;

/** Starts a broker's process with a log file, waits until it serves, and ends it. For use by one thread. */
abstract class BrokerProcess implements Target {
    private static final Duration READY_WITHIN = Duration.ofMinutes(3);
    /** A stopping broker flushes a file for each partition. With ten thousand partitions, this takes long. */
    private static final Duration GONE_WITHIN = Duration.ofMinutes(5);

    private final TargetSettings settings;
    private Process process;

    BrokerProcess(TargetSettings settings) {
        this.settings = settings;
    }

    /** Prepares the start, for example by formatting the data folder. */
    abstract void prepare() throws IOException;

    abstract List<String> command();

    @Override
    public final TargetSettings settings() {
        return settings;
    }

    @Override
    public final Path logFile() {
        return settings.workFolder().resolve("broker.log");
    }

    @Override
    public final void start() {
        launch();
        awaitReady();
    }

    @Override
    public final void launch() {
        if (isRunning()) {
            throw new IllegalStateException(kind() + " is running already, pid " + pid());
        }
        try {
            Files.createDirectories(settings.workFolder());
            prepare();
            List<String> command = new ArrayList<>(settings.network().launcher());
            command.addAll(command());
            ProcessBuilder builder = new ProcessBuilder(command);
            builder.environment().put("OTTLA_JAVA_HOME", System.getProperty("java.home"));
            builder.redirectErrorStream(true);
            builder.redirectOutput(ProcessBuilder.Redirect.appendTo(logFile().toFile()));
            process = builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public final void awaitReady() {
        try {
            Await.until(READY_WITHIN, () -> kind() + " to serve; its log ends with:\n" + logTail(), () -> {
                if (!process.isAlive()) {
                    throw new AssertionError(
                            kind() + " ended with exit code " + process.exitValue() + ":\n" + logTail());
                }
                return ReadyProbe.answers(settings);
            });
        } catch (AssertionError e) {
            close();
            throw e;
        }
        removeFilesOfFakeClock();
    }

    @Override
    public final int stop() {
        process.destroy();
        awaitGone();
        return process.exitValue();
    }

    @Override
    public final void kill() {
        process.destroyForcibly();
        awaitGone();
    }

    private void awaitGone() {
        try {
            if (!process.waitFor(GONE_WITHIN.toMillis(), TimeUnit.MILLISECONDS)) {
                process.destroyForcibly();
                throw new AssertionError(kind() + " did not end; its log ends with:\n" + logTail());
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for " + kind() + " to end", e);
        }
        removeFilesOfFakeClock();
    }

    private void removeFilesOfFakeClock() {
        if (FakeClock.isUsedBy(settings)) {
            try {
                FakeClock.removeSharedMemory(pid());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Override
    public final boolean isRunning() {
        return process != null && process.isAlive();
    }

    @Override
    public final long pid() {
        return process.pid();
    }

    @Override
    public final void close() {
        if (isRunning()) {
            kill();
        } else if (process != null) {
            removeFilesOfFakeClock();
        }
    }

    /** Writes the properties file that the broker is started with. It escapes the quotes around a value, which Ottla would drop. */
    final Path writeProperties(Properties properties) throws IOException {
        Path file = settings.workFolder().resolve("server.properties");
        var text = new StringWriter();
        properties.store(text, null);
        return Files.writeString(file, text.toString().replaceAll("(?m)^([^=\\n]*)=\"(.*)\"$", "$1=\\\\\"$2\\\\\""));
    }

    private String logTail() {
        try {
            List<String> lines = Files.readAllLines(logFile());
            return String.join("\n", lines.subList(Math.max(0, lines.size() - 30), lines.size()));
        } catch (IOException e) {
            return "(no log: " + e + ")";
        }
    }
}

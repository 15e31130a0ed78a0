package io.ottla.compat.process;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * A broker under test, in its own process. It can be stopped and started again with the same folder and port. {@link
 * #close} kills the process if it runs, and keeps the folder.
 */
public interface Target extends AutoCloseable {
    TargetKind kind();

    TargetSettings settings();

    /** The command that runs the format tool of this broker's own program and release. */
    List<String> formatCommand(List<String> arguments);

    /** Starts the broker and waits until it serves. Kafka's data folder is formatted first if it is new. */
    void start();

    /** Starts the broker like {@link #start}, but does not wait until it serves. */
    void launch();

    /** Waits until a launched broker serves. Fails if the process ends first. */
    void awaitReady();

    /** Stops the broker by SIGTERM, waits for its end, and returns its exit code. */
    int stop();

    /** Kills the process by SIGKILL, and waits for its end. */
    void kill();

    /** Sends a signal to the process: {@code STOP} freezes it, and {@code CONT} lets it go on. */
    default void signal(String name) throws IOException, InterruptedException {
        new ProcessBuilder("kill", "-" + name, Long.toString(pid())).start().waitFor();
    }

    boolean isRunning();

    long pid();

    /** The output of the broker, from all its starts. */
    Path logFile();

    default String bootstrap() {
        return settings().host() + ":" + settings().port();
    }

    default Path dataFolder() {
        return settings().dataFolder();
    }

    @Override
    void close();
}

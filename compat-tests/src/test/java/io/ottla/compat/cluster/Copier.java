package io.ottla.compat.cluster;

import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.tool.ReferenceJvm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A process of Kafka's {@code TransactionalMessageCopier}, which copies records from one topic to another in
 * transactions. It ends when it has copied its partitions of the input topic.
 */
final class Copier implements AutoCloseable {
    private final List<String> command;
    private final Path log;
    private Process process;

    /**
     * @param name the transactional id
     * @param arguments further arguments of the tool
     */
    Copier(ProcessCluster cluster, String name, List<String> arguments, Path folder) {
        List<String> all = new ArrayList<>(
                List.of("--broker-list", cluster.bootstrap(), "--transactional-id", name, "--enable-random-aborts"));
        all.addAll(arguments);
        this.command = ReferenceJvm.QUICK.tool("org.apache.kafka.tools.TransactionalMessageCopier", all);
        this.log = folder.resolve(name + ".log");
        start();
    }

    private void start() {
        try {
            process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Kills the process and starts another, which goes on with the same transactional id. */
    void replace() throws InterruptedException {
        process.destroyForcibly().waitFor();
        start();
    }

    /** True if everything is copied. Fails if the copier gave up. */
    boolean hasFinished() {
        if (process.isAlive()) {
            return false;
        }
        if (process.exitValue() != 0) {
            throw new AssertionError("the copier ended with " + process.exitValue() + "\n" + written());
        }
        return true;
    }

    /** The output of the copier without its regular reports. */
    String written() {
        try {
            return Files.readString(log, StandardCharsets.ISO_8859_1)
                    .lines()
                    .filter(line -> !line.contains("\"ProcessLoop\""))
                    .reduce("", (before, line) -> before + line + "\n");
        } catch (IOException e) {
            return e.toString();
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}

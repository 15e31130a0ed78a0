package io.ottla.broker.cli;

import io.ottla.broker.config.PropertiesFile;
import io.ottla.storage.dirs.MetaProperties;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/**
 * A node of a {@link LocalCluster}, in a process of its own. Its folder has the settings, the log and the data:
 *
 * <pre>
 *   cluster/node-1/server.properties
 *                  ottla.log
 *                  ottla.previous.log   the log of the previous start
 *                  pid                  the id of the process, while it runs
 *                  data/
 * </pre>
 *
 * <p>For use by one thread. Any thread may call {@link #isAlive}, {@link #process} and {@link #awaitEnd}.
 */
final class LocalNode {
    static final String DATA = "data";

    /** Removed from the node's messages, which become part of a message of {@code ottla cluster}. */
    private static final Pattern MESSAGE_PREFIX =
            Pattern.compile("^(ottla:|Caused by:|Exception in thread \"[^\"]*\") ");

    /** The locale's character set, in which the node writes. */
    private static final Charset OUTPUT =
            Charset.forName(System.getProperty("native.encoding"), StandardCharsets.UTF_8);

    private final int id;
    private final int port;
    private final Path folder;
    private final Path launcher;
    private volatile Process process;
    private volatile CompletableFuture<?> ended = CompletableFuture.completedFuture(null);

    /** @param launcher the script {@code bin/ottla} */
    LocalNode(int id, int port, Path folder, Path launcher) {
        this.id = id;
        this.port = port;
        this.folder = folder;
        this.launcher = launcher;
    }

    int id() {
        return id;
    }

    int port() {
        return port;
    }

    String address() {
        return "localhost:" + port;
    }

    Path settings() {
        return folder.resolve("server.properties");
    }

    Path data() {
        return folder.resolve(DATA);
    }

    boolean isFormatted() {
        return Files.exists(metaProperties());
    }

    /** The cluster for which the data folder is formatted. */
    String clusterId() {
        return PropertiesFile.read(metaProperties()).values().get("cluster.id");
    }

    /** The number of nodes in the settings of the last start; 0 if these are gone. */
    int formerClusterSize() {
        String voters = Files.exists(settings())
                ? PropertiesFile.read(settings()).values().get("controller.quorum.voters")
                : null;
        return voters == null ? 0 : voters.split(",", -1).length;
    }

    private Path metaProperties() {
        return data().resolve(MetaProperties.FILE_NAME);
    }

    Path log() {
        return folder.resolve("ottla.log");
    }

    /** Starts the process, without waiting for it. */
    void start() throws IOException {
        awaitEnd();
        if (Files.exists(log())) {
            // The old log may tell why the node has ended.
            Files.move(log(), folder.resolve("ottla.previous.log"), StandardCopyOption.REPLACE_EXISTING);
        }
        process = new ProcessBuilder(
                        "sh",
                        launcher.toString(),
                        "start",
                        "--config",
                        settings().toString())
                .redirectErrorStream(true)
                .redirectOutput(log().toFile())
                .start();
        Path pid = folder.resolve("pid");
        try {
            Files.writeString(pid, process.pid() + "\n");
        } finally {
            // Another program may get this id later, and must not be killed in the node's place.
            ended = process.onExit().thenApply(gone -> pid.toFile().delete());
        }
    }

    /** Waits until the last process has ended, and the file with its id is removed. */
    void awaitEnd() {
        ended.join();
    }

    /** True once the node serves clients. Stays true after its end, until the next start. */
    boolean isReady() throws IOException {
        return lines().stream().anyMatch(line -> line.startsWith("Ottla ") && line.contains(" ready "));
    }

    /** Returns the last message of a node that has ended before it was ready; empty for any other node. */
    Optional<String> failure() throws IOException {
        // A process may write that it is ready just before it ends. So isAlive comes first.
        if (process.isAlive() || isReady()) {
            return Optional.empty();
        }
        // Without its indented frames, a stack trace ends with its root cause.
        List<String> lines = lines().stream()
                .filter(line -> !line.isBlank() && !line.startsWith("\t"))
                .toList();
        return Optional.of(lines.isEmpty() ? "it ended without a message" : withoutPrefix(lines.getLast()));
    }

    private List<String> lines() throws IOException {
        return new String(Files.readAllBytes(log()), OUTPUT).lines().toList();
    }

    /** True if a broker uses the data folder, for example one that outlived its {@code ottla cluster}. */
    boolean hasDataInUse() throws IOException {
        Path file = data().resolve(".lock");
        if (!Files.exists(file)) {
            return false;
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
                FileLock lock = channel.tryLock()) {
            return lock == null;
        } catch (OverlappingFileLockException heldInThisProcess) {
            return true;
        }
    }

    private static String withoutPrefix(String line) {
        return MESSAGE_PREFIX.matcher(line).replaceFirst("");
    }

    boolean isAlive() {
        return process != null && process.isAlive();
    }

    /** The process that was started last. */
    Process process() {
        return process;
    }
}

package io.ottla.compat.accidents;

import io.ottla.compat.process.TargetSettings;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Slows down the writes of a broker's process to one folder, by a library that the process loads. Needs {@code cc}. */
public final class SlowWrites implements AutoCloseable {
    private final Path order;

    private SlowWrites(Path order) {
        this.order = order;
    }

    /** Compiles the library, and returns the settings of a node that loads it. */
    public static TargetSettings prepare(TargetSettings node) throws IOException, InterruptedException {
        return loading(node, "slow-writes");
    }

    /** Like {@link #prepare(TargetSettings)}, but only syncs are delayed: in all folders, and one after the other. */
    public static TargetSettings prepareSyncs(TargetSettings node) throws IOException, InterruptedException {
        return loading(node, "slow-syncs");
    }

    private static TargetSettings loading(TargetSettings node, String name) throws IOException, InterruptedException {
        Path library = Files.createDirectories(node.workFolder()).resolve(name + ".so");
        Process compiler = new ProcessBuilder("cc", "-shared", "-fPIC", "-o", library.toString(), "-xc", "-", "-ldl")
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (InputStream source = SlowWrites.class.getResourceAsStream(name + ".c");
                OutputStream input = compiler.getOutputStream()) {
            source.transferTo(input);
        }
        if (compiler.waitFor() != 0) {
            throw new IOException("could not compile " + library);
        }
        return node.at(node.network().preloading(library).withVariables("SLOW_WRITES=" + orderOf(node)));
    }

    /** Delays each write of a prepared node to {@code folder}, until the result is closed. */
    public static SlowWrites begin(TargetSettings node, Path folder, Duration delay) throws IOException {
        return begin(node, "ws", folder, delay);
    }

    /** Like {@link #begin(TargetSettings, Path, Duration)}, but writes to the page cache stay quick. */
    static SlowWrites beginForSyncs(TargetSettings node, Path folder, Duration delay) throws IOException {
        return begin(node, "s", folder, delay);
    }

    static SlowWrites beginForReads(TargetSettings node, Path folder, Duration delay) throws IOException {
        return begin(node, "r", folder, delay);
    }

    private static SlowWrites begin(TargetSettings node, String calls, Path folder, Duration delay) throws IOException {
        return new SlowWrites(Files.createSymbolicLink(
                orderOf(node), Path.of(delay.toMillis() + " " + calls + " " + folder.toRealPath())));
    }

    private static Path orderOf(TargetSettings node) {
        return node.workFolder().resolve("slow-writes");
    }

    @Override
    public void close() throws IOException {
        Files.delete(order);
    }
}

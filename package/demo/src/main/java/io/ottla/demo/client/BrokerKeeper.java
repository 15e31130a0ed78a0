package io.ottla.demo.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The child of the demo that owns the demo's broker and its temporary folder. It removes both when its JVM shuts down,
 * which a killed demo could not do. Its output is that of the broker, with the errors.
 */
final class BrokerKeeper {
    private static final Duration GONE_WITHIN = Duration.ofSeconds(20);

    private BrokerKeeper() {}

    /** The argument is the path of the launcher. */
    public static void main(String[] args) throws InterruptedException {
        CompletableFuture<Void> shutdown = new CompletableFuture<>();
        CompletableFuture<Void> removal = new CompletableFuture<>();
        // The hook comes first: if the shutdown has begun, this call throws, and there is nothing to remove.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            shutdown.complete(null);
            removal.join();
        }));
        try {
            keep(args[0], shutdown);
        } catch (IOException e) {
            System.out.println(e);
        } finally {
            removal.complete(null);
        }
    }

    private static void keep(String launcher, CompletableFuture<Void> shutdown)
            throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("ottla-demo");
        try {
            Process broker = start(launcher, folder);
            CompletableFuture.anyOf(shutdown, broker.onExit()).join();
            stop(broker);
        } finally {
            delete(folder);
        }
    }

    private static Process start(String launcher, Path folder) throws IOException {
        // Run by sh, because a copied script may have lost its executable bit.
        List<String> command = new ArrayList<>(List.of("sh", launcher, "start", "--listen", "127.0.0.1:0"));
        command.addAll(List.of("--data", folder.resolve("data").toString()));
        // Allows short sessions, so that the group notices a killed member during the demo.
        command.addAll(List.of("--set", "group.min.session.timeout.ms=1000"));
        command.addAll(List.of("--set", "group.initial.rebalance.delay.ms=0"));
        return new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                .redirectErrorStream(true)
                .start();
    }

    /** Ends the broker. During its start, the launcher may have children, such as a JVM that makes a class archive. */
    private static void stop(Process broker) throws InterruptedException {
        List<ProcessHandle> children = broker.descendants().toList();
        broker.destroy();
        if (!broker.waitFor(GONE_WITHIN.toSeconds(), TimeUnit.SECONDS)) {
            broker.destroyForcibly().waitFor();
        }
        children.forEach(ProcessHandle::destroyForcibly);
    }

    private static void delete(Path folder) throws IOException {
        List<Path> deepestFirst;
        try (Stream<Path> paths = Files.walk(folder)) {
            deepestFirst = paths.sorted(Comparator.reverseOrder()).toList();
        }
        for (Path path : deepestFirst) {
            Files.deleteIfExists(path);
        }
    }
}

package io.ottla.demo.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The child of the demo that owns the demo's broker and its temporary folder. It removes both when its JVM shuts down,
 * which a killed demo could not do. Its output is a line with the folder, and then the output of the broker, with the
 * errors. In place of a broker, it can own a cluster of three nodes.
 */
final class BrokerKeeper {
    static final String BROKER = "broker";
    static final String CLUSTER = "cluster";
    static final String FOLDER_LINE = "folder: ";

    private static final Duration GONE_WITHIN = Duration.ofSeconds(20);

    /** Each of the three nodes has a port for clients, and a port for the controllers. */
    private static final int CLUSTER_PORTS = 6;

    // These ports lie below those that the kernel gives to outgoing connections.
    private static final int PORT_MIN = 20_000;
    private static final int PORT_MAX = 30_000;
    private static final int PORT_ATTEMPTS = 100;

    private BrokerKeeper() {}

    /** The arguments are the path of the launcher, and {@link #BROKER} or {@link #CLUSTER}. */
    public static void main(String[] args) throws InterruptedException {
        CompletableFuture<Void> shutdown = new CompletableFuture<>();
        CompletableFuture<Void> removal = new CompletableFuture<>();
        // The hook comes first: if the shutdown has begun, this call throws, and there is nothing to remove.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            shutdown.complete(null);
            removal.join();
        }));
        try {
            keep(args[0], args[1].equals(CLUSTER), shutdown);
        } catch (IOException e) {
            System.out.println(e);
        } finally {
            removal.complete(null);
        }
    }

    private static void keep(String launcher, boolean isCluster, CompletableFuture<Void> shutdown)
            throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("ottla-demo");
        try {
            System.out.println(FOLDER_LINE + folder);
            Process broker = start(launcher, isCluster ? clusterArguments() : brokerArguments(), folder);
            CompletableFuture.anyOf(shutdown, broker.onExit()).join();
            stop(broker);
        } finally {
            delete(folder);
        }
    }

    private static List<String> brokerArguments() {
        List<String> arguments = new ArrayList<>(List.of("start", "--listen", "127.0.0.1:0"));
        // Allows short sessions, so that the group notices a killed member during the demo.
        arguments.addAll(List.of("--set", "group.min.session.timeout.ms=1000"));
        arguments.addAll(List.of("--set", "group.initial.rebalance.delay.ms=0"));
        return arguments;
    }

    /** Avoids port 9092, where the user's own clients might reach the cluster. */
    private static List<String> clusterArguments() throws IOException {
        int firstPort = new Random()
                .ints(PORT_ATTEMPTS, PORT_MIN, PORT_MAX)
                .filter(first -> IntStream.range(first, first + CLUSTER_PORTS).allMatch(BrokerKeeper::isFree))
                .findFirst()
                .orElseThrow(() -> new IOException("found no free ports from " + PORT_MIN + " to " + PORT_MAX));
        return List.of("cluster", "--json", "--port", Integer.toString(firstPort));
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException taken) {
            return false;
        }
    }

    private static Process start(String launcher, List<String> arguments, Path folder) throws IOException {
        // Run by sh, because a copied script may have lost its executable bit.
        List<String> command = new ArrayList<>(List.of("sh", launcher));
        command.addAll(arguments);
        command.addAll(List.of("--data", folder.resolve("data").toString()));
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

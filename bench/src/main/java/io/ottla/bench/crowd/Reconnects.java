package io.ottla.bench.crowd;

import io.netty.channel.Channel;
import io.ottla.bench.proc.ProcessUsage;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TlsSockets;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;

/**
 * All clients connect at once by TLS, to nodes that have just started. Later, all close their connections and connect
 * again. A client repeats a failed attempt as Kafka's Java client does.
 */
final class Reconnects {
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final double KIB_PER_MIB = 1024;

    private final Duration pause;
    private final Report report;
    private final AtomicInteger failedAttempts = new AtomicInteger();

    /** The connection of each client; null while it has none. */
    private final Channel[] lines;

    Reconnects(int connections, Duration pause, Report report) {
        this.lines = new Channel[connections];
        this.pause = pause;
        this.report = report;
    }

    /** Returns true if all clients got in, and the {@link Bystanders} were unharmed. */
    boolean run(TargetKind kind, Path folder) throws IOException, ExecutionException, InterruptedException {
        Path certificates = folder.resolve("certificates");
        Path authority = certificates.resolve("ca.pem");
        try (ProcessCluster cluster =
                        Nodes.of(kind, folder).security(Nodes.tls(certificates)).start();
                TlsClients clients = new TlsClients();
                Bystanders bystanders = new Bystanders(cluster)) {
            bystanders.start(
                    cluster.activeController(),
                    TlsSockets.contextTrusting(authority).getSocketFactory());
            Thread.sleep(pause);
            report.add("resident memory before, MiB", Nodes.usageOf(cluster).residentKib() / KIB_PER_MIB);
            boolean isHarmless = true;
            for (String round : List.of("connect", "reconnect")) {
                Report ofRound = (name, value) -> report.add(round + ": " + name, value);
                bystanders.begin();
                isHarmless &= connectAll(cluster, clients, ofRound);
                isHarmless &= bystanders.report(ofRound);
                Thread.sleep(pause.dividedBy(3));
            }
            report.add(
                    "resident memory at the peak, MiB", Nodes.usageOf(cluster).residentPeakKib() / KIB_PER_MIB);
            return isHarmless;
        }
    }

    private boolean connectAll(ProcessCluster cluster, TlsClients clients, Report ofRound) {
        List<InetSocketAddress> nodes =
                cluster.nodes().stream().map(Nodes::addressOf).toList();
        failedAttempts.set(0);
        ProcessUsage before = Nodes.usageOf(cluster);
        long startNs = System.nanoTime();
        forAllAtOnce(this::disconnect);
        forAllAtOnce(client -> connect(client, clients, nodes.get(client % nodes.size()), startNs));
        long leftOut = Arrays.stream(lines)
                .filter(line -> line == null || !line.isActive())
                .count();
        ofRound.add(
                "time until the last client is in, s",
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs) / 1e3);
        ofRound.add("clients left out", (double) leftOut);
        ofRound.add("failed attempts", failedAttempts.get());
        ofRound.add("CPU time of the nodes, s", (Nodes.usageOf(cluster).cpuMs() - before.cpuMs()) / 1e3);
        return leftOut == 0;
    }

    private void forAllAtOnce(IntConsumer step) {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int index = 0; index < lines.length; index++) {
                int client = index;
                threads.execute(() -> step.accept(client));
            }
        }
    }

    private void disconnect(int client) {
        if (lines[client] != null) {
            lines[client].close().awaitUninterruptibly();
            lines[client] = null;
        }
    }

    private void connect(int client, TlsClients clients, InetSocketAddress node, long startNs) {
        try {
            for (int failures = 0; System.nanoTime() - startNs < PATIENCE.toNanos(); failures++) {
                lines[client] = clients.open(node).orElse(null);
                if (lines[client] != null) {
                    return;
                }
                failedAttempts.incrementAndGet();
                Line.backOff(failures);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

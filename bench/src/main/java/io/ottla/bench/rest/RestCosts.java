package io.ottla.bench.rest;

import io.ottla.bench.proc.CompilerUsage;
import io.ottla.bench.proc.ProcessUsage;
import io.ottla.broker.node.TemporaryFolders;
import io.ottla.compat.process.ClusterBuilder;
import io.ottla.compat.process.NodeSecurity;
import io.ottla.compat.process.OttlaProcess;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TlsSockets;
import io.ottla.testkit.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.SSLSocketFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs each kind of request against one node, and prints a table. */
@Command(
        name = "bench/rest",
        mixinStandardHelpOptions = true,
        showDefaultValues = true,
        description = "Measures produce over HTTPS with a login.")
public final class RestCosts implements Callable<Integer> {
    private static final int BATCH = 100;
    private static final int BATCH_GOAL_PER_S = 20_000;
    private static final int SINGLE_GOAL_MICROS = 1_000;
    private static final String VALUE = "{\"order\":4711,\"note\":\"" + "x".repeat(76) + "\"}";
    private static final String V2_TYPE = "application/vnd.kafka.json.v2+json";
    private static final String V3_PATH = "/v3/clusters/any/topics/orders/records";

    @Option(names = "--seconds", description = "of each load", defaultValue = "5")
    int seconds;

    @Option(
            names = "--warm-up",
            description = "the seconds before each load, for the JIT compilers",
            defaultValue = "20")
    int warmUpSeconds;

    @Option(names = "--connections", description = "each has one request under way", defaultValue = "4")
    int connections;

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new RestCosts()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException {
        Path folder = Files.createTempDirectory("ottla-bench");
        Path certificates = folder.resolve("certificates");
        NodeSecurity security =
                NodeSecurity.strictest(certificates, List.of(TargetKind.OTTLA)).withAcls();
        String proxy = "127.0.0.1:" + FreePorts.pick();
        String console = "127.0.0.1:" + FreePorts.pick();
        ClusterBuilder oneNode = ProcessCluster.in(folder)
                .size(1)
                .security(security)
                .set(OttlaProcess.DEFAULTS_KEY, "ottla")
                .set("auto.create.topics.enable", "true")
                .set("num.partitions", "6")
                .set("ottla.rest.listener", proxy)
                .set("ottla.console.listener", console);
        boolean areGoalsMet = true;
        try (ProcessCluster cluster = oneNode.start()) {
            SSLSocketFactory tls =
                    TlsSockets.contextTrusting(certificates.resolve("ca.pem")).getSocketFactory();
            System.out.println("| request | records a second | CPU time for a record, µs | of that, JIT compilers |");
            System.out.println("|---|---:|---:|---:|");
            for (Post post : posts("https://" + proxy, "https://" + console)) {
                areGoalsMet &= measure(post, tls, cluster.node(1).pid());
            }
        }
        TemporaryFolders.delete(List.of(folder));
        return areGoalsMet ? 0 : 1;
    }

    private static List<Post> posts(String proxy, String console) {
        URI v2 = URI.create(proxy + "/topics/orders");
        URI v3 = URI.create(proxy + V3_PATH);
        return List.of(
                new Post("v2, one record", v2, V2_TYPE, v2Body(1), 1),
                new Post("v3, one record", v3, "application/json", v3Body(1), 1),
                new Post("v2, 100 records", v2, V2_TYPE, v2Body(BATCH), BATCH),
                new Post("v3, 100 records", v3, "application/json", v3Body(BATCH), BATCH),
                new Post(
                        "the console, one record without a key",
                        URI.create(console + "/api/topics/orders/messages"),
                        "text/plain",
                        VALUE,
                        1));
    }

    private static String v2Body(int records) {
        return IntStream.range(0, records)
                .mapToObj(key -> "{\"key\":" + key + ",\"value\":" + VALUE + "}")
                .collect(Collectors.joining(",", "{\"records\":[", "]}"));
    }

    private static String v3Body(int records) {
        return IntStream.range(0, records)
                .mapToObj(key -> "{\"key\":{\"type\":\"JSON\",\"data\":" + key
                        + "},\"value\":{\"type\":\"JSON\",\"data\":" + VALUE + "}}")
                .collect(Collectors.joining());
    }

    /** Returns true if the goal is met. */
    private boolean measure(Post post, SSLSocketFactory tls, long pid) throws InterruptedException, ExecutionException {
        var _ = post.repeat(tls, connections, Duration.ofSeconds(warmUpSeconds));
        long compilersMsBefore = CompilerUsage.cpuMs(pid);
        long cpuMsBefore = ProcessUsage.of(pid).cpuMs();
        long beganNs = System.nanoTime();
        long records = post.repeat(tls, connections, Duration.ofSeconds(seconds));
        double perSecond = records * 1e9 / (System.nanoTime() - beganNs);
        double cpuMicros = (ProcessUsage.of(pid).cpuMs() - cpuMsBefore) * 1e3 / records;
        double compilersMicros = (CompilerUsage.cpuMs(pid) - compilersMsBefore) * 1e3 / records;
        System.out.printf(
                Locale.ROOT, "| %s | %,.0f | %,.1f | %,.1f |%n", post.title(), perSecond, cpuMicros, compilersMicros);
        return post.records() == 1 ? cpuMicros < SINGLE_GOAL_MICROS : perSecond >= BATCH_GOAL_PER_S;
    }
}

package io.ottla.bench.compare;

import io.ottla.bench.proc.CompilerUsage;
import io.ottla.bench.stock.Applications;
import io.ottla.broker.node.TemporaryFolders;
import io.ottla.compat.process.NodeSecurity;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A cluster as people run it: three nodes with TLS, logins and ACLs, and its {@link Applications}. For use by one thread. */
final class ProductionCluster implements AutoCloseable {
    private static final int WARM_UP_RECORDS_PER_S = 1_000;
    private static final Duration WARM_UP_STEP = Duration.ofSeconds(10);
    private static final int WARM_UP_STEPS_MAX = 30;

    /** The JIT compilers of all nodes count as quiet below this share of one core. */
    private static final double QUIET_CORES = 0.15;

    private final Path folder;
    private final Cluster cluster;
    private final Applications applications;

    ProductionCluster(TargetKind kind, Path parent) throws IOException {
        folder = Files.createTempDirectory(parent, "ottla-bench");
        NodeSecurity security = NodeSecurity.strictest(folder.resolve("certificates"), List.of(kind))
                .withoutClientCertificates()
                .withAcls();
        cluster = Cluster.create(kind, folder, Cluster.SIZE, Map.of("offsets.topic.replication.factor", "3"), security);
        applications =
                new Applications(security.client(cluster.nodes().getFirst().bootstrap()));
    }

    /** Starts the nodes and the consumers, and warms the nodes up. */
    void start() throws IOException, InterruptedException {
        cluster.nodes().forEach(Target::launch);
        cluster.nodes().forEach(Target::awaitReady);
        applications.start();
        applications.send(WARM_UP_RECORDS_PER_S);
        CompilerUsage.prefer(pids(), true);
        boolean isQuiet = false;
        for (int step = 0; step < WARM_UP_STEPS_MAX && !isQuiet; step++) {
            long beforeMs = CompilerUsage.cpuMs(pids());
            Thread.sleep(WARM_UP_STEP);
            isQuiet = CompilerUsage.cpuMs(pids()) - beforeMs < QUIET_CORES * WARM_UP_STEP.toMillis();
        }
        CompilerUsage.prefer(pids(), false);
        applications.finish();
    }

    List<Long> pids() {
        return cluster.pids();
    }

    Applications applications() {
        return applications;
    }

    @Override
    public void close() throws IOException {
        try (cluster) {
            applications.close();
        } finally {
            TemporaryFolders.delete(List.of(folder));
        }
    }
}

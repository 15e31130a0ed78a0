package io.ottla.bench.compare;

import io.ottla.bench.proc.CompilerUsage;
import io.ottla.bench.stock.Applications;
import io.ottla.broker.node.TemporaryFolders;
import io.ottla.compat.process.NodeSecurity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * A cluster as people run it: three nodes with TLS, logins and ACLs, and its {@link Applications}. For use by one thread.
 *
 * <p>Each cluster is warm after the same load. Quiet JIT compilers would be no fair sign: a broker whose compilers begin
 * later would be measured sooner, with slower code.
 */
final class ProductionCluster implements AutoCloseable {
    static final int WARM_UP_RECORDS_PER_S = 1_000;

    private static final Duration WARM_AFTER = Duration.ofMinutes(4);

    /** The load after a growth of the topic. It reaches each new partition, and warms up the new clients. */
    private static final Duration AFTER_GROWTH = Duration.ofSeconds(40);

    private final Scale scale;
    private final Path folder;
    private final Cluster cluster;
    private Applications applications;
    private Duration loadUntilWarm;

    ProductionCluster(Contestant contestant, Scale scale, Path parent) throws IOException {
        this.scale = scale;
        loadUntilWarm = scale.warmUpOr(WARM_AFTER);
        folder = Files.createTempDirectory(parent, "ottla-bench");
        NodeSecurity security = NodeSecurity.strictest(folder.resolve("certificates"), List.of(contestant.kind()))
                .withoutClientCertificates()
                .withAcls();
        cluster = Cluster.create(
                contestant, folder, Cluster.SIZE, Map.of("offsets.topic.replication.factor", "3"), security);
        applications =
                new Applications(security.client(cluster.nodes().getFirst().bootstrap()));
    }

    /** Starts the nodes and the consumers. */
    void start() throws InterruptedException {
        cluster.processes().start();
        applications.start();
    }

    /** Sends records at the rate of the warm-up, of which this time is a part. Returns when all are read. */
    void load(Duration duration) throws InterruptedException {
        applications.send(WARM_UP_RECORDS_PER_S);
        try {
            Thread.sleep(duration);
        } finally {
            applications.finish();
        }
        loadUntilWarm = loadUntilWarm.minus(duration);
    }

    boolean isWarm() {
        return !loadUntilWarm.isPositive();
    }

    /** Sends what is left of the warm-up. */
    void warmUp() throws IOException, InterruptedException {
        if (isWarm()) {
            return;
        }
        CompilerUsage.prefer(pids(), true);
        try {
            load(loadUntilWarm);
        } finally {
            CompilerUsage.prefer(pids(), false);
        }
    }

    /** Gives the topic this number of partitions, unless it has them. */
    void grow(int partitions) throws IOException, InterruptedException {
        if (applications.partitions() < partitions) {
            applications.close();
            applications = applications.withPartitions(partitions);
            applications.startOnGrownTopic();
            loadUntilWarm = scale.of(AFTER_GROWTH);
            warmUp();
        }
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

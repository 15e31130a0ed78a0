package io.ottla.bench.compare;

import io.ottla.bench.proc.OpenSockets;
import io.ottla.bench.proc.ProcessUsage;
import io.ottla.bench.proc.ThreadTimes;
import io.ottla.bench.stock.SpreadTopics;
import io.ottla.compat.process.NodeSecurity;
import java.io.IOException;
import java.time.Duration;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;

/** Measures the mean node of a cluster without clients. Each node has the same number of replicas, whatever the size. */
record IdleNodeStep(int nodes) implements Step {
    private static final int REPLICAS_OF_A_NODE = 200;
    private static final int REPLICATION_FACTOR = 3;
    private static final Duration CALM_AFTER = Duration.ofSeconds(60);
    private static final Duration MEASURED = Duration.ofSeconds(15);

    @Override
    public Map<Measure, Double> measure(Turn turn) throws IOException, InterruptedException {
        List<Long> pids = turn.kept(
                        Cluster.class,
                        parent -> Cluster.create(turn.contestant(), parent, nodes),
                        cluster -> start(cluster, turn.scale()))
                .pids();
        Duration measured = turn.scale().measuredOr(MEASURED);
        List<ThreadTimes> before = pids.stream().map(ThreadTimes::of).toList();
        Thread.sleep(measured);
        DoubleSummaryStatistics cores = new DoubleSummaryStatistics();
        long sockets = 0;
        long threads = 0;
        for (int node = 0; node < nodes; node++) {
            ThreadTimes after = ThreadTimes.of(pids.get(node));
            cores.accept(after.coresSince(before.get(node)));
            threads += after.nanosByThread().size();
            sockets += OpenSockets.of(pids.get(node));
        }
        Map<Measure, Double> values = Map.of(
                Measure.CPU_CORES, cores.getAverage(),
                Measure.BUSIEST_CORES, cores.getMax(),
                Measure.RESIDENT_MIB, ProcessUsage.of(pids).residentKib() / 1024.0 / nodes,
                Measure.SOCKETS, (double) sockets / nodes,
                Measure.THREADS, (double) threads / nodes);
        Profile.take(turn, "idle-" + nodes, pids, measured, Thread::sleep);
        return values;
    }

    private void start(Cluster cluster, Scale scale) throws InterruptedException {
        cluster.start();
        try (SpreadTopics topics = new SpreadTopics(
                NodeSecurity.NONE.client(cluster.nodes().getFirst().bootstrap()), nodes)) {
            topics.create("idle", nodes * REPLICAS_OF_A_NODE / REPLICATION_FACTOR);
        }
        Thread.sleep(scale.warmUpOr(CALM_AFTER));
    }
}

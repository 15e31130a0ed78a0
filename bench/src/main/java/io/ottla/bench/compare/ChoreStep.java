package io.ottla.bench.compare;

import io.ottla.bench.history.Chore;
import io.ottla.bench.history.Compaction;
import io.ottla.bench.history.Deletion;
import io.ottla.bench.history.Move;
import io.ottla.bench.history.OldTopic;
import io.ottla.bench.history.OldTopics;
import io.ottla.bench.history.Rebuild;
import io.ottla.bench.history.Replay;
import io.ottla.bench.history.ThreeNodes;
import io.ottla.bench.proc.ProcessUsage;
import io.ottla.bench.stock.Applications;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;

/** Measures the time of a {@link Chore}, and the latency of fresh records beside it if there are any. */
record ChoreStep(HistoryCases cases, Job job, boolean hasFreshRecords) implements HistoryCluster.TopicStep {
    private static final int RECORDS_PER_S = 200;
    private static final Duration ALONE = Duration.ofSeconds(10);

    /** The clients find the present leaders in this time. */
    private static final Duration LEAD_IN = Duration.ofSeconds(1);

    /** A shorter time has too few records for a 99th percentile. */
    private static final Duration SHORTEST = Duration.ofSeconds(3);

    private static final double COLD_SHARE_MIN = 0.8;

    enum Job {
        REPLAY,
        MOVE,
        COMPACTION,
        DELETION,
        REBUILD
    }

    /** Measures the fresh records without a chore. */
    static Step alone(HistoryCases cases) {
        return turn -> {
            HistoryCluster cluster = cases.cluster(turn);
            cluster.settle();
            return beside(cluster, turn, same -> {
                Usage from = Usage.of(cluster.runningPids());
                Thread.sleep(turn.scale().measuredOr(ALONE));
                return Usage.of(cluster.runningPids()).since(from);
            });
        };
    }

    @Override
    public OldTopics.Kind kind() {
        return switch (job) {
            case REPLAY, REBUILD -> OldTopics.Kind.REPLICATED;
            case MOVE -> OldTopics.Kind.MOVED;
            case COMPACTION, DELETION -> OldTopics.Kind.KEYED;
        };
    }

    @Override
    public Map<Measure, Double> measure(Turn turn) throws IOException, InterruptedException {
        HistoryCluster cluster = cases.cluster(turn);
        int round = cluster.nextRound(this);
        cluster.settle();
        // The clients bring the warm-up, and need all nodes for their start.
        cluster.applications();
        try (Chore chore = prepare(cluster, round)) {
            turn.fillMemory();
            List<Long> pids = cluster.runningPids();
            return hasFreshRecords ? beside(cluster, turn, same -> run(chore, pids)) : run(chore, pids);
        }
    }

    private Chore prepare(HistoryCluster cluster, int round) throws IOException, InterruptedException {
        ThreeNodes nodes = cluster.nodes();
        OldTopic topic = cluster.topics().get(kind(), round);
        return switch (job) {
            case REPLAY -> new Replay(nodes, topic, cluster.rates().endpoints());
            case MOVE -> new Move(nodes, topic, round);
            case COMPACTION -> new Compaction(nodes, topic);
            case DELETION -> new Deletion(nodes, topic);
            case REBUILD -> new Rebuild(nodes, topic);
        };
    }

    /** Fails unless these processes have read the chore's records from their disks. */
    static Map<Measure, Double> run(Chore chore, List<Long> pids) throws IOException, InterruptedException {
        long bytesBefore = ProcessUsage.diskReadBytes(pids);
        Usage from = Usage.of(pids);
        Duration time = chore.run();
        Usage to = Usage.of(pids);
        long readBytes = ProcessUsage.diskReadBytes(pids) - bytesBefore;
        if (readBytes < chore.coldBytes() * COLD_SHARE_MIN) {
            throw new IllegalStateException(
                    "only %d of %d bytes came from the disks".formatted(readBytes, chore.coldBytes()));
        }
        Map<Measure, Double> values = to.since(from);
        values.put(Measure.WORK_S, time.toMillis() / 1e3);
        values.put(Measure.WITH_START_S, (to.nanos() - from.nanos()) / 1e9);
        values.put(Measure.DISK_READ_MB, readBytes / 1e6);
        return values;
    }

    /** Adds the latency of all records that are due during the work, however late they arrive. */
    private static Map<Measure, Double> beside(HistoryCluster cluster, Turn turn, Step work)
            throws IOException, InterruptedException {
        Applications applications = cluster.applications();
        // A collection that copies a reader's buffers would count as the latency of the brokers.
        System.gc();
        cluster.send(RECORDS_PER_S, turn.scale().of(LEAD_IN));
        applications.takeLatencyNanos();
        long startNanos = System.nanoTime();
        applications.send(RECORDS_PER_S);
        Map<Measure, Double> values;
        try {
            values = work.measure(turn);
            Thread.sleep(turn.scale().of(SHORTEST).minusNanos(System.nanoTime() - startNanos));
        } finally {
            applications.finish();
        }
        Histogram latencyNanos = applications.takeLatencyNanos();
        values.put(Measure.P50_MS, latencyNanos.getValueAtPercentile(50) / 1e6);
        values.put(Measure.P99_MS, latencyNanos.getValueAtPercentile(99) / 1e6);
        values.put(Measure.P999_MS, latencyNanos.getValueAtPercentile(99.9) / 1e6);
        return values;
    }
}

package io.ottla.bench.compare;

import io.ottla.bench.history.OldTopics;
import io.ottla.bench.history.Replay;
import io.ottla.bench.history.ThreeNodes;
import io.ottla.bench.load.ClusterLoad;
import io.ottla.bench.load.Producers;
import io.ottla.bench.load.TopicReader;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Producers write at half of the broker's highest rate. A consumer reads an old topic, and then theirs until it has caught up.
 *
 * @param highest the case that finds the highest rate. In a run without it, the rate of the {@link Choices} counts
 */
record BacklogStep(HistoryCases cases, String highest) implements HistoryCluster.TopicStep {
    @Override
    public OldTopics.Kind kind() {
        return OldTopics.Kind.REPLICATED;
    }

    @Override
    public Map<Measure, Double> measure(Turn turn) throws IOException, InterruptedException {
        HistoryCluster cluster = cases.cluster(turn);
        RateCluster rates = RateSteps.warm(cluster.rates(), Producers.FULL_BATCHES);
        cluster.settle();
        double rate = highestRate(turn) / 2;
        ClusterLoad load = rates.load(Producers.FULL_BATCHES);
        ThreeNodes nodes = cluster.nodes();
        List<Long> pids = rates.pids();
        try (Replay replay = new Replay(nodes, cluster.topics().get(kind(), 0), rates.endpoints());
                TopicReader reader = new TopicReader(rates.endpoints(), load.topic());
                ExecutorService thread = Executors.newSingleThreadExecutor()) {
            turn.fillMemory();
            System.gc();
            Future<Map<Measure, Double>> drained = thread.submit(() -> {
                long startNanos = System.nanoTime();
                Map<Measure, Double> values = ChoreStep.run(replay, pids);
                reader.catchUp(nodes.patience().limit());
                values.put(Measure.WORK_S, (System.nanoTime() - startNanos) / 1e9);
                return values;
            });
            ClusterLoad.Carried carried = load.offerUntil(rate, drained::isDone);
            Map<Measure, Double> values = drained.get();
            values.put(Measure.MB_PER_S, rate * carried.sentShare());
            values.put(Measure.KEPT_PERCENT, 100 * carried.sentShare());
            values.put(Measure.P99_MS, carried.arrivals().latencyMs(99));
            return values;
        } catch (ExecutionException e) {
            throw new IllegalStateException("the backlog's reader failed: " + e.getCause(), e);
        }
    }

    private double highestRate(Turn turn) {
        List<Double> found = turn.results().all(turn.caseName(highest), turn.role(), Measure.MB_PER_S);
        if (found.isEmpty()) {
            turn.results()
                    .note("%s has no figure for \"%s\", so its backlog is beside half of --rate."
                            .formatted(turn.role().title(), highest));
            return turn.scale().choices().megabytesPerSecond();
        }
        return Results.median(found);
    }
}

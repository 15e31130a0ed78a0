package io.ottla.bench.compare;

import io.ottla.bench.groups.CommitLoad;
import io.ottla.bench.groups.SteadyRate;
import io.ottla.bench.queues.Backlog;
import java.util.Map;

/**
 * Benchmark steps with consumer groups and share groups. Their CPU time leaves out the JIT compilers. {@code bench/queues}
 * measures more.
 */
final class GroupSteps {
    private GroupSteps() {}

    static Step commits() {
        return turn -> {
            SteadyRate.Cost cost = CommitLoad.measure(
                    turn.broker(), turn.warmUpOf("commits"), turn.scale().measured());
            return Map.of(
                    Measure.CPU_US_PER_REQUEST, cost.cpuMicros(),
                    Measure.REQUESTS_PER_S, cost.perSecond(),
                    Measure.P50_MS, cost.p50Ms(),
                    Measure.P99_MS, cost.p99Ms());
        };
    }

    static Step queue() {
        return turn -> {
            // Each round needs a new topic and a new group.
            Backlog backlog = Backlog.inBatches("queue-" + System.nanoTime());
            Backlog.Cost cost = backlog.measure(
                    turn.broker(), turn.warmUpOf("queue"), turn.scale().measured());
            return Map.of(Measure.CPU_US_PER_RECORD, cost.cpuMicros(), Measure.RECORDS_PER_S, cost.perSecond());
        };
    }
}

package io.ottla.bench.compare;

import io.ottla.bench.load.BrokerClient;
import io.ottla.bench.proc.CompilerUsage;
import io.ottla.bench.proc.ProcessUsage;
import io.ottla.compat.process.Target;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Measures the CPU time and memory of three nodes with many partitions that no client uses. Each node leads a third of
 * the partitions, and follows the rest. The partitions stay for the later cases of the same {@link Family}.
 */
final class IdlePartitionsStep implements Step {
    private static final double KIB_PER_MIB = 1024;
    private static final long CALM_AFTER_MS = 15_000;
    private static final long MEASURED_MS = 20_000;

    private final int partitions;

    IdlePartitionsStep(int partitions) {
        this.partitions = partitions;
    }

    @Override
    public Map<Measure, Double> measure(Turn turn) throws IOException, InterruptedException {
        List<Target> nodes = turn.cluster().nodes();
        createMissing(nodes);
        Thread.sleep(CALM_AFTER_MS);
        List<Long> pids = nodes.stream().map(Target::pid).toList();
        long startNanos = System.nanoTime();
        double before = cpuMs(pids);
        Thread.sleep(MEASURED_MS);
        double cpuMs = cpuMs(pids) - before;
        Map<Measure, Double> values = new EnumMap<>(Measure.class);
        values.put(Measure.CPU_CORES, cpuMs / ((System.nanoTime() - startNanos) / 1e6));
        values.put(Measure.RESIDENT_MIB, ProcessUsage.of(pids).residentKib() / KIB_PER_MIB);
        return values;
    }

    /** Returns a step that measures {@code load} on a cluster with these idle partitions. */
    Step beside(Step load) {
        return turn -> {
            createMissing(turn.cluster().nodes());
            return load.measure(turn);
        };
    }

    private void createMissing(List<Target> nodes) throws IOException, InterruptedException {
        for (Target node : nodes) {
            try (BrokerClient client = Brokers.client(node)) {
                client.topic("idle-" + node.settings().port(), partitions / nodes.size(), Map.of());
            }
        }
    }

    /** Leaves out the JIT compilers. They still compile the code that created the partitions. */
    private static double cpuMs(List<Long> pids) {
        return ProcessUsage.of(pids).cpuMs() - CompilerUsage.cpuMs(pids);
    }
}

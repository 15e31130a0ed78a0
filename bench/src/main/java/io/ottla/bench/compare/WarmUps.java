package io.ottla.bench.compare;

import io.ottla.bench.proc.CompilerUsage;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;

/** Runs each load of a cluster once before it is measured, until the JIT compilers are quiet or the time is over. */
final class WarmUps {
    /** For the compilers of all nodes together. */
    static final double QUIET_CORES = 0.05;

    private static final Duration LONGEST = Duration.ofMinutes(3);
    private static final Duration PART = Duration.ofSeconds(10);

    /** Later loads share most of their code with the first one. */
    private static final int LATER_DIVISOR = 3;

    private final Turn turn;
    private final Cluster cluster;
    private final Set<Object> warm = new HashSet<>();

    WarmUps(Turn turn, Cluster cluster) {
        this.turn = turn;
        this.cluster = cluster;
    }

    /** Does nothing if a load with an equal key has run. */
    void once(Object key, Profile.Load load) throws IOException, InterruptedException {
        Duration longest = turn.scale().warmUpOr(LONGEST).dividedBy(warm.isEmpty() ? 1 : LATER_DIVISOR);
        if (!warm.add(key)) {
            return;
        }
        long parts = Math.ceilDiv(longest.toMillis(), PART.toMillis());
        CompilerUsage.prefer(cluster.pids(), true);
        try {
            double cores = Double.POSITIVE_INFINITY;
            for (long part = 0; part < parts && cores > QUIET_CORES; part++) {
                Usage from = Usage.of(cluster.pids());
                load.goOn(longest.dividedBy(parts));
                cores = Usage.of(cluster.pids()).since(from).get(Measure.COMPILER_CORES);
                System.out.printf(Locale.ROOT, "    warm-up: cores of compilers %.2f%n", cores);
            }
        } finally {
            CompilerUsage.prefer(cluster.pids(), false);
        }
    }
}

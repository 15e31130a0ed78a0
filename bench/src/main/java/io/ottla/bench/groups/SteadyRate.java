package io.ottla.bench.groups;

import io.ottla.bench.load.Conversation;
import io.ottla.bench.load.Counts;
import io.ottla.bench.load.Lane;
import io.ottla.bench.load.Tally;
import io.ottla.bench.load.Worker;
import io.ottla.bench.proc.CompilerUsage;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.HdrHistogram.Histogram;

/** Sends requests at a fixed rate, first to warm up the broker, then to measure. */
public final class SteadyRate {
    private static final int DEPTH = 256;
    private static final double NANOS_PER_MS = 1e6;

    private final InetSocketAddress address;
    private final long pid;
    private final double rate;
    private final long warmUpMs;
    private final long measuredMs;

    /** @param rate requests per second, over all connections */
    SteadyRate(InetSocketAddress address, long pid, double rate, long warmUpMs, long measuredMs) {
        this.address = address;
        this.pid = pid;
        this.rate = rate;
        this.warmUpMs = warmUpMs;
        this.measuredMs = measuredMs;
    }

    /** The CPU time that the broker needs for a request without its JIT compilers, the latency, and the rate that was reached. */
    public record Cost(double cpuMicros, double p50Ms, double p99Ms, double perSecond) {}

    /** Opens a connection for each conversation, sends its requests, and measures them. */
    Cost measure(List<? extends Conversation> conversations) throws IOException, InterruptedException {
        Tally tally = new Tally();
        List<Lane> lanes = new ArrayList<>();
        for (Conversation conversation : conversations) {
            lanes.add(Lane.open(address, conversation, DEPTH, tally, true));
        }
        try (Worker worker = new Worker(lanes, tally, new Tally(), rate)) {
            worker.start();
            Thread.sleep(warmUpMs);
            Cost cost = sample(tally);
            worker.drain();
            if (tally.firstError() != null) {
                throw new IllegalStateException(
                        tally.counts().errors() + " requests failed, the first with " + tally.firstError());
            }
            return cost;
        }
    }

    private Cost sample(Tally tally) throws InterruptedException {
        tally.takeLatencies();
        Counts countsBefore = tally.counts();
        long beforeMs = CompilerUsage.cpuMsOfOthers(pid);
        long beginNanos = System.nanoTime();
        Thread.sleep(measuredMs);
        double seconds = (System.nanoTime() - beginNanos) / 1e9;
        long cpuMs = CompilerUsage.cpuMsOfOthers(pid) - beforeMs;
        Counts counts = tally.counts().minus(countsBefore);
        Histogram latencies = tally.takeLatencies();
        return new Cost(
                cpuMs * 1e3 / counts.requests(),
                latencies.getValueAtPercentile(50) / NANOS_PER_MS,
                latencies.getValueAtPercentile(99) / NANOS_PER_MS,
                counts.requests() / seconds);
    }
}

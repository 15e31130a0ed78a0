package io.ottla.bench.limit;

import io.ottla.bench.proc.FullMemory;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Path;
import java.util.Locale;
import org.HdrHistogram.Histogram;

/**
 * The lowest costs that any broker could have on this machine.
 *
 * @param appendMsPerMb CPU time to receive a megabyte and append it to a file
 * @param sendMsPerMb CPU time to send a megabyte out of the page cache
 * @param requestUs CPU time to wait for a small request, to read it and to answer it
 * @param roundTripNanos the time of a small request and its answer, without any work between them
 */
public record Limits(double appendMsPerMb, double sendMsPerMb, double requestUs, Histogram roundTripNanos) {
    private static final long BYTES = 2L << 30;
    private static final int ROUND_TRIPS = 50_000;
    private static final double NANOS_PER_MS = 1e6;

    /** Measures and prints the limits: {@code bench/limits [folder]}. The folder is for temporary files. */
    public static void main(String[] arguments) throws IOException {
        Path folder = Path.of(arguments.length > 0 ? arguments[0] : System.getProperty("java.io.tmpdir"));
        try (FullMemory memory = new FullMemory(folder)) {
            System.out.println(measure(folder, memory));
        }
    }

    /**
     * Measures all limits. Each measurement is made twice. The first one only warms up.
     *
     * @param memory fills the free memory before each append, as on a machine where a broker has run for a while
     */
    public static Limits measure(Path folder, FullMemory memory) throws IOException {
        memory.fill();
        Transfers.append(folder, BYTES);
        memory.fill();
        double append = Transfers.append(folder, BYTES);
        Transfers.send(folder, BYTES);
        double send = Transfers.send(folder, BYTES);
        RoundTrips.take(ROUND_TRIPS);
        // Both ends of a round trip make the same system calls.
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long startNanos = threads.getCurrentThreadCpuTime();
        Histogram roundTrips = RoundTrips.take(ROUND_TRIPS);
        return new Limits(
                append, send, (threads.getCurrentThreadCpuTime() - startNanos) / 1e3 / ROUND_TRIPS, roundTrips);
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "The system calls alone take %.2f ms of CPU to receive and append a megabyte, %.2f to send one from"
                        + " the page cache. A small request and its answer take %.3f ms (p50) and %.3f ms (p99), and %.1f µs of CPU.",
                appendMsPerMb,
                sendMsPerMb,
                roundTripNanos.getValueAtPercentile(50) / NANOS_PER_MS,
                roundTripNanos.getValueAtPercentile(99) / NANOS_PER_MS,
                requestUs);
    }
}

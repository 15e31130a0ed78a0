package io.ottla.bench.queues;

import io.ottla.bench.proc.CompilerUsage;
import io.ottla.compat.process.Target;
import io.ottla.testkit.Await;
import java.time.Duration;
import java.util.Map;

/**
 * Measures how ten workers of a share group work off the records of one partition. The producer and the workers take
 * turns, so that only the workers' part counts.
 *
 * @param name of a new topic and a new group
 * @param settings of the workers
 */
public record Backlog(String name, int recordsAtATime, Map<String, String> settings) {
    private static final int WORKERS = 10;
    private static final Duration JOINED_WITHIN = Duration.ofSeconds(90);

    /** The broker's CPU time for a record, without its JIT compilers, and the workers' records a second. */
    public record Cost(double cpuMicros, double perSecond) {}

    /** Workers with the default settings. */
    public static Backlog inBatches(String name) {
        return new Backlog(name, 1_000_000, Map.of());
    }

    /** Workers that take one record at a time. */
    static Backlog singly(String name) {
        return new Backlog(name, 5_000, Map.of("share.acquire.mode", "record_limit", "max.poll.records", "1"));
    }

    public Cost measure(Target target, Duration warmUp, Duration measured) {
        try (WorkQueue queue = new WorkQueue(target.bootstrap(), name, Map.of());
                Workers workers = new Workers(queue, WORKERS, settings)) {
            Await.until(JOINED_WITHIN, () -> "each worker to get a record", () -> {
                workers.workUntil(queue.add(recordsAtATime / 10));
                return workers.haveAllJoined();
            });
            for (long endNanos = System.nanoTime() + warmUp.toNanos(); System.nanoTime() < endNanos; ) {
                workers.workUntil(queue.add(recordsAtATime));
            }
            long records = 0;
            long nanos = 0;
            long cpuMs = 0;
            for (long endNanos = System.nanoTime() + measured.toNanos(); System.nanoTime() < endNanos; ) {
                long total = queue.add(recordsAtATime);
                long beforeMs = CompilerUsage.cpuMsOfOthers(target.pid());
                nanos += workers.workUntil(total);
                cpuMs += CompilerUsage.cpuMsOfOthers(target.pid()) - beforeMs;
                records += recordsAtATime;
            }
            return new Cost(cpuMs * 1e3 / records, records * 1e9 / nanos);
        }
    }
}

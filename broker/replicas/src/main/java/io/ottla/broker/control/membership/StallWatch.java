package io.ottla.broker.control.membership;

import io.ottla.storage.disk.DiskCall;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Finds a disk that hangs. That takes two signs together: one call to the disk does not return, and work that clients
 * depend on stands still for as long. Neither is enough alone. A healthy disk may need a minute to flush a segment, and
 * a shard may only be busy. Owned by a thread that never waits for a disk.
 */
public final class StallWatch {
    private final Supplier<List<DiskCall>> pendingCalls;
    private final List<Probe> probes;

    /** The calls of the last check, with the times at which they were first seen. */
    private Map<DiskCall, Long> seenMs = Map.of();

    /**
     * Work that a disk can hold up.
     *
     * @param name completes "it holds up ..."
     * @param patienceMs how long the work may stand still
     * @param queue runs a task, on any thread, when the present work is done
     */
    public record Work(String name, long patienceMs, Executor queue) {}

    /** A call on {@code path} has held up some work for too long. */
    public record Stall(Path path, Work work) {
        @Override
        public String toString() {
            return "the disk of " + path + " has not answered for over " + work.patienceMs() + " ms, and holds up "
                    + work.name();
        }
    }

    public StallWatch(Supplier<List<DiskCall>> pendingCalls, List<Work> watched) {
        this.pendingCalls = pendingCalls;
        this.probes = watched.stream().map(Probe::new).toList();
    }

    /**
     * Returns the present stall. Called at intervals. The work is probed only while a call outlasts an interval.
     *
     * @param steadyMs the time by a clock that stands still while the whole process does
     */
    Optional<Stall> check(long steadyMs) {
        Map<DiskCall, Long> pending = new LinkedHashMap<>();
        for (DiskCall call : pendingCalls.get()) {
            pending.put(call, seenMs.getOrDefault(call, steadyMs));
        }
        seenMs = pending;
        return pending.entrySet().stream()
                .min(Map.Entry.comparingByValue())
                .filter(oldest -> oldest.getValue() < steadyMs)
                .flatMap(oldest -> heldUp(oldest.getKey(), steadyMs - oldest.getValue(), steadyMs));
    }

    private Optional<Stall> heldUp(DiskCall call, long callMs, long steadyMs) {
        for (Probe probe : probes) {
            probe.sendUnlessWaiting(steadyMs);
            if (Math.min(callMs, steadyMs - probe.sentMs) >= probe.work.patienceMs()) {
                return Optional.of(new Stall(call.path(), probe.work));
            }
        }
        return Optional.empty();
    }

    /** A task that waits behind some work. */
    private static final class Probe {
        private final Work work;
        private long sentMs;
        private volatile boolean isWaiting;

        Probe(Work work) {
            this.work = work;
        }

        void sendUnlessWaiting(long steadyMs) {
            if (!isWaiting) {
                isWaiting = true;
                sentMs = steadyMs;
                work.queue().execute(() -> isWaiting = false);
            }
        }
    }
}

package io.ottla.broker.control.membership;

import io.ottla.storage.disk.DiskCall;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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

    /** The kinds of work that a disk can hold up, the most urgent first. */
    public enum Kind {
        /** A shard itself waits, and with it its partitions on all disks. */
        SHARD("writes to partitions", 5_000),
        /** Other threads wait with the writes or flushes of some partitions. */
        RECORDS("writes to partitions", 5_000),
        /** The metadata log is synced all the time, which a busy disk delays. Clients notice only if leaders change. */
        METADATA("the metadata log", 10_000),
        /** The keeper opens logs, and stores their truncations. It also has long tasks, such as creating many logs. */
        FOLDERS("changes of partitions", 30_000);

        private final String words;
        private final long patienceMs;

        Kind(String words, long patienceMs) {
            this.words = words;
            this.patienceMs = patienceMs;
        }
    }

    /** @param queue runs a task, on any thread, when the present work is done */
    public record Work(Kind kind, Executor queue) {}

    /** Calls on these files, the oldest first, have held up some work for too long. */
    public record Stall(List<Path> files, Set<Kind> heldUp) {
        /** True if the broker cannot hand over single replicas. That needs its shards, and its metadata. */
        boolean isTotal() {
            return heldUp.contains(Kind.SHARD) || (heldUp.contains(Kind.RECORDS) && heldUp.contains(Kind.METADATA));
        }

        @Override
        public String toString() {
            Kind first = Collections.min(heldUp);
            return "the disk of " + files.getFirst() + " has not responded for over " + first.patienceMs
                    + " ms, and holds up " + first.words;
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
        long callMs = pending.isEmpty() ? 0 : steadyMs - Collections.min(pending.values());
        if (callMs == 0) {
            return Optional.empty();
        }
        Set<Kind> heldUp = EnumSet.noneOf(Kind.class);
        for (Probe probe : probes) {
            probe.sendUnlessWaiting(steadyMs);
            if (Math.min(callMs, steadyMs - probe.sentMs) >= probe.work.kind().patienceMs) {
                heldUp.add(probe.work.kind());
            }
        }
        return heldUp.isEmpty()
                ? Optional.empty()
                : Optional.of(new Stall(filesSince(steadyMs - Collections.min(heldUp).patienceMs), heldUp));
    }

    private List<Path> filesSince(long latestMs) {
        return seenMs.entrySet().stream()
                .filter(call -> call.getValue() <= latestMs)
                .sorted(Map.Entry.comparingByValue())
                .map(call -> call.getKey().path())
                .toList();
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

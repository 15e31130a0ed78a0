package io.ottla.broker.data.partition;

import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.job.DiskShare;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Consumer;

/**
 * Starts a shard's reads of history in one data folder, a few at a time.
 * Those that a client waits for go first. Owned by the shard.
 *
 * @param <R> a read
 */
final class HistoryQueue<R> {
    private static final int AT_A_TIME = 4;
    private static final int AT_A_TIME_WHILE_LIMITED = 2;

    private final Optional<DiskShare> pace;
    private final Consumer<R> starter;
    private final SequencedSet<R> awaited = new LinkedHashSet<>();
    private final SequencedSet<R> ahead = new LinkedHashSet<>();

    /** The reads that run, or whose pause does. */
    private int running;

    /** @param pace empty if the reads never pause */
    HistoryQueue(Optional<DiskShare> pace, Consumer<R> starter) {
        this.pace = pace;
        this.starter = starter;
    }

    void add(R read, boolean isAwaited) {
        (isAwaited ? awaited : ahead).add(read);
        startDue();
    }

    /** Notes that a client now waits for a read ahead. */
    void promote(R read) {
        if (ahead.remove(read)) {
            awaited.add(read);
        }
    }

    /** Starts a read whatever the pace, unless it has started. */
    void start(R read) {
        if (awaited.remove(read) || ahead.remove(read)) {
            running++;
            starter.accept(read);
        }
    }

    void stop() {
        ahead.clear();
        List.copyOf(awaited).forEach(this::start);
    }

    void ended(long bytes, ShardTurn turn) {
        long pauseMs = pace.map(share -> share.spend(bytes)).orElse(0L);
        if (pauseMs == 0) {
            freePlace();
        } else {
            turn.timers().at(turn.nowMs() + pauseMs, nowMs -> freePlace());
        }
    }

    private void freePlace() {
        running--;
        startDue();
    }

    private void startDue() {
        int runningMax = pace.filter(DiskShare::isLimited).isPresent() ? AT_A_TIME_WHILE_LIMITED : AT_A_TIME;
        while (running < runningMax && !(awaited.isEmpty() && ahead.isEmpty())) {
            start((awaited.isEmpty() ? ahead : awaited).getFirst());
        }
    }
}

package io.ottla.bench.queues;

import io.ottla.bench.turns.Figures;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import java.time.Duration;
import java.util.LongSummaryStatistics;
import java.util.Map;

/** The measurements on one running broker. For use by one thread. */
final class OneTurn {
    private static final Duration WARM_UP = Duration.ofSeconds(12);
    private static final Duration MEASURED = Duration.ofSeconds(6);
    private static final int DELAY_MS = 200;
    private static final int DELAYED_RECORDS = 20;

    private final TargetKind kind;
    private final Target target;
    private final Figures figures;

    OneTurn(TargetKind kind, Target target, Figures figures) {
        this.kind = kind;
        this.target = target;
        this.figures = figures;
    }

    void run() {
        measure(Backlog.inBatches("batches"));
        measure(Backlog.singly("singly"));
        firstRecord();
        if (kind == TargetKind.OTTLA) {
            delay();
        }
    }

    private void measure(Backlog backlog) {
        Backlog.Cost cost = backlog.measure(target, WARM_UP, MEASURED);
        figures.add(backlog.name() + ", records per second", kind, cost.perSecond());
        figures.add(backlog.name() + ", broker's CPU for a record, us", kind, cost.cpuMicros());
    }

    private void firstRecord() {
        try (WorkQueue queue = new WorkQueue(target.bootstrap(), "new", Map.of())) {
            long total = queue.add(1);
            long beginNanos = System.nanoTime();
            try (Workers worker = new Workers(queue, 1, Map.of())) {
                worker.workUntil(total);
                figures.add("first record of a new group, ms", kind, (System.nanoTime() - beginNanos) / 1e6);
            }
        }
    }

    /** A record bears the time of its append, by the clock that this process reads too. */
    private void delay() {
        var lateMs = new LongSummaryStatistics();
        try (WorkQueue queue = new WorkQueue(
                        target.bootstrap(), "delayed", Map.of("ottla.delivery.delay.ms", Integer.toString(DELAY_MS)));
                var member = queue.member(Map.of())) {
            // The first record also waits for the member to join.
            for (int i = 0; i <= DELAYED_RECORDS; i++) {
                queue.add(1);
                long appendedMs =
                        member.poll(Duration.ofMinutes(1)).iterator().next().timestamp();
                if (i > 0) {
                    lateMs.accept(System.currentTimeMillis() - appendedMs - DELAY_MS);
                }
            }
        }
        figures.add("delayed record, late by at least, ms", kind, (double) lateMs.getMin());
        figures.add("delayed record, late by at most, ms", kind, (double) lateMs.getMax());
    }
}

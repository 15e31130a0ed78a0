package io.ottla.broker.shard;

import java.util.function.IntConsumer;

/** Limits the log lines of one kind, since one accident may hit thousands of partitions. Owned by a shard. */
public final class LineLimit {
    private static final int LINES_MAX = 20;
    private static final long PERIOD_MS = 10_000;

    private final IntConsumer summary;
    private int lines;

    /** @param summary logs how many lines were left out */
    public LineLimit(IntConsumer summary) {
        this.summary = summary;
    }

    /** True if the caller may log its line. Otherwise the line counts for the summary. */
    public boolean admits(ShardTurn turn) {
        if (lines == 0) {
            turn.timers().at(turn.nowMs() + PERIOD_MS, nowMs -> {
                if (lines > LINES_MAX) {
                    summary.accept(lines - LINES_MAX);
                }
                lines = 0;
            });
        }
        return ++lines <= LINES_MAX;
    }
}

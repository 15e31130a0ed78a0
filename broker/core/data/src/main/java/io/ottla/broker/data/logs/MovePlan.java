package io.ottla.broker.data.logs;

/**
 * Decides the next step when a log moves to another data folder. Meanwhile, the log still takes new records. Has no
 * state.
 *
 * <pre>
 *   copy ──all known records are copied and checked──► finish: the log's owner copies the rest, and swaps the logs
 *    ▲                                                    │
 *    └── the rest is too large for this step ─────────────┘
 * </pre>
 */
final class MovePlan {
    private MovePlan() {}

    /**
     * The progress of a move.
     *
     * @param copiedTo the log is copied up to this offset
     * @param durableTo the copy is durable and verified up to this offset. That is done when it reaches the log's end.
     *     Until then, this offset is lower than {@code copiedTo}
     * @param logStart the first offset on disk
     * @param logEnd the log end offset
     * @param truncated whether the log was truncated since the copy began
     * @param busy whether another thread works on the log's files
     */
    record Progress(long copiedTo, long durableTo, long logStart, long logEnd, boolean truncated, boolean busy) {}

    /** The next step. */
    sealed interface Next {
        /** Copy from an offset on, in the background. */
        record Copy(long fromOffset) implements Next {}

        /** Drop the copy, whose records may no longer be in the log, and begin again at the log's start. */
        record CopyAnew(long fromOffset) implements Next {}

        /** Wait until no other thread works on the log's files. */
        record Wait() implements Next {}

        /** Copy the last few records, and swap the logs. */
        record Finish(long fromOffset) implements Next {}
    }

    static Next next(Progress progress) {
        if (progress.truncated() || progress.copiedTo() > progress.logEnd()) {
            return new Next.CopyAnew(progress.logStart());
        }
        if (progress.copiedTo() < progress.logStart()) {
            // The log has none of the copied records any more, or nothing is copied yet.
            return new Next.Copy(progress.logStart());
        }
        if (progress.durableTo() < progress.copiedTo()) {
            return new Next.Copy(progress.copiedTo());
        }
        return progress.busy() ? new Next.Wait() : new Next.Finish(progress.copiedTo());
    }
}

package io.ottla.controller.decide.election;

import io.ottla.storage.epoch.EpochEntry;
import io.ottla.storage.log.LogTrust;
import java.util.List;

/**
 * A replica's description of its log. One leader writes all records of an epoch. So two logs that have the same epoch at
 * an offset are equal up to there.
 *
 * @param replica the id of the broker that has the log
 * @param highWatermark the records below it are committed. After a restart, it may be far behind
 * @param epochs the newest leader epochs that have batches in the log, ascending
 */
public record LogSummary(
        int replica,
        LogTrust trust,
        boolean isDamaged,
        long logEndOffset,
        long highWatermark,
        List<EpochEntry> epochs) {

    /** Bounds a summary. A log that ends before all these epochs counts as merely behind. */
    static final int EPOCHS_MAX = 16;

    private static final int NO_EPOCH = -1;

    /** Leaves out old epochs, and that of a leader which has appended nothing. */
    public LogSummary {
        List<EpochEntry> written = epochs.stream()
                .filter(epoch -> epoch.startOffset() < logEndOffset)
                .toList();
        epochs = List.copyOf(written.subList(Math.max(0, written.size() - EPOCHS_MAX), written.size()));
    }

    /** Tells if the log has every record that its replica has acknowledged. */
    boolean isWhole() {
        return trust == LogTrust.SURE && !isDamaged;
    }

    int lastEpoch() {
        return epochs.isEmpty() ? NO_EPOCH : epochs.getLast().epoch();
    }

    /** Tells if {@code other} is equal to this log, or continues it. */
    boolean isPrefixOf(LogSummary other) {
        return commonEndOffset(other) == logEndOffset;
    }

    /** The offset up to which nothing shows a difference between the two logs. */
    long commonEndOffset(LogSummary other) {
        long shorterEndOffset = Math.min(logEndOffset, other.logEndOffset);
        if (epochs.isEmpty() || other.epochs.isEmpty()) {
            return shorterEndOffset;
        }
        for (EpochEntry entry : epochs.reversed()) {
            if (other.epochs.stream().anyMatch(theirs -> theirs.epoch() == entry.epoch())) {
                return Math.min(endOffsetOf(entry.epoch()), other.endOffsetOf(entry.epoch()));
            }
        }
        // The logs share no epoch. They can be equal only before the later one of their first epochs.
        int laterEpoch =
                Math.max(epochs.getFirst().epoch(), other.epochs.getFirst().epoch());
        return Math.min(endOffsetOf(laterEpoch - 1), other.endOffsetOf(laterEpoch - 1));
    }

    private long endOffsetOf(int epoch) {
        for (EpochEntry entry : epochs) {
            if (entry.epoch() > epoch) {
                return entry.startOffset();
            }
        }
        return logEndOffset;
    }
}

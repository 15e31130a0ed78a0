package io.ottla.controller.decide.election;

import io.ottla.storage.log.LogTrust;
import java.util.Comparator;
import java.util.List;

/**
 * Chooses the best of a partition's logs. A log beats its prefixes. Among equal logs, an undamaged one wins, then one
 * that is not short, and then the first. A short log may be an unfinished copy of a compacted one. It then lacks the
 * records that were replaced by later ones, which it has not copied yet.
 *
 * <p>Two logs fork if each has records that the other lacks. The side with the newer epoch need not be the committed
 * one: a later leader can commit the older records without appending any. A side has a claim if it includes the
 * last leader, or a high watermark past the fork. The older side wins only if it alone has a claim.
 *
 * @param logs at least one, in the order of the partition's replicas
 * @param lastLeader the broker id of the last known leader, whose log may be missing in {@code logs}
 */
record LogChoice(List<LogSummary> logs, int lastLeader) {
    private static final Comparator<LogSummary> AMONG_EQUALS =
            Comparator.comparing(LogSummary::isDamaged).thenComparing(log -> log.trust() == LogTrust.SHORT);

    LogSummary best() {
        return logs.stream()
                .filter(log -> logs.stream().noneMatch(other -> log.isPrefixOf(other) && !other.isPrefixOf(log)))
                .reduce(this::better)
                .orElseThrow();
    }

    private LogSummary better(LogSummary first, LogSummary second) {
        if (first.isPrefixOf(second)) {
            return AMONG_EQUALS.compare(second, first) < 0 ? second : first;
        }
        return second.lastEpoch() > first.lastEpoch() ? atFork(first, second) : atFork(second, first);
    }

    private LogSummary atFork(LogSummary older, LogSummary newer) {
        long forkOffset = older.commonEndOffset(newer);
        return hasClaim(older, forkOffset) && !hasClaim(newer, forkOffset) ? older : newer;
    }

    /** Tells if a log that shares records past the fork with {@code side} has committed some, or is the last leader's. */
    private boolean hasClaim(LogSummary side, long forkOffset) {
        return logs.stream()
                .filter(log -> log.commonEndOffset(side) > forkOffset)
                .anyMatch(log -> log.highWatermark() > forkOffset || log.replica() == lastLeader);
    }
}

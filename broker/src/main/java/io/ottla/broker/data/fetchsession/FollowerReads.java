package io.ottla.broker.data.fetchsession;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Chooses the partitions that a follower's fetch reads. A partition is read if the follower has named it, if it has
 * changed on this broker, or if its last read may have left something to send. Most fetches skip all idle partitions.
 * Owned by the session.
 *
 * <p>The leader notes the follower's progress only in partitions that a fetch reads. In an idle partition, the last
 * note could be so old that the follower counts as out of sync after the first new record. So a fetch reads all
 * partitions every {@link #ALL_EVERY_MS}.
 */
final class FollowerReads {
    static final long ALL_EVERY_MS = 2_000;

    private final Set<FetchTarget> due = new LinkedHashSet<>();
    private boolean isAtHome = true;
    private boolean hasReadAll;
    private long allReadMs;

    /** The changes before this position of {@link HomeChanges} have been processed. */
    private long position;

    /** Notes that the follower has named a partition, or that its topic has become known. */
    void add(FetchPartition partition, HomeChanges changes) {
        due.add(partition.target());
        isAtHome &= partition.topicName() == null || changes.cover(partition);
    }

    void forget(FetchTarget target) {
        due.remove(target);
    }

    /** True if all partitions belong to the shard that keeps the session. {@link HomeChanges} knows only this shard. */
    boolean isAtHome() {
        return isAtHome;
    }

    /** The partitions that a new fetch reads; empty if it must read all. */
    Optional<Set<FetchTarget>> first(HomeChanges changes, long nowMs) {
        if (!isAtHome || !hasReadAll || nowMs - allReadMs >= ALL_EVERY_MS) {
            hasReadAll = true;
            allReadMs = nowMs;
            position = changes.end();
            return Optional.empty();
        }
        return next(changes);
    }

    /** The partitions that a waiting fetch reads after a change; empty if it must read all. */
    Optional<Set<FetchTarget>> next(HomeChanges changes) {
        Optional<List<FetchTarget>> changed = changes.since(position);
        position = changes.end();
        changed.ifPresent(due::addAll);
        return changed.map(any -> due);
    }

    /**
     * True if any of {@code partitions} may have changed since {@link #first} or {@link #next} last chose what to read.
     *
     * @param partitions all partitions of the session
     */
    boolean isChanged(Set<FetchTarget> partitions, HomeChanges changes) {
        Optional<List<FetchTarget>> changed = changes.since(position);
        if (changed.isPresent() && Collections.disjoint(partitions, changed.get())) {
            position = changes.end();
            return false;
        }
        return true;
    }

    /**
     * Lets the next fetch read a partition after all others. Otherwise a partition with a steady flow of records could
     * fill each answer, and the partitions behind it would never be sent.
     */
    void moveToEnd(FetchTarget target) {
        due.remove(target);
        due.add(target);
    }

    /**
     * Notes the result of a read. The next fetch can then skip a partition that has no news.
     *
     * @param hasNews true if there may be more to send to the follower
     * @param isFirst true for the first read of a fetch; false if the fetch has waited, and reads after a change. Only
     *     the first read notes the follower's progress. After a later read, the partition stays due, so that the next
     *     fetch notes the progress
     */
    void read(FetchTarget target, boolean hasNews, boolean isFirst) {
        if (hasNews) {
            due.add(target);
        } else if (isFirst) {
            due.remove(target);
        }
    }
}

package io.ottla.broker.console;

import io.ottla.broker.status.lag.Position;
import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tells how fast the lag of each group changes. For use by one thread.
 *
 * <p>The lag of a healthy group rises between two commits, and drops at each. So a change counts only if it is larger
 * than this swing, or if it shows in the {@linkplain CommitLags lags that the commits leave}.
 *
 * <pre>
 *    /|  /|  /|  /|     steady                  /|/     growing
 *   / | / | / | / |                          /|/
 *  /  |/  |/  |/  |                       /|/
 * </pre>
 */
final class LagTrends {
    /** A slow change needs this long to exceed the swing. */
    private static final long LONG_WINDOW_MS = 60_000;

    /** Kafka Streams commits every 30 seconds by default. A longer pause means that the members are stuck. */
    private static final long PAUSE_MS_MAX = 35_000;

    /** A group without members may have consumers that assign partitions to themselves, and commit every 5 seconds. */
    private static final long EMPTY_PAUSE_MS_MAX = 10_000;

    /** The next commit may be this much larger than the last. */
    private static final double COMMIT_MARGIN = 1.5;

    private final RateWindow<String> recent = new RateWindow<>();
    private final RateWindow<String> longer = new RateWindow<>(LONG_WINDOW_MS);
    private Map<Reader, Progress> progress = Map.of();

    /** The sum of all changes of each group's lag. A partition whose lag becomes known or unknown is no change. */
    private Map<String, Long> drifts = Map.of();

    private long nowMs;

    private record Reader(String group, TopicPartition partition) {}

    /**
     * @param step the records of the last commit; 0 if none was seen
     * @param sinceMs the last time at which the group committed or had no lag
     * @param gained the lag that was added since then
     * @param commits null until a commit was seen
     */
    private record Progress(long committed, long lag, long step, long sinceMs, long gained, CommitLags commits) {
        Progress next(long newCommitted, long newLag, long nowMs) {
            if (newCommitted != committed) {
                long newStep = Math.max(0, newCommitted - committed);
                long produced = Math.max(0, newCommitted + newLag - committed - lag);
                var commit = new CommitLags.Commit(nowMs, newLag, Math.min(produced, newStep));
                CommitLags all = commits == null ? CommitLags.of(commit) : commits.with(commit);
                return new Progress(newCommitted, newLag, newStep, nowMs, 0, all);
            }
            return new Progress(committed, newLag, step, newLag == 0 ? nowMs : sinceMs, gained + newLag - lag, commits);
        }
    }

    /** Adds a reading. Forgets the groups that are not given. */
    void add(long atMs, Collection<Snapshot.Group> groups) {
        nowMs = atMs;
        Map<String, Long> nextDrifts = new HashMap<>();
        Map<Reader, Progress> next = new HashMap<>();
        for (Snapshot.Group group : groups) {
            long drift = drifts.getOrDefault(group.name(), 0L) + advance(group, next);
            // The windows keep many readings, and most groups of a large cluster stand still.
            if (drift != 0) {
                nextDrifts.put(group.name(), drift);
            }
        }
        recent.add(atMs, nextDrifts);
        longer.add(atMs, nextDrifts);
        drifts = nextDrifts;
        progress = next;
    }

    /** Puts a group's progress into {@code next}, and returns the change of its lag since the last reading. */
    private long advance(Snapshot.Group group, Map<Reader, Progress> next) {
        long change = 0;
        for (Position position : group.positions()) {
            if (position.lag().isPresent()) {
                long lag = position.lag().getAsLong();
                Reader reader = new Reader(group.name(), position.partition());
                Progress first = new Progress(
                        position.committed(), lag, 0, nowMs - position.lagMs().orElse(0), 0, null);
                Progress before = progress.getOrDefault(reader, first);
                next.put(reader, before.next(position.committed(), lag, nowMs));
                change += lag - before.lag();
            }
        }
        return change;
    }

    /**
     * The change of a group's lag in records per second; 0 if commits explain it. NaN if only further commits can tell.
     *
     * @param group of the last reading
     */
    double perSecond(Snapshot.Group group) {
        long pauseMsMax = group.isEmpty() ? EMPTY_PAUSE_MS_MAX : PAUSE_MS_MAX;
        double usualSwing = 0;
        double swing = 0;
        List<CommitLags> commits = new ArrayList<>();
        for (Position position : group.positions()) {
            Progress known = progress.get(new Reader(group.name(), position.partition()));
            if (known != null && nowMs - known.sinceMs() <= pauseMsMax) {
                double usual = COMMIT_MARGIN * known.step();
                usualSwing += usual;
                swing += Math.max(usual, (double) known.gained());
                if (known.commits() != null && nowMs - known.commits().latest().atMs() <= pauseMsMax) {
                    commits.add(known.commits());
                }
            }
        }
        String name = group.name();
        if (swing == 0 || Math.abs(recent.sparseChange(name)) > swing) {
            return recent.sparsePerSecond(name);
        }
        // A group that has just caught up is steady, although its lag was higher a minute ago.
        if (group.lag().orElse(0) > swing && Math.abs(longer.sparseChange(name)) > swing) {
            return longer.sparsePerSecond(name);
        }
        return swing > COMMIT_MARGIN * usualSwing ? Double.NaN : CommitLags.perSecond(commits);
    }
}

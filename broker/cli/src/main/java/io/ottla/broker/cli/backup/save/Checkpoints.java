package io.ottla.broker.cli.backup.save;

import io.ottla.broker.cli.backup.format.Index;
import io.ottla.broker.cli.backup.format.Point;
import io.ottla.broker.cli.backup.format.RunId;
import io.ottla.broker.cli.backup.job.Job;
import io.ottla.broker.cli.backup.job.Limits;
import io.ottla.broker.cli.backup.store.BackupStore;
import io.ottla.broker.cli.backup.store.DamageException;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.text.Words;
import io.ottla.storage.object.ObjectBody;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the state from which a run goes on, and stores the run's own progress for the next one. */
final class Checkpoints {

    private final BackupStore store;
    private final Job job;

    /** The checkpoint that the next one, or the point, replaces. */
    private Optional<String> lastKey = Optional.empty();

    private int count;

    /** True if no earlier point could stand in for this run's. */
    private boolean isFirst;

    Checkpoints(BackupStore store) {
        this.store = store;
        this.job = store.job();
    }

    /**
     * Returns the newest point or checkpoint that is intact, and needs no object from before the last full run.
     * Afterwards, the clock is past the times of all of them.
     *
     * @param isFull true to use none
     */
    Point base(boolean isFull) throws IOException, InterruptedException {
        List<String> keys = new ArrayList<>(store.keys(RunId.CHECKPOINTS));
        keys.addAll(store.keys(RunId.POINTS));
        isFirst = keys.stream().noneMatch(key -> key.startsWith(RunId.POINTS));
        keys.sort(Comparator.comparingLong(RunId::timeMsOf));
        if (!keys.isEmpty()) {
            awaitTimeAfter(keys.getLast());
        }
        long fullMs = 0;
        for (String key : store.keys(RunId.FULL_RUNS)) {
            awaitTimeAfter(key);
            fullMs = RunId.timeMsOf(key);
        }
        for (String key : isFull ? List.<String>of() : keys.reversed()) {
            if (RunId.timeMsOf(key) < fullMs) {
                job.say("All records are copied anew, since a run with --full has begun.");
                break;
            }
            try {
                Point point = store.point(key);
                if (!hasIndexBefore(point, fullMs)) {
                    lastKey = Optional.of(key).filter(found -> found.startsWith(RunId.CHECKPOINTS));
                    return hasIndexes(point) ? point : Point.empty(job.clock().nowMs());
                }
            } catch (DamageException damage) {
                job.say("An earlier point serves as the base, since " + damage.getMessage() + ".");
            }
        }
        return Point.empty(job.clock().nowMs());
    }

    /** True for a run that had chosen its base before it could know of a full run. */
    private static boolean hasIndexBefore(Point point, long timeMs) {
        return point.outline().indexes().stream().anyMatch(index -> RunId.timeMsOf(index.key()) < timeMs);
    }

    /** Keeps later runs from going on from an earlier point, also while this one runs, or if it is interrupted. */
    void noteFull(RunId run) throws IOException, InterruptedException {
        store.put(
                run.keyIn(RunId.FULL_RUNS),
                ObjectBody.of(Point.empty(run.timeMs()).toBytes()));
    }

    /** A point from the future would pass for the newest for as long. */
    private void awaitTimeAfter(String key) throws IOException, InterruptedException {
        long aheadMs = RunId.timeMsOf(key) - job.clock().nowMs();
        if (aheadMs > Limits.CLOCK_SKEW_MAX_MS) {
            throw new LastingException("the object " + store.prefix() + key + " is " + Words.span(aheadMs)
                    + " ahead of this machine's clock; set the clock, or delete the object");
        }
        if (aheadMs >= 0) {
            job.clock().sleep(aheadMs + 1);
        }
    }

    private boolean hasIndexes(Point point) throws IOException, InterruptedException {
        Optional<String> lost = lostIndexOf(point);
        lost.ifPresent(key -> job.say("All records are copied anew, since " + store.missing(key) + "."));
        return lost.isEmpty();
    }

    private Optional<String> lostIndexOf(Point point) throws IOException, InterruptedException {
        Set<String> stored = Set.copyOf(store.keys(RunId.INDEXES));
        return point.outline().indexes().stream()
                .map(Index::key)
                .filter(key -> !stored.contains(key))
                .findFirst();
    }

    /** Stores the run's point, unless its base is gone: another run may have pruned it, or its volume was unmounted. */
    void finish(RunId run, Point point) throws IOException, InterruptedException {
        Optional<String> lost = lostIndexOf(point);
        if (lost.isPresent()) {
            throw new IOException(store.missing(lost.get()));
        }
        ObjectBody body = ObjectBody.of(point.toBytes());
        if (isFirst) {
            store.put(RunId.spareOf(run.pointKey()), body);
        }
        store.put(run.pointKey(), body);
        dropLast();
    }

    void store(RunId run, Point state) throws IOException, InterruptedException {
        String key = run.checkpointKey(count++);
        store.put(key, ObjectBody.of(state.toBytes()));
        dropLast();
        lastKey = Optional.of(key);
    }

    private void dropLast() {
        try {
            if (lastKey.isPresent()) {
                store.delete(lastKey.get());
            }
        } catch (IOException refused) {
            // The user may lack the right on purpose. An old checkpoint does no harm, and pruning deletes it.
        }
    }
}

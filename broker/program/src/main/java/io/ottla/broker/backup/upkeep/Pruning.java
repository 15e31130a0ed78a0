package io.ottla.broker.backup.upkeep;

import io.ottla.broker.backup.format.Index;
import io.ottla.broker.backup.format.Outline;
import io.ottla.broker.backup.format.RunId;
import io.ottla.broker.backup.job.Shown;
import io.ottla.broker.backup.store.BackupStore;
import io.ottla.broker.observe.status.Words;
import io.ottla.storage.object.StoredObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Deletes old points, and the objects that no point needs. Objects with other names than a run's are left alone. */
public record Pruning(BackupStore store) {
    /**
     * Deletes the points that are older than {@code keepWithinMs}. A point's age leaves out the longest pause between the
     * points since. Otherwise, one run after an outage, or with a wrong clock, would delete all others.
     *
     * @param newestMs the time of the newest complete point
     * @param usedMs the times of points that stay at any age
     */
    public void deleteOldPoints(long newestMs, long keepWithinMs, Set<Long> usedMs)
            throws IOException, InterruptedException {
        List<String> old = new ArrayList<>();
        long laterMs = newestMs;
        long pauseMs = 0;
        for (String key : store.keys(RunId.POINTS).reversed()) {
            long timeMs = Math.min(newestMs, RunId.timeMsOf(key));
            pauseMs = Math.max(pauseMs, laterMs - timeMs);
            laterMs = timeMs;
            if (newestMs - timeMs - pauseMs > keepWithinMs && !usedMs.contains(timeMs)) {
                old.add(key);
            }
        }
        for (String key : old.reversed()) {
            store.delete(key);
        }
        if (!old.isEmpty()) {
            store.job()
                    .say("Removed " + Words.some(old.size(), "point") + " up to "
                            + Shown.time(RunId.timeMsOf(old.getFirst())) + ".");
        }
    }

    /**
     * Deletes the objects that no point or checkpoint names. Young ones stay, since another run may be about to name
     * them. Their age is measured by the store's own clock.
     *
     * @throws DamageException when a point or an index is unreadable. No pack is deleted then
     */
    public void deleteUnused() throws IOException, InterruptedException {
        deleteUnused(key -> false);
    }

    /** @param isAbandoned true for the keys that no run is about to name, however young they are */
    public void deleteUnused(Predicate<String> isAbandoned) throws IOException, InterruptedException {
        List<StoredObject> points = store.list(RunId.POINTS);
        long youngMs = points.stream().mapToLong(StoredObject::modifiedMs).max().orElse(0)
                - store.job().limits().upkeepMs();
        delete(RunId.CHECKPOINTS, object -> object.modifiedMs() < youngMs);
        Optional<Set<Index>> indexes = namedIndexes();
        if (indexes.isEmpty()) {
            return;
        }
        Set<String> used = new HashSet<>();
        for (Index index : indexes.get()) {
            used.add(index.key());
            store.packs(index).forEach(pack -> used.add(pack.key()));
        }
        Predicate<StoredObject> isUnused = object ->
                !used.contains(object.key()) && (object.modifiedMs() < youngMs || isAbandoned.test(object.key()));
        // The indexes go first: a run goes on from a point only if all its indexes exist.
        long bytes = delete(RunId.INDEXES, isUnused) + delete(RunId.PACKS, isUnused);
        store.objects().dropUnfinished(store.prefix() + RunId.PACKS, key -> true, youngMs);
        if (bytes > 0) {
            store.job().say("Freed " + Shown.bytes(bytes) + " that no point needs.");
        }
    }

    /** Empty if another run has removed an object meanwhile. Its successor may be missing from the listing. */
    private Optional<Set<Index>> namedIndexes() throws IOException, InterruptedException {
        Set<Index> indexes = new LinkedHashSet<>();
        for (String folder : List.of(RunId.CHECKPOINTS, RunId.POINTS)) {
            for (String key : store.keys(folder)) {
                Optional<Outline> outline = store.outline(key);
                if (outline.isEmpty()) {
                    return Optional.empty();
                }
                indexes.addAll(outline.get().indexes());
            }
        }
        return Optional.of(indexes);
    }

    private long delete(String folder, Predicate<StoredObject> isUnused) throws IOException, InterruptedException {
        long bytes = 0;
        for (StoredObject object : store.list(folder)) {
            if (isUnused.test(object)) {
                store.job().progress(() -> "deleting " + object.key());
                store.delete(object.key());
                bytes += object.sizeBytes();
            }
        }
        return bytes;
    }
}

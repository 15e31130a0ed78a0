package io.ottla.broker.cli.backup.upkeep;

import io.ottla.broker.cli.backup.format.Index;
import io.ottla.broker.cli.backup.format.Outline;
import io.ottla.broker.cli.backup.format.RunId;
import io.ottla.broker.cli.backup.job.Shown;
import io.ottla.broker.cli.backup.store.BackupStore;
import io.ottla.broker.text.Words;
import io.ottla.storage.object.StoredObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Deletes old points, and the objects that no point needs. Objects with other names than a run's are left alone. */
public record Pruning(BackupStore store) {
    /** The room in the store. Without any, no old point is kept among the {@link RemovedPoints}. */
    public enum Room {
        ENOUGH,
        NONE
    }

    /**
     * Deletes the points that are older than {@code keepWithinMs}. A point's age leaves out the longest pause between the
     * points since. Otherwise, one run after an outage, or with a wrong clock, would delete all others.
     *
     * @param newestMs the time of the newest complete point
     * @param usedMs the times of points that stay at any age
     * @throws IOException when an old point stays, after the others are deleted
     */
    public void deleteOldPoints(long newestMs, long keepWithinMs, Set<Long> usedMs, Room room)
            throws IOException, InterruptedException {
        List<String> all = store.keys(RunId.POINTS);
        List<String> old = oldAmong(all, newestMs, keepWithinMs, usedMs);
        if (isMostOf(all, old)) {
            warnAndKeep(old, keepWithinMs, room);
        }
        Deletions deletions = new Deletions(store);
        SequencedSet<String> gone = deletions.delete(old.reversed());
        if (!gone.isEmpty()) {
            store.job()
                    .say("Removed " + Words.some(gone.size(), "point") + " up to "
                            + Shown.time(RunId.timeMsOf(gone.getLast())) + ".");
        }
        if (room == Room.NONE) {
            // A period that has been corrected covers removed points again.
            List<String> both = Stream.concat(all.stream(), store.keys(RunId.REMOVED).stream())
                    .sorted(Comparator.comparingLong(RunId::timeMsOf))
                    .toList();
            List<String> removed = oldAmong(both, newestMs, keepWithinMs, usedMs).stream()
                    .filter(key -> key.startsWith(RunId.REMOVED))
                    .toList();
            if (!deletions.delete(removed.reversed()).isEmpty()) {
                store.job().say("To make room, the old points that were removed earlier are now gone for good.");
            }
        }
        if (deletions.refusals().isPresent()) {
            throw new IOException(deletions.refusals().orElseThrow());
        }
    }

    /** Takes keys that begin with the oldest, and returns the old ones in the opposite order. */
    private static List<String> oldAmong(List<String> keys, long newestMs, long keepWithinMs, Set<Long> usedMs) {
        List<String> old = new ArrayList<>();
        long laterMs = newestMs;
        long pauseMs = 0;
        for (String key : keys.reversed()) {
            long timeMs = Math.min(newestMs, RunId.timeMsOf(key));
            pauseMs = Math.max(pauseMs, laterMs - timeMs);
            laterMs = timeMs;
            if (newestMs - timeMs - pauseMs > keepWithinMs && !usedMs.contains(timeMs)) {
                old.add(key);
            }
        }
        return old;
    }

    /** True for most points, or for several that cover most of the time. The old ones begin with the newest. */
    private static boolean isMostOf(List<String> all, List<String> old) {
        if (old.size() < 2) {
            return false;
        }
        long firstMs = RunId.timeMsOf(old.getLast());
        return 2 * old.size() > all.size()
                || 2 * (RunId.timeMsOf(old.getFirst()) - firstMs) > RunId.timeMsOf(all.getLast()) - firstMs;
    }

    /** Copies all points before the first is deleted. After an interruption, the rest would no longer be most of them. */
    private void warnAndKeep(List<String> old, long keepWithinMs, Room room) throws IOException, InterruptedException {
        String warning =
                "Warning: --keep-within is " + Words.span(keepWithinMs) + ", which removes most of the history. ";
        if (room == Room.NONE) {
            store.job().say(warning + "The store takes no objects, so this cannot be undone.");
            return;
        }
        RemovedPoints removed = new RemovedPoints(store);
        removed.keep(old);
        store.job()
                .say(warning + "If that is a mistake, correct it, and run 'ottla backup undelete' within "
                        + Words.span(removed.keptMs()) + ". The space is freed after that time.");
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
        long newestMs =
                points.stream().mapToLong(StoredObject::modifiedMs).max().orElse(0);
        long youngMs = newestMs - store.job().limits().upkeepMs();
        long undoableMs = newestMs - new RemovedPoints(store).keptMs();
        Deletions deletions = new Deletions(store);
        delete(deletions, RunId.CHECKPOINTS, object -> object.modifiedMs() < youngMs);
        delete(deletions, RunId.FULL_RUNS, object -> object.modifiedMs() < youngMs);
        delete(deletions, RunId.REMOVED, object -> object.modifiedMs() < undoableMs);
        Optional<Set<Index>> indexes = namedIndexes();
        if (indexes.isEmpty()) {
            return;
        }
        Set<String> used = new HashSet<>();
        points.forEach(point -> used.add(RunId.spareOf(point.key())));
        for (Index index : indexes.get()) {
            used.add(index.key());
            used.add(RunId.spareOf(index.key()));
            store.packs(index).forEach(pack -> used.add(pack.key()));
        }
        Predicate<StoredObject> isUnused = object ->
                !used.contains(object.key()) && (object.modifiedMs() < youngMs || isAbandoned.test(object.key()));
        // The indexes go first: a run goes on from a point only if all its indexes exist.
        long bytes = delete(deletions, RunId.INDEXES, isUnused);
        for (StoredObject refused :
                store.list(RunId.INDEXES).stream().filter(isUnused).toList()) {
            store.packsAt(refused.key()).forEach(pack -> used.add(pack.key()));
        }
        bytes += delete(deletions, RunId.SPARES, isUnused);
        bytes += delete(deletions, RunId.PACKS, isUnused);
        if (bytes > 0) {
            store.job().say("Freed " + Shown.bytes(bytes) + " that no point needs.");
        }
        deletions.tellRefusals();
        store.objects().dropUnfinished(store.prefix() + RunId.PACKS, key -> true, youngMs);
    }

    /** Empty if another run has removed an object meanwhile. Its successor may be missing from the listing. */
    private Optional<Set<Index>> namedIndexes() throws IOException, InterruptedException {
        Set<String> keys = new LinkedHashSet<>();
        // A point may be on its way between two folders, in either direction.
        for (String folder : List.of(RunId.CHECKPOINTS, RunId.REMOVED, RunId.POINTS, RunId.REMOVED)) {
            keys.addAll(store.keys(folder));
        }
        Set<String> stored = Set.copyOf(store.keys(RunId.INDEXES));
        Set<Index> indexes = new LinkedHashSet<>();
        for (String key : keys) {
            Optional<Outline> outline = store.outline(key);
            if (outline.isEmpty()) {
                return Optional.empty();
            }
            // Release 1.1.0 does not know removed points, and frees their objects.
            outline.get().indexes().stream()
                    .filter(index -> !key.startsWith(RunId.REMOVED) || stored.contains(index.key()))
                    .forEach(indexes::add);
        }
        return Optional.of(indexes);
    }

    /** Returns the freed bytes. */
    private long delete(Deletions deletions, String folder, Predicate<StoredObject> isUnused)
            throws IOException, InterruptedException {
        List<StoredObject> unused = store.list(folder).stream().filter(isUnused).toList();
        Set<String> gone =
                deletions.delete(unused.stream().map(StoredObject::key).toList());
        return unused.stream()
                .filter(object -> gone.contains(object.key()))
                .mapToLong(StoredObject::sizeBytes)
                .sum();
    }
}

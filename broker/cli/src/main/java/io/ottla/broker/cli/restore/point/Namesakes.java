package io.ottla.broker.cli.restore.point;

import io.ottla.broker.cli.backup.format.Outline;
import io.ottla.broker.cli.backup.format.RunId;
import io.ottla.broker.cli.backup.job.Shown;
import io.ottla.broker.cli.backup.store.BackupStore;
import io.ottla.broker.cli.backup.store.DamageException;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.text.Names;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds deleted topics whose names now belong to other topics. Clients often create a deleted topic anew within seconds,
 * so the newest point has the nearly empty one.
 */
record Namesakes(BackupStore store, Wish wish) {
    /** A restore of all topics does not wait until each point is read. */
    private static final long RECENT_MS = 86_400_000;

    /**
     * Refuses to guess which topic a name stands for. A restore of all topics goes on, and tells of the recent ones.
     *
     * @param earlier the keys of the points before the chosen one, the newest first
     */
    void check(Outline chosen, List<String> earlier) throws IOException, InterruptedException {
        if (wish.topics().isEmpty()) {
            List<String> recent = earlier.stream()
                    .filter(key -> chosen.timeMs() - RunId.timeMsOf(key) <= RECENT_MS)
                    .toList();
            find(chosen, recent).forEach(found -> store.job().say("This restores the newer topic: " + found + "."));
            tellGone(chosen, earlier.subList(0, Math.min(earlier.size(), recent.size() + 1)));
            return;
        }
        List<String> found = find(chosen, earlier);
        if (!found.isEmpty()) {
            throw new LastingException(String.join("; ", found) + ". For the newer one, use --to-datetime "
                    + Shown.time(chosen.selectingMs()));
        }
    }

    /** Compares with the point before, and with that of a day earlier. */
    private void tellGone(Outline chosen, List<String> earlier) throws IOException, InterruptedException {
        Set<String> gone = new TreeSet<>();
        for (String key : earlier.size() > 2 ? List.of(earlier.getFirst(), earlier.getLast()) : earlier) {
            gone.addAll(idsIn(key).keySet());
        }
        gone.removeIf(wish.isExcluded().or(chosen.topicIds()::containsKey));
        if (!gone.isEmpty()) {
            store.job()
                    .say("Only earlier points have these topics, and --topic brings them back: " + Names.shown(gone)
                            + ".");
        }
    }

    /** Returns a sentence for each wanted name that another topic had before. */
    private List<String> find(Outline chosen, List<String> earlier) throws IOException, InterruptedException {
        Set<String> open = new TreeSet<>(wish.namesIn(chosen).values());
        if (!earlier.isEmpty()) {
            // An id never returns, so a topic of the oldest point has had its name ever since.
            Map<String, Uuid> oldest = idsIn(earlier.getLast());
            open.removeIf(name -> chosen.topicIds().get(name).equals(oldest.get(name)));
        }
        List<String> found = new ArrayList<>();
        for (int i = 0; i < earlier.size() && !open.isEmpty(); i++) {
            String time = Shown.time(RunId.timeMsOf(earlier.get(i)));
            store.job().progress(() -> "searching for deleted topics with the same names, at " + time);
            outlineOf(earlier.get(i))
                    .ifPresent(point -> point.topicIds().forEach((name, id) -> {
                        if (!id.equals(chosen.topicIds().get(name)) && open.remove(name)) {
                            found.add(name + " was deleted and created again. For the deleted topic, use --to-datetime "
                                    + Shown.time(point.selectingMs()));
                        }
                    }));
        }
        return found;
    }

    private Map<String, Uuid> idsIn(String key) throws IOException, InterruptedException {
        return outlineOf(key).map(Outline::topicIds).orElse(Map.of());
    }

    /** Damage in an older point must not keep a good one from being restored. */
    private Optional<Outline> outlineOf(String key) throws IOException, InterruptedException {
        try {
            return store.outline(key);
        } catch (DamageException damage) {
            store.job().say("An older point is not searched, since " + damage.getMessage() + ".");
            return Optional.empty();
        }
    }
}

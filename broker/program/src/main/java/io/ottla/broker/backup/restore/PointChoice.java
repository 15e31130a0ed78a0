package io.ottla.broker.backup.restore;

import io.ottla.broker.backup.format.Outline;
import io.ottla.broker.backup.format.Point;
import io.ottla.broker.backup.format.RunId;
import io.ottla.broker.backup.job.LastingException;
import io.ottla.broker.backup.job.Shown;
import io.ottla.broker.backup.store.BackupStore;
import io.ottla.broker.backup.store.DamageException;
import io.ottla.broker.mirror.report.Names;
import io.ottla.broker.observe.status.Words;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Finds the point for a wish. */
record PointChoice(BackupStore store, Wish wish) {
    /**
     * Returns the newest point that has the wanted topics in full. A damaged point on the way ends the search.
     *
     * @param begunMs the point of an interrupted restore. It counts unless the user names a time
     */
    Point find(Optional<Long> begunMs) throws IOException, InterruptedException {
        long untilMs = wish.untilMs().or(() -> begunMs).orElse(Long.MAX_VALUE);
        List<String> keys = store.keys(RunId.POINTS).reversed().stream()
                .filter(key -> RunId.timeMsOf(key) <= untilMs)
                .toList();
        List<String> flaws = new ArrayList<>();
        for (String key : keys) {
            store.job().progress(() -> "searching the points, at " + Shown.time(RunId.timeMsOf(key)));
            Optional<String> flaw = outlineOf(key).map(this::flawOf).orElse(Optional.of("was just removed"));
            if (flaw.isEmpty()) {
                if (!flaws.isEmpty()) {
                    store.job()
                            .say("Skipping " + Words.some(flaws.size(), "newer point") + ". The newest "
                                    + flaws.getFirst() + ".");
                }
                return store.point(key);
            }
            flaws.add(flaw.get());
        }
        String limit = untilMs == Long.MAX_VALUE ? "" : " up to " + Shown.time(untilMs);
        throw new LastingException((flaws.isEmpty()
                        ? "the backup has no point" + limit
                        : "no point" + limit + " fits: the newest " + flaws.getFirst())
                + "; see 'ottla backup list'");
    }

    private Optional<Outline> outlineOf(String key) throws IOException, InterruptedException {
        try {
            return store.outline(key);
        } catch (DamageException damage) {
            throw new LastingException(damage.getMessage() + "; for an earlier point, add --to-datetime "
                    + Shown.time(RunId.timeMsOf(key) - 1));
        }
    }

    private Optional<String> flawOf(Outline point) {
        Set<String> wanted = new TreeSet<>(wish.namesIn(point).values());
        List<String> missing = wanted.stream()
                .filter(name -> !point.topicIds().containsKey(name))
                .toList();
        if (wanted.isEmpty() || !missing.isEmpty()) {
            return Optional.of("has no topic " + (wanted.isEmpty() ? "to restore" : Names.shown(missing)));
        }
        List<String> incomplete =
                point.incompleteTopics().stream().filter(wanted::contains).toList();
        return incomplete.isEmpty() || wish.has(Wish.Option.ACCEPT_INCOMPLETE)
                ? Optional.empty()
                : Optional.of("lacks records of " + Names.shown(incomplete) + ", which --accept-incomplete allows");
    }
}

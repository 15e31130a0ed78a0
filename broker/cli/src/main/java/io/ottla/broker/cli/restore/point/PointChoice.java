package io.ottla.broker.cli.restore.point;

import io.ottla.broker.cli.backup.format.Outline;
import io.ottla.broker.cli.backup.format.Point;
import io.ottla.broker.cli.backup.format.RunId;
import io.ottla.broker.cli.backup.job.Shown;
import io.ottla.broker.cli.backup.store.BackupStore;
import io.ottla.broker.cli.backup.store.DamageException;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.text.Names;
import io.ottla.broker.text.Words;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Finds the point for a wish. */
record PointChoice(BackupStore store, Wish wish) {
    /**
     * Returns the newest point that has the wanted topics. A damaged point on the way ends the search.
     *
     * @param begunMs the point of each unfinished topic. It counts unless the user names a time
     */
    Point find(Map<String, Long> begunMs) throws IOException, InterruptedException {
        List<String> all = store.keys(RunId.POINTS).reversed();
        if (limit().isPresent()) {
            limit().orElseThrow().checkIsPast(all, wish.has(Wish.Option.TIME_WITHOUT_ZONE));
        }
        long untilMs = wish.untilMs().isPresent() ? wish.untilMs().get() : resumedMs(all, begunMs);
        List<String> keys =
                all.stream().filter(key -> RunId.timeMsOf(key) <= untilMs).toList();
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
                Point point = pointOf(key);
                if (untilMs == Long.MAX_VALUE) {
                    new Namesakes(store, wish).check(point.outline(), keys.subList(keys.indexOf(key) + 1, keys.size()));
                }
                checkComplete(point.outline(), keys);
                if (limit().isPresent() && !hasBegun(point.outline(), begunMs)) {
                    limit().orElseThrow().checkNamed(point.outline(), wish);
                }
                return point;
            }
            flaws.add(flaw.get());
        }
        String limit = untilMs == Long.MAX_VALUE ? "" : " up to " + Shown.time(untilMs);
        throw new LastingException((flaws.isEmpty()
                        ? "the backup has no point" + limit
                        : "no point" + limit + " fits: the newest " + flaws.getFirst())
                + "; see 'ottla backup list'");
    }

    private Optional<TimeLimit> limit() {
        return wish.untilMs().map(untilMs -> new TimeLimit(store.job(), untilMs));
    }

    private boolean hasBegun(Outline point, Map<String, Long> begunMs) {
        return wish.namesIn(point).keySet().stream().map(begunMs::get).anyMatch(Long.valueOf(point.timeMs())::equals);
    }

    /** A restore of all topics does not continue one that has renamed its topic. */
    private long resumedMs(List<String> keys, Map<String, Long> begunMs) throws IOException, InterruptedException {
        Set<Long> timesMs = Set.copyOf(begunMs.values());
        for (String key : keys) {
            Long timeMs = RunId.timeMsOf(key);
            if (timesMs.contains(timeMs)
                    && outlineOf(key).filter(point -> hasBegun(point, begunMs)).isPresent()) {
                return timeMs;
            }
        }
        return Long.MAX_VALUE;
    }

    /** Leaves the choice to the user. The last complete point may be weeks older, and lack far more. */
    private void checkComplete(Outline point, List<String> keys) throws IOException, InterruptedException {
        List<String> lacking = lackingIn(point);
        if (lacking.isEmpty() || wish.has(Wish.Option.ACCEPT_INCOMPLETE)) {
            return;
        }
        String refusal = "the point " + Shown.time(point.timeMs()) + " lacks records of " + Names.shown(lacking)
                + "; take it by --accept-incomplete";
        for (String key : keys) {
            Optional<Outline> complete = ifComplete(key);
            if (complete.isPresent()) {
                throw new LastingException(refusal + ", or the last complete one by --to-datetime "
                        + Shown.time(complete.get().selectingMs()));
            }
        }
        throw new LastingException(refusal);
    }

    private Optional<Outline> ifComplete(String key) throws IOException, InterruptedException {
        try {
            return store.outline(key)
                    .filter(point -> flawOf(point).isEmpty() && lackingIn(point).isEmpty());
        } catch (DamageException damage) {
            return Optional.empty();
        }
    }

    private List<String> lackingIn(Outline point) {
        return point.incompleteTopics().stream().filter(wish::needs).toList();
    }

    private Optional<Outline> outlineOf(String key) throws IOException, InterruptedException {
        try {
            return store.outline(key);
        } catch (DamageException damage) {
            return store.outline(spareOf(key, damage));
        }
    }

    private Point pointOf(String key) throws IOException, InterruptedException {
        try {
            return store.point(key);
        } catch (DamageException damage) {
            Point spare = store.point(spareOf(key, damage));
            store.job().say("The point's spare serves, since " + damage.getMessage() + ".");
            return spare;
        }
    }

    /** Refuses unless a damaged point has a spare, and the user accepts damage. */
    private String spareOf(String key, DamageException damage) throws IOException, InterruptedException {
        String spare = RunId.spareOf(key);
        if (store.keys(spare).isEmpty()) {
            throw new LastingException(damage.getMessage() + "; for an earlier point, add --to-datetime "
                    + Shown.time(RunId.timeMsOf(key) - 1));
        }
        if (!wish.has(Wish.Option.ACCEPT_INCOMPLETE)) {
            throw new LastingException(damage.getMessage() + "; --accept-incomplete takes its copy " + spare);
        }
        return spare;
    }

    private Optional<String> flawOf(Outline point) {
        Set<String> wanted = new TreeSet<>(wish.namesIn(point).values());
        List<String> missing = wanted.stream()
                .filter(name -> !point.topicIds().containsKey(name))
                .toList();
        if (wanted.isEmpty() || !missing.isEmpty()) {
            return Optional.of("has no topic " + (wanted.isEmpty() ? "to restore" : Names.shown(missing)));
        }
        return limit().flatMap(limit -> limit.flawOf(point, wish));
    }
}

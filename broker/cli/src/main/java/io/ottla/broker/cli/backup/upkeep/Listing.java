package io.ottla.broker.cli.backup.upkeep;

import io.ottla.broker.cli.backup.format.Outline;
import io.ottla.broker.cli.backup.format.Point;
import io.ottla.broker.cli.backup.format.RunId;
import io.ottla.broker.cli.backup.job.Job;
import io.ottla.broker.cli.backup.job.Limits;
import io.ottla.broker.cli.backup.job.Shown;
import io.ottla.broker.cli.backup.store.BackupStore;
import io.ottla.broker.cli.backup.store.DamageException;
import io.ottla.broker.cli.backup.store.Holes;
import io.ottla.broker.mirror.transfer.stock.Gap;
import io.ottla.broker.mirror.transfer.stock.GapLines;
import io.ottla.broker.text.Names;
import io.ottla.broker.text.Words;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** {@code ottla backup list}: the points, and the time for which each topic is in them. */
public final class Listing {
    private static final String POINT_ROW = "%-24s  %6s  %10s  %10s  %s";
    private static final String TOPIC_ROW = "%-24s  %-24s  %s";

    private final List<Row> rows = new ArrayList<>();

    /** The times of each topic's points. A topic that was deleted and created again has two entries. */
    private final Map<Identity, LongSummaryStatistics> topics = new LinkedHashMap<>();

    private int removed;

    /** Most points repeat the gaps of the one before. */
    private final Map<Gap, Gap> sharedGaps = new HashMap<>();

    private record Identity(String name, Uuid id) {}

    private record Row(
            long timeMs,
            long endMs,
            List<String> topics,
            int partitions,
            long bytes,
            List<String> problems,
            List<Gap> gaps) {
        String text() {
            String state = problems.isEmpty()
                    ? "complete"
                    : "INCOMPLETE: " + Words.firstOf(problems.getFirst(), problems.size());
            if (!gaps.isEmpty()) {
                state += ", with gaps: "
                        + Names.shown(gaps.stream().map(Gap::name).toList());
            }
            return POINT_ROW.formatted(Shown.time(timeMs), topics.size(), partitions, Shown.bytes(bytes), state);
        }

        JsonObject toJson() {
            return new JsonObject()
                    .put("time", Shown.time(timeMs))
                    .put("timeMs", timeMs)
                    .put("complete", problems.isEmpty())
                    .put("endTime", Shown.time(endMs))
                    .putTexts("topics", topics)
                    .put("partitions", partitions)
                    .put("bytes", bytes)
                    .put("missing", gaps, Gap::toJson);
        }
    }

    private Listing() {}

    /** @param maxAgeMs makes it a problem if the newest complete point with topics is older, or lacks an object */
    public static Listing of(BackupStore store, Optional<Long> maxAgeMs) throws IOException, InterruptedException {
        Listing listing = new Listing();
        forEachPoint(store, listing::add);
        listing.removed = new RemovedPoints(store).copies().size();
        if (maxAgeMs.isPresent()) {
            listing.checkNewest(store, maxAgeMs.get());
        }
        return listing;
    }

    /** Visits the points, the oldest first. A damaged one is a problem of the job, and so is a backup without any. */
    static void forEachPoint(BackupStore store, Consumer<Outline> visitor) throws IOException, InterruptedException {
        store.open();
        List<String> keys = store.keys(RunId.POINTS);
        if (keys.isEmpty()) {
            store.job().problem("the backup has no point, since no run of 'ottla backup create' has ended");
        }
        for (String key : keys) {
            store.job().progress(() -> "read " + keys.indexOf(key) + " of " + Words.some(keys.size(), "point"));
            try {
                store.outline(key).ifPresent(visitor);
            } catch (DamageException damage) {
                store.job().problem(damage.getMessage());
            }
        }
    }

    private void add(Outline point) {
        List<String> names =
                point.topicIds().keySet().stream().map(String::intern).toList();
        boolean areSame = !rows.isEmpty() && rows.getLast().topics().equals(names);
        rows.add(new Row(
                point.timeMs(),
                point.endMs(),
                areSame ? rows.getLast().topics() : names,
                point.partitions(),
                point.bytes(),
                point.problems(),
                point.stock().gaps().stream()
                        .map(gap -> sharedGaps.computeIfAbsent(gap, first -> gap))
                        .toList()));
        point.topicIds()
                .forEach((name, id) -> topics.computeIfAbsent(
                                new Identity(name, id), first -> new LongSummaryStatistics())
                        .accept(point.timeMs()));
    }

    private void checkNewest(BackupStore store, long maxAgeMs) throws IOException, InterruptedException {
        OptionalLong newestMs = rows.stream()
                .filter(row -> row.problems().isEmpty() && !row.topics().isEmpty())
                .mapToLong(Row::timeMs)
                .max();
        if (newestMs.isEmpty()) {
            store.job().problem("the backup has no complete point with topics");
            return;
        }
        Row last = rows.getLast();
        last.gaps().stream()
                .filter(gap -> gap.spoilsPoint() && !last.problems().isEmpty())
                .findFirst()
                .ifPresent(gap -> store.job().problem("the newest point is incomplete: " + gap.sentence()));
        if (last.topics().isEmpty()) {
            store.job().problem("the newest point has no topics");
        }
        checkAge(store.job(), store.job().clock().nowMs() - newestMs.getAsLong(), maxAgeMs);
        for (String key : store.keys(RunId.POINTS)) {
            if (RunId.timeMsOf(key) == newestMs.getAsLong()) {
                Point point = store.point(key);
                Holes holes = Holes.find(store, point.outline().indexes(), point.topics());
                if (!holes.isEmpty()) {
                    store.job().problem("in the newest complete point, " + holes.text());
                }
            }
        }
    }

    private static void checkAge(Job job, long ageMs, long maxAgeMs) {
        if (ageMs < -Limits.CLOCK_SKEW_MAX_MS) {
            job.problem("the newest complete point is " + Words.span(-ageMs)
                    + " ahead of this machine's clock, so its age is unknown");
        } else if (ageMs > maxAgeMs) {
            job.problem("the newest complete point with topics is " + Words.span(ageMs) + " old, and --max-age allows "
                    + Words.span(maxAgeMs));
        }
    }

    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add(POINT_ROW.formatted("POINT", "TOPICS", "PARTITIONS", "SIZE", "STATE"));
        rows.forEach(row -> lines.add(row.text()));
        if (!rows.isEmpty()) {
            lines.addAll(GapLines.OF_BACKUP.missing(
                    "Missing in the newest point", rows.getLast().gaps()));
        }
        lines.add("");
        lines.add(TOPIC_ROW.formatted("FIRST POINT", "LAST POINT", "TOPIC"));
        for (Identity topic : topics.keySet().stream()
                .sorted(Comparator.comparing(Identity::name))
                .toList()) {
            LongSummaryStatistics times = topics.get(topic);
            String remark = times.getMax() < rows.getLast().timeMs() ? " (gone since)" : "";
            lines.add(
                    TOPIC_ROW.formatted(Shown.time(times.getMin()), Shown.time(times.getMax()), topic.name() + remark));
        }
        if (removed > 0) {
            lines.add("");
            lines.add("'ottla backup undelete' can bring back " + Words.some(removed, "removed point") + ".");
        }
        return lines;
    }

    public JsonObject toJson() {
        return new JsonObject().put("points", rows, Row::toJson);
    }
}

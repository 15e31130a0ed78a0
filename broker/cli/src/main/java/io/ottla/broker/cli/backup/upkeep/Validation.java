package io.ottla.broker.cli.backup.upkeep;

import io.ottla.broker.cli.backup.format.Index;
import io.ottla.broker.cli.backup.format.Outline;
import io.ottla.broker.cli.backup.format.Pack;
import io.ottla.broker.cli.backup.format.RunId;
import io.ottla.broker.cli.backup.job.Gauge;
import io.ottla.broker.cli.backup.job.Job;
import io.ottla.broker.cli.backup.job.Shown;
import io.ottla.broker.cli.backup.store.BackupStore;
import io.ottla.broker.cli.backup.store.DamageException;
import io.ottla.broker.cli.backup.store.ListedPacks;
import io.ottla.broker.cli.backup.store.PackContent;
import io.ottla.broker.text.Words;
import io.ottla.broker.text.json.JsonObject;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** {@code ottla backup validate}. Each damaged object becomes a problem of the job. For one use. */
public final class Validation {
    private final BackupStore store;
    private final Job job;
    private final boolean isDeep;

    /** The times of the points that name each index. */
    private final Map<Index, LongSummaryStatistics> indexes = new LinkedHashMap<>();

    /** The times of the points that need each damaged object, by its message. */
    private final Map<String, LongSummaryStatistics> damage = new LinkedHashMap<>();

    /** The damage of each pack that was checked. A later index of a pack names no further extent. */
    private final Map<String, Optional<String>> packs = new HashMap<>();

    private int points;
    private long bytes;
    private boolean hasTopics;

    /** @param isDeep true to read the packs, and not only their sizes */
    public Validation(BackupStore store, boolean isDeep) {
        this.store = store;
        this.job = store.job();
        this.isDeep = isDeep;
    }

    public JsonObject run() throws IOException, InterruptedException {
        Listing.forEachPoint(store, this::note);
        if (points > 0 && !hasTopics) {
            job.problem("no point has a topic; check --topics, --exclude and the user's rights");
        }
        ListedPacks listed = new ListedPacks(store);
        for (Index index : indexes.keySet()) {
            check(index, listed);
        }
        checkSpares();
        damage.forEach((message, times) -> job.problem(message + "; the points from " + Shown.time(times.getMin())
                + " to " + Shown.time(times.getMax()) + " need it"));
        int objects = points + indexes.size() + packs.size();
        job.say("Checked " + Words.some(points, "point") + " with " + Words.some(objects, "object") + " and "
                + Shown.bytes(bytes) + ". " + verdict());
        return new JsonObject().put("points", points).put("objects", objects).put("bytes", bytes);
    }

    /** A missing spare is no damage, since release 1.1.0 writes none. */
    private void checkSpares() throws IOException, InterruptedException {
        Set<String> named = indexes.keySet().stream()
                .map(index -> RunId.spareOf(index.key()))
                .collect(Collectors.toSet());
        for (String key : store.keys(RunId.SPARES)) {
            try {
                if (named.contains(key)) {
                    store.packsAt(key);
                } else if (key.equals(RunId.in(key).orElseThrow().keyIn(RunId.SPARES))) {
                    store.outline(key);
                }
            } catch (DamageException ofSpare) {
                job.problem(ofSpare.getMessage() + "; replace it by its namesake in index/ or points/");
            }
        }
    }

    private String verdict() {
        if (!job.problems().isEmpty()) {
            return "'ottla backup create --full' makes a point that needs no earlier object.";
        }
        return isDeep ? "All checksums are right." : "All objects have their sizes. --deep also reads the records.";
    }

    private void note(Outline point) {
        points++;
        hasTopics |= !point.topicIds().isEmpty();
        point.indexes()
                .forEach(index -> indexes.computeIfAbsent(index, first -> new LongSummaryStatistics())
                        .accept(point.timeMs()));
    }

    private void check(Index index, ListedPacks listed) throws IOException, InterruptedException {
        Consumer<String> report = message -> damage.computeIfAbsent(message, first -> new LongSummaryStatistics())
                .combine(indexes.get(index));
        try {
            for (Pack pack : store.packs(index)) {
                if (!packs.containsKey(pack.key())) {
                    packs.put(pack.key(), damageOf(pack, listed));
                    bytes += pack.bytes();
                    job.measure(() -> new Gauge.Reading(
                            packs.size(),
                            listed.count(),
                            "checked " + packs.size() + " of up to " + Words.some(listed.count(), "object")));
                }
                packs.get(pack.key()).ifPresent(report);
            }
        } catch (DamageException ofIndex) {
            report.accept(ofIndex.getMessage());
        }
    }

    private Optional<String> damageOf(Pack pack, ListedPacks listed) throws IOException, InterruptedException {
        Optional<String> known = listed.damageOf(pack).map(ListedPacks.Damage::text);
        return isDeep && known.isEmpty() ? PackContent.read(store, pack).damage() : known;
    }
}

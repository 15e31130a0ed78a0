package io.ottla.broker.cli.backup.store;

import io.ottla.broker.cli.backup.format.Extent;
import io.ottla.broker.cli.backup.format.Index;
import io.ottla.broker.cli.backup.format.Pack;
import io.ottla.broker.cli.backup.format.SavedTopic;
import io.ottla.broker.mirror.transfer.stock.SchemaSigns;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Reads a sample of the saved records, to find the topics that show {@link SchemaSigns}. */
public final class SchemaSample {
    /** A topic with more extents is judged by about this many, which are spread evenly from its first to its last. */
    private static final int EXTENTS_OF_TOPIC_MAX = 8;

    private SchemaSample() {}

    /** Returns the names of the topics with a sign in their settings, or in their records in these indexes. */
    public static Set<String> topicsWithSigns(BackupStore store, List<Index> indexes, Collection<SavedTopic> topics)
            throws IOException, InterruptedException {
        Set<String> found = new TreeSet<>();
        Map<Long, String> names = new HashMap<>();
        for (SavedTopic topic : topics) {
            if (SchemaSigns.inSettings(topic.facts().settings())) {
                found.add(topic.name());
            }
            topic.logs().forEach(log -> names.put(log.copy(), topic.name()));
        }
        Map<String, Long> counts = new HashMap<>();
        for (Index index : indexes) {
            store.salvagedPacks(index).stream()
                    .flatMap(pack -> pack.extents().stream())
                    .filter(extent -> extent.bytes() > 0 && names.containsKey(extent.copy()))
                    .forEach(extent -> counts.merge(names.get(extent.copy()), 1L, Long::sum));
        }
        Map<String, Long> passed = new HashMap<>();
        for (Index index : indexes) {
            for (Pack pack : store.salvagedPacks(index)) {
                List<Extent> sample = new ArrayList<>();
                for (Extent extent : pack.extents()) {
                    String name = names.get(extent.copy());
                    if (extent.bytes() > 0
                            && counts.containsKey(name)
                            && !found.contains(name)
                            && isSampled(passed.merge(name, 1L, Long::sum) - 1, counts.get(name))) {
                        sample.add(extent);
                    }
                }
                withSigns(store, new Pack(pack.key(), pack.bytes(), sample))
                        .forEach(extent -> found.add(names.get(extent.copy())));
            }
        }
        return found;
    }

    private static boolean isSampled(long number, long count) {
        long step = Math.ceilDiv(count, EXTENTS_OF_TOPIC_MAX);
        return number % step == 0 || number == count - 1;
    }

    /** Skips damaged extents, which other checks report. */
    private static List<Extent> withSigns(BackupStore store, Pack sample) throws IOException, InterruptedException {
        if (sample.extents().isEmpty()) {
            return List.of();
        }
        store.job().progress(() -> "looking for the ids of schemas in " + sample.key());
        PackContent content = PackContent.read(store, sample);
        return sample.extents().stream()
                .filter(extent -> !content.damaged().contains(extent)
                        && SchemaSigns.inBatches(content.bytes().get(extent)))
                .toList();
    }
}

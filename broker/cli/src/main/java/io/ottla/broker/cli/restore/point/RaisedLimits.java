package io.ottla.broker.cli.restore.point;

import io.ottla.broker.cli.backup.format.Index;
import io.ottla.broker.cli.backup.format.SavedTopic;
import io.ottla.broker.cli.backup.format.TopicFacts;
import io.ottla.broker.cli.backup.store.BackupStore;
import io.ottla.broker.mirror.transfer.stock.TimeToRead;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Raises the limits by which the cluster would remove restored records before applications have had time to read them. */
final class RaisedLimits {
    private static final String TIME = "retention.ms";
    private static final String SIZE = "retention.bytes";
    private static final String LAG = "min.compaction.lag.ms";

    /** Leaves room for the markers and fillers that a restore adds. */
    private static final long ADDED_BYTES = 64 << 10;

    /** The size of each copy that may exceed its topic's limit. */
    private final Map<Long, Long> sizes = new HashMap<>();

    /** Reads the indexes only if a log may exceed its limit. */
    RaisedLimits(BackupStore store, List<Index> indexes, Collection<SavedTopic> topics)
            throws IOException, InterruptedException {
        Map<Long, Long> starts = new HashMap<>();
        topics.forEach(topic -> topic.logs().stream()
                .filter(log -> log.bytes() > limit(topic, SIZE))
                .forEach(log -> starts.put(log.copy(), log.startOffset())));
        for (Index index : starts.isEmpty() ? List.<Index>of() : indexes) {
            store.salvagedPacks(index).stream()
                    .flatMap(pack -> pack.extents().stream())
                    .filter(extent -> extent.toOffset() > starts.getOrDefault(extent.copy(), Long.MAX_VALUE))
                    .forEach(extent -> sizes.merge(extent.copy(), (long) extent.bytes(), Long::sum));
        }
    }

    /** Returns the new values by key, for a point of this age. */
    Map<String, String> of(SavedTopic topic, long ageMs) {
        Map<String, String> raised = new TreeMap<>();
        TopicFacts facts = topic.facts();
        if (facts.hasCleanupPolicy("delete")) {
            TimeToRead.retentionMs(facts.valueOf(TIME, "-1"), ageMs).ifPresent(ms -> raised.put(TIME, ms));
            // A log exceeds its limit by up to a segment, and the restored one is divided into other segments.
            long bytes = topic.logs().stream()
                    .mapToLong(log -> sizes.getOrDefault(log.copy(), 0L))
                    .reduce(0, Math::max);
            if (bytes > limit(topic, SIZE)) {
                raised.put(SIZE, Long.toString(bytes + ADDED_BYTES));
            }
        }
        if (facts.hasCleanupPolicy("compact") && limit(topic, LAG) > 0) {
            TimeToRead.retentionMs(facts.valueOf(LAG, "-1"), ageMs)
                    .map(ms -> Math.min(Long.parseLong(ms), limit(topic, "max.compaction.lag.ms")))
                    .filter(ms -> ms > limit(topic, LAG))
                    .ifPresent(ms -> raised.put(LAG, ms.toString()));
        }
        return raised;
    }

    private static long limit(SavedTopic topic, String key) {
        long value = Long.parseLong(topic.facts().valueOf(key, "-1").strip());
        return value < 0 ? Long.MAX_VALUE : value;
    }
}

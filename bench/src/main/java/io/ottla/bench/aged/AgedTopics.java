package io.ottla.bench.aged;

import io.ottla.testkit.aged.AgedLog;
import io.ottla.testkit.aged.Content;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** The topics of an aged cluster. The compacted logs together are larger than the free room of a disk. */
public record AgedTopics(AgedSize size, long seed, long nowMs) {
    /** Matches the names of all but the internal topic. */
    public static final String NAMES = "aged-.*";

    /** The nodes need this as {@code offsets.topic.num.partitions}. */
    public static final int OFFSETS_PARTITIONS = 3;

    static final String OFFSETS = "__consumer_offsets";

    /** About as many as a rolling restart in each month leaves. */
    private static final int EPOCHS = 72;

    private static final int VALUE_BYTES = 2_000;

    public List<AgedTopic> all() {
        long expiredMs = nowMs - Duration.ofDays(2).toMillis();
        AgedTopic events = events();
        IntFunction<Content> offsets = partition -> Content.offsets(
                partition, OFFSETS_PARTITIONS, events.name(), events.logs().size());
        return List.of(
                events,
                keys(),
                topic(
                        "aged-transactions",
                        "delete",
                        logs(3, 0.05, expiredMs, partition -> Content.transactions(VALUE_BYTES / 4))),
                topic("aged-producers", "delete", logs(1, 0.027, expiredMs, partition -> Content.expiredProducers())),
                topic(OFFSETS, "compact", logs(OFFSETS_PARTITIONS, 0.003, nowMs, offsets)));
    }

    public AgedTopic events() {
        return topic("aged-events", "delete", logs(12, 0.62, nowMs, partition -> Content.events(VALUE_BYTES)));
    }

    public AgedTopic keys() {
        return topic("aged-keys", "compact", logs(8, 0.30, nowMs, partition -> Content.movedKeys(VALUE_BYTES)));
    }

    /** A further topic, whose only partition has this many tiny segments. All are over a month old. */
    public AgedTopic ofSegments(int segments) {
        long sizeBytes = (long) segments * Content.SMALL_BATCH_BYTES;
        long endMs = nowMs - Duration.ofDays(31).toMillis();
        return topic(
                "aged-segments-" + segments,
                "delete",
                List.of(new AgedLog(Content.expiredProducers(), sizeBytes, 1, 1, endMs, seed)));
    }

    private AgedTopic topic(String name, String policy, List<AgedLog> logs) {
        Map<String, String> configs = new TreeMap<>(Map.of("cleanup.policy", policy, "retention.ms", "-1"));
        configs.put("segment.bytes", Integer.toString(size.segmentBytes()));
        if (!name.equals(OFFSETS)) {
            // A copy rolls by the records' timestamps. With a broker's default of seconds, each old batch would get a
            // segment.
            configs.put("segment.ms", Long.toString(Duration.ofDays(7).toMillis()));
        }
        return new AgedTopic(name, configs, logs);
    }

    private List<AgedLog> logs(int partitions, double share, long endMs, IntFunction<Content> contents) {
        long sizeBytes = (long) (size.bytes() * share / partitions);
        return IntStream.range(0, partitions)
                .mapToObj(partition -> new AgedLog(
                        contents.apply(partition),
                        sizeBytes,
                        size.segmentBytes(),
                        EPOCHS,
                        endMs,
                        seed * partitions + partition))
                .toList();
    }
}

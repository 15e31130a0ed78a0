package io.ottla.broker.cli.move;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Adds up what a broker's state would take of Ottla's budget. */
final class StateTally {
    /** The weights are those of the budget, rounded up. A producer is taken to have five batches. */
    enum Item {
        TOPICS("topics", 1_400),
        PARTITIONS("partitions", 220),
        REPLICAS("replicas", 2_700),
        SEGMENTS("segments", 1_000),
        PRODUCERS("producers", 80),
        GROUPS("groups", 2_000),
        MEMBERS("members", 2_000),
        OFFSETS("offsets", 220),
        TRANSACTIONAL_IDS("transactional ids", 400);

        private final String words;
        private final int bytes;

        Item(String words, int bytes) {
            this.words = words;
            this.bytes = bytes;
        }
    }

    private final Map<Item, Long> counts = new EnumMap<>(Item.class);
    private final Map<Item, String> gaps = new EnumMap<>(Item.class);
    private long bytes;

    void add(Item item, long count) {
        counts.merge(item, count, Long::sum);
        bytes += count * item.bytes;
    }

    /** Adds what comes on top of an item's weight, such as its name. */
    void addBytes(long more) {
        bytes += more;
    }

    void noteGap(Item item, String reason) {
        gaps.putIfAbsent(item, reason);
    }

    long bytes() {
        return bytes;
    }

    List<String> gaps() {
        return gaps.entrySet().stream()
                .map(gap -> "not all " + gap.getKey().words + " are counted for the heap: " + gap.getValue())
                .toList();
    }

    /** Such as {@code topics: 3, partitions: 52}. */
    String counts() {
        return counts.entrySet().stream()
                .map(count -> count.getKey().words + ": " + count.getValue())
                .collect(Collectors.joining(", "));
    }
}

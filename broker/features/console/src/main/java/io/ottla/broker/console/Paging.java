package io.ottla.broker.console;

import io.ottla.broker.text.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The offsets that a page of messages covers in each partition. The next older page ends where these begin, and the next
 * newer page begins where they end. So pages neither repeat nor skip a message. Made for one request.
 */
final class Paging {
    private final Map<Integer, Covered> partitions = new TreeMap<>();

    /** A page has the offsets {@code from} to before {@code to}, of a log with {@code start} to before {@code end}. */
    private record Covered(long start, long from, long to, long end) {}

    void cover(int partition, long start, long from, long to, long end) {
        partitions.put(partition, new Covered(start, from, to, end));
    }

    /** Keeps the place of a partition whose offsets are unknown, so that a later page can go on there. */
    void keep(int partition, long offset) {
        partitions.putIfAbsent(partition, new Covered(0, offset, offset, Long.MAX_VALUE));
    }

    /** Leaves this message and all before it to older pages. */
    void leaveToOlder(int partition, long offset) {
        partitions.computeIfPresent(
                partition, (unused, it) -> new Covered(it.start, Math.max(it.from, offset + 1), it.to, it.end));
    }

    /** Leaves this message and all after it to newer pages. */
    void leaveToNewer(int partition, long offset) {
        partitions.computeIfPresent(
                partition, (unused, it) -> new Covered(it.start, it.from, Math.min(it.to, offset), it.end));
    }

    /** Adds {@code older} and {@code newer}. The latter also names partitions at their end, which may grow. */
    JsonObject addTo(JsonObject page) {
        var older = partitions.entrySet().stream()
                .filter(each -> each.getValue().from > each.getValue().start)
                .toList();
        boolean hasNewer = partitions.values().stream().anyMatch(each -> each.to < each.end);
        return page.put("older", older, each -> place(each.getKey(), each.getValue().from))
                .put(
                        "newer",
                        hasNewer ? List.copyOf(partitions.entrySet()) : List.<Map.Entry<Integer, Covered>>of(),
                        each -> place(each.getKey(), each.getValue().to));
    }

    private static JsonObject place(int partition, long offset) {
        return new JsonObject().put("partition", partition).put("offset", offset);
    }
}

package io.ottla.broker.provision.offset;

import io.ottla.storage.TopicPartition;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/**
 * The place to which a reset moves a group.
 *
 * @param value a timestamp, an offset or a signed number of offsets, according to the kind
 */
public record ResetTarget(Kind kind, long value) {
    public static final ResetTarget EARLIEST = new ResetTarget(Kind.EARLIEST, 0);
    public static final ResetTarget LATEST = new ResetTarget(Kind.LATEST, 0);

    public enum Kind {
        EARLIEST,
        LATEST,
        TIME,
        OFFSET,
        SHIFT
    }

    /**
     * Returns the wanted offsets, which may lie outside the logs. A shift leaves out the partitions without an offset.
     *
     * @param present the group's offsets
     */
    Map<TopicPartition, Long> offsetsIn(TopicLogs logs, Map<TopicPartition, Long> present) throws IOException {
        Map<TopicPartition, Long> offsets = new TreeMap<>(kind == Kind.TIME ? logs.offsets(value) : present);
        offsets.keySet().retainAll(logs.partitions().keySet());
        if (kind != Kind.SHIFT) {
            logs.partitions().keySet().forEach(partition -> offsets.putIfAbsent(partition, 0L));
        }
        offsets.replaceAll((partition, found) -> switch (kind) {
            case EARLIEST -> 0L;
            case LATEST -> Long.MAX_VALUE;
            case TIME -> found < 0 ? Long.MAX_VALUE : found;
            case OFFSET -> value;
            case SHIFT -> found + Math.min(value, Long.MAX_VALUE - found);
        });
        return offsets;
    }
}

package io.ottla.broker.status.hot;

import io.ottla.broker.peer.client.LedPartition;
import io.ottla.storage.TopicPartition;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The offsets that a topic has gained in the last {@code spanMs}.
 *
 * @param ranges for each partition whose leader has answered
 */
record TopicWrites(String name, int partitionCount, long spanMs, Map<LedPartition, OffsetRange> ranges) {
    private static final double HOT_FACTOR = 1.5;

    /** Without keys, producers stay with a partition for whole batches. So the shares vary more. */
    private static final double KEYLESS_HOT_FACTOR = 2.5;

    private static final double DEVIATIONS_BY_CHANCE = 4;
    private static final double RECORDS_BY_CHANCE = 5;

    /** Fewer records may be one batch of a producer without keys, or a few that were typed. */
    private static final double RECORDS_MIN = 30;

    long offsets() {
        return ranges.values().stream().mapToLong(OffsetRange::size).sum();
    }

    double offsetsPerMs() {
        return (double) offsets() / spanMs;
    }

    /** Tells if a partition with this share gets far more than the others on average, and more than chance explains. */
    boolean isHot(double share) {
        return exceedsOthers(share, HOT_FACTOR);
    }

    boolean isHotWithoutKeys(double share) {
        return exceedsOthers(share, KEYLESS_HOT_FACTOR);
    }

    private boolean exceedsOthers(double share, double factor) {
        if (ranges.size() < 2 || offsets() < RECORDS_MIN) {
            return false;
        }
        double own = share * offsets();
        double usual = (offsets() - own) / (ranges.size() - 1);
        return own >= factor * usual && own - usual > DEVIATIONS_BY_CHANCE * Math.sqrt(usual) + RECORDS_BY_CHANCE;
    }

    /** Tells if the offsets alone show a hot partition. */
    boolean isSkewed() {
        long most = ranges.values().stream().mapToLong(OffsetRange::size).max().orElse(0);
        return isHot((double) most / offsets());
    }

    /** The same topic over a longer time, in which some partitions have earlier offsets. */
    TopicWrites since(long longerSpanMs, Map<TopicPartition, Long> starts) {
        Map<LedPartition, OffsetRange> longer = new LinkedHashMap<>(ranges);
        longer.replaceAll((source, range) -> new OffsetRange(
                Math.min(range.start(), starts.getOrDefault(source.partition(), range.start())), range.end()));
        return new TopicWrites(name, partitionCount, longerSpanMs, longer);
    }
}

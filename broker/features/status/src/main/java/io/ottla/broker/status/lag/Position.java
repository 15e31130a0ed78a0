package io.ottla.broker.status.lag;

import io.ottla.storage.TopicPartition;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongBinaryOperator;

/**
 * The progress of a group in a partition.
 *
 * @param lag the number of records that the group has not committed; empty while no leader tells where the
 *     partition ends
 * @param lagMs the age of the oldest such record; empty if it was not looked up
 */
public record Position(TopicPartition partition, long committed, OptionalLong lag, OptionalLong lagMs) {
    /** A partition without a commit. The lag is unknown if it has records, since a consumer may have begun at the end. */
    public static Position uncommitted(TopicPartition partition, boolean hasRecords) {
        OptionalLong lag = hasRecords ? OptionalLong.empty() : OptionalLong.of(0);
        return new Position(partition, -1, lag, lag);
    }

    /**
     * The lag in several partitions, as far as it is known. Empty rather than 0 if it is unknown in one of them.
     */
    public static OptionalLong lag(List<Position> positions) {
        return combine(positions.stream().map(Position::lag).toList(), Long::sum);
    }

    /** The highest known age in several partitions. Empty rather than 0 if it is unknown in one of them. */
    public static OptionalLong lagMs(List<Position> positions) {
        return combine(positions.stream().map(Position::lagMs).toList(), Math::max);
    }

    private static OptionalLong combine(List<OptionalLong> values, LongBinaryOperator together) {
        long known = values.stream().mapToLong(value -> value.orElse(0)).reduce(0, together);
        return known == 0 && values.contains(OptionalLong.empty()) ? OptionalLong.empty() : OptionalLong.of(known);
    }
}

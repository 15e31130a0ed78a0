package io.ottla.broker.mirror.report;

import java.util.Collection;
import java.util.List;

/**
 * The state of several partitions together. Those that have stopped add nothing to the lag.
 *
 * @param lagMs the longest lag
 */
public record MirrorSums(
        int partitions, int stopped, long lagRecords, long lagMs, long missedOffsets, long skippedOffsets) {
    public static MirrorSums of(Collection<PartitionReport> all) {
        List<PartitionReport> running =
                all.stream().filter(one -> one.stopped().isEmpty()).toList();
        return new MirrorSums(
                all.size(),
                all.size() - running.size(),
                running.stream().mapToLong(PartitionReport::lagRecords).sum(),
                running.stream().mapToLong(PartitionReport::lagMs).max().orElse(0),
                all.stream().mapToLong(PartitionReport::missedOffsets).sum(),
                all.stream().mapToLong(PartitionReport::skippedOffsets).sum());
    }
}

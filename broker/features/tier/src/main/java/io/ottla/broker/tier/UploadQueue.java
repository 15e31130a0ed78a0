package io.ottla.broker.tier;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.log.TierConfig;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.log.tier.ClosedSegment;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The closed segments of a partition that are not uploaded, and whose copy lag is over (KIP-1241). Owned by the shard. */
final class UploadQueue {
    /** The steady time at which each segment became due, by base offset. Its records may be much older. */
    private final NavigableMap<Long, Long> dueSinceMs = new TreeMap<>();

    private List<ClosedSegment> due = List.of();

    void update(Partition partition, ShardTurn turn) {
        TierConfig config = partition.settings().log().tier();
        due = config.isCopyDisabled() ? List.of() : due(partition.log(), config, turn.nowMs());
        dueSinceMs
                .headMap(first().map(ClosedSegment::baseOffset).orElse(Long.MAX_VALUE))
                .clear();
        due.forEach(segment -> dueSinceMs.putIfAbsent(segment.baseOffset(), turn.steadyMs()));
    }

    private static List<ClosedSegment> due(PartitionLog log, TierConfig config, long nowMs) {
        long fromOffset = Math.max(log.tier().tieredOffset(), log.tier().localStartOffset());
        List<ClosedSegment> closed = log.tier().closedFrom(fromOffset);
        if (closed.isEmpty() || config.copyLagMs() == 0) {
            return closed;
        }
        long laterBytes = log.sizeBytes() - bytesOf(log.tier().closedFrom(0)) + bytesOf(closed);
        List<ClosedSegment> found = new ArrayList<>();
        for (ClosedSegment segment : closed) {
            laterBytes -= segment.sizeBytes();
            if (!isLagOver(config, nowMs - segment.newestMs(), laterBytes)) {
                break;
            }
            found.add(segment);
        }
        return found;
    }

    /** As in Kafka, a timestamp from the future holds no segment back. */
    private static boolean isLagOver(TierConfig config, long ageMs, long laterBytes) {
        return (config.copyLagMs() >= 0 && (ageMs < 0 || ageMs >= config.copyLagMs()))
                || (config.copyLagBytes() >= 0 && laterBytes >= config.copyLagBytes());
    }

    Optional<ClosedSegment> first() {
        return due.stream().findFirst();
    }

    TierSnapshot.Backlog backlog(ShardTurn turn) {
        return due.isEmpty()
                ? TierSnapshot.Backlog.NONE
                : new TierSnapshot.Backlog(
                        due.size(),
                        bytesOf(due),
                        turn.steadyMs() - dueSinceMs.firstEntry().getValue());
    }

    private static long bytesOf(List<ClosedSegment> segments) {
        return segments.stream().mapToLong(ClosedSegment::sizeBytes).sum();
    }
}

package io.ottla.broker.data.partition;

import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.segment.BatchOutline;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/**
 * Tells each reader of a log where records may be missing that another replica can bring back. A reader must wait
 * there, since it would take the missing records for a gap and never return to them. Owned by a shard.
 *
 * <ul>
 *   <li>damage, if the partition has other replicas and its records are not given up;
 *   <li>a gap between segments that is in doubt;
 *   <li>the part of a log in which a rebuild has yet to bring back values or tombstones.
 * </ul>
 */
final class MissingOffsets {
    static final long NO_LIMIT = Long.MAX_VALUE;

    private ColdReadGate.Skips skips = (_, _, _) -> false;

    void skipBy(ColdReadGate.Skips decider) {
        skips = decider;
    }

    /**
     * The ranges that end after {@code offset}, ascending.
     *
     * @param isForRepair a follower that is being rebuilt may have the last sound copy of a batch, so it serves repairs
     */
    private List<OffsetRange> from(long offset, Partition partition, boolean isForRepair) {
        PartitionLog log = partition.log();
        if (!log.health().mayLackRecords()) {
            return List.of();
        }
        List<OffsetRange> ranges = new ArrayList<>(log.health().doubtedGaps());
        if (partition.leadership().replicated()) {
            log.health().damage().stream()
                    .filter(damage -> !skips.allows(partition, damage, Math.max(offset, damage.fromOffset())))
                    .forEach(ranges::add);
            if (partition.leadership().leads() || !isForRepair) {
                log.rebuilds().unfitRange().ifPresent(ranges::add);
            }
        }
        ranges.removeIf(range -> range.toOffset() <= offset);
        ranges.sort(Comparator.comparingLong(OffsetRange::fromOffset));
        return List.copyOf(ranges);
    }

    /** The offset at which a reader from {@code offset} on must wait; {@link #NO_LIMIT} if there is none. */
    long limitOf(PartitionReader reader, Partition partition, long offset) {
        List<OffsetRange> ranges = from(offset, partition, reader.isForRepair());
        // A leader asks its follower for any batch that it has.
        return ranges.isEmpty() || reader.isLeaderOf(partition)
                ? NO_LIMIT
                : Math.max(offset, ranges.getFirst().fromOffset());
    }

    /** Lowers {@code maxBytes} so that a read ends before {@code limitOffset}. Empty if no batch comes before that. */
    static Optional<Integer> bytesBelow(long limitOffset, PartitionLog log, long startOffset, int maxBytes) {
        if (startOffset >= limitOffset) {
            return Optional.empty();
        }
        var walk = new Predicate<BatchOutline>() {
            long bytes;
            boolean isAtLimit;

            @Override
            public boolean test(BatchOutline batch) {
                isAtLimit = batch.baseOffset() >= limitOffset;
                bytes += isAtLimit ? 0 : batch.sizeInBytes();
                return !isAtLimit && bytes < maxBytes;
            }
        };
        log.walk().from(startOffset, walk);
        return walk.bytes == 0 ? Optional.empty() : Optional.of(walk.isAtLimit ? (int) walk.bytes : maxBytes);
    }

    /** True if a missing record may come before {@code foundOffset}, and match a search by time too. */
    boolean mayMatchBefore(long foundOffset, Partition partition) {
        return from(0, partition, false).stream()
                .anyMatch(range -> range.fromOffset() < foundOffset && !isOlder(range, foundOffset, partition.log()));
    }

    /** True if a missing record may have a larger timestamp than the one at {@code foundOffset}. */
    boolean mayExceed(long foundOffset, Partition partition) {
        return from(0, partition, false).stream().anyMatch(range -> !isOlder(range, foundOffset, partition.log()));
    }

    /**
     * True for damage if a batch lies between it and the found record. That batch is too old for the search, so the
     * damaged records count as too old as well. Damage can last until an operator acts, and must not stop all searches.
     */
    private static boolean isOlder(OffsetRange range, long foundOffset, PartitionLog log) {
        AtomicBoolean hasBatchBetween = new AtomicBoolean();
        if (log.health().damage().contains(range)) {
            log.walk().from(range.toOffset(), first -> {
                hasBatchBetween.set(first.lastOffset() < foundOffset);
                return false;
            });
        }
        return hasBatchBetween.get();
    }
}

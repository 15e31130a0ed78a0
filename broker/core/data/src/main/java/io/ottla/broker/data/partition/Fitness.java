package io.ottla.broker.data.partition;

import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.message.FetchResponse;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How well a replica could lead. A follower tells this in each response to a fetch of its leader, in a tagged field.
 * Kafka and releases up to 1.4.0 send none.
 *
 * <pre>
 *   │ unapplied offset: int64 │ lacked offsets: int64 │ writes: int8 │
 * </pre>
 *
 * @param unappliedOffset the first offset at which a compacted log may have lost a tombstone before applying it; {@link
 *     Long#MAX_VALUE} if there is none. A replica that has applied and removed the tombstone cannot deliver it, and has to lead
 * @param lackedOffsets the number of offsets that the replica is known to be unable to read
 * @param writes how the replica's disk takes writes
 */
public record Fitness(long unappliedOffset, long lackedOffsets, Writes writes) {
    public static final Fitness FULLY_FIT = new Fitness(Long.MAX_VALUE, 0, Writes.QUICK);

    /** Sorts the replica with the best records first. */
    public static final Comparator<Fitness> BY_RECORDS =
            Comparator.comparingLong(Fitness::unappliedOffset).reversed().thenComparingLong(Fitness::lackedOffsets);

    private static final int BYTES = 2 * Long.BYTES + 1;

    /** From the worst to the best. */
    public enum Writes {
        /** The disk is full or hangs, or has yet to pass a probe. */
        NONE,
        SLOW,
        QUICK;

        /** The index is the sent code. */
        private static final List<Writes> CODES = List.of(NONE, SLOW, QUICK);

        private static Writes of(byte code) {
            return CODES.get(Math.clamp(code, 0, CODES.size() - 1));
        }
    }

    /** Called on the partition's shard. */
    public static Fitness of(Partition partition, RecordSources sources, Writes ofDisk, long nowMs) {
        PartitionLog log = partition.log();
        Writes writes = log.space().isShort(nowMs) ? Writes.NONE : ofDisk;
        RemoteRecords remote = sources.remote();
        boolean lacksStore = remote != null && partition.settings().isTiered() && remote.isOutOfReach();
        // Only the store can tell where an empty log ends.
        if (log.rebuilds().unfitRange().isPresent() || (lacksStore && log.logStartOffset() == log.logEndOffset())) {
            return new Fitness(0, Long.MAX_VALUE, writes);
        }
        List<OffsetRange> lacked = Stream.concat(log.health().damage().stream(), log.health().doubtedGaps().stream())
                .toList();
        long inLog = lacked.stream()
                .mapToLong(range -> Math.max(1, Math.min(range.toOffset(), log.logEndOffset()) - range.fromOffset()))
                .sum();
        long inStore = lacksStore ? log.tier().localStartOffset() - log.logStartOffset() : 0;
        // A rebuild holds up readers at open transactions, however far it has come.
        long inRebuild = log.health().rebuild().isPresent() ? 1 : 0;
        long inDoubt = doubtsItsTombstones(partition, lacked) ? 1 : 0;
        return new Fitness(unappliedOffsetOf(partition, lacked), inLog + inStore + inRebuild + inDoubt, writes);
    }

    /**
     * True if the log may have removed tombstones that it has not applied, as after a restore of its directory. Its repair must
     * then refuse values that a replica with the same damage can take.
     */
    private static boolean doubtsItsTombstones(Partition partition, List<OffsetRange> lacked) {
        return CompactionNews.of(partition)
                .map(CompactionNews::marks)
                .filter(marks -> marks.removedOffset() > marks.cleanedOffset())
                .filter(marks -> lacked.stream().anyMatch(range -> range.fromOffset() < marks.removedOffset()))
                .isPresent();
    }

    private static long unappliedOffsetOf(Partition partition, List<OffsetRange> lacked) {
        return CompactionNews.of(partition).stream()
                .map(news -> news.marks().cleanedOffset())
                .flatMapToLong(cleanedOffset -> lacked.stream()
                        .filter(range -> range.toOffset() > cleanedOffset)
                        .mapToLong(range -> Math.max(range.fromOffset(), cleanedOffset)))
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** The same, for a replica that is known to lack a record. */
    public Fitness lackingAny() {
        return new Fitness(unappliedOffset, Math.max(1, lackedOffsets), writes);
    }

    /** A later release may add numbers. A field that is too short counts as absent. */
    public static Optional<Fitness> in(FetchResponse.PartitionData data) {
        return data.unknownTaggedFields().stream()
                .filter(field -> field.tag() == PrivateTags.FITNESS && field.data().length >= BYTES)
                .findFirst()
                .map(field -> ByteBuffer.wrap(field.data()))
                .map(in -> new Fitness(in.getLong(), in.getLong(), Writes.of(in.get())));
    }

    public RawTaggedField toField() {
        ByteBuffer out = ByteBuffer.allocate(BYTES)
                .putLong(unappliedOffset)
                .putLong(lackedOffsets)
                .put((byte) Writes.CODES.indexOf(writes));
        return new RawTaggedField(PrivateTags.FITNESS, out.array());
    }
}

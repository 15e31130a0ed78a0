package io.ottla.broker.data.partition;

import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.log.read.FoundOffset;
import io.ottla.storage.log.read.TimestampSearch;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;

/** Leads the readers of one shard to the tier that has their records. Owned by the shard. */
public final class RecordSources {
    private RemoteRecords remote;

    /** Adds tiered storage, before clients get in. */
    public void add(RemoteRecords records) {
        remote = records;
    }

    /** Null on a broker without tiered storage. There, no offset is remote and all answers are ready. */
    public RemoteRecords remote() {
        return remote;
    }

    /** True if only tiered storage has the record at this offset. */
    public boolean isRemote(Partition partition, long offset) {
        return remote != null && isBelowLocalStart(partition, offset);
    }

    /** True if the offset is in a tiered log, but not in its local part. */
    public static boolean isBelowLocalStart(Partition partition, long offset) {
        return partition.settings().isTiered()
                && offset >= partition.log().logStartOffset()
                && offset < partition.log().tier().localStartOffset();
    }

    public Arrival<Batches> batchesAt(Partition partition, long offset, Isolation isolation) {
        return isRemote(partition, offset)
                ? remote.batchesAt(partition, offset, isolation)
                : Arrival.of(new LocalBatches(partition.log(), offset, partition.bound(isolation)));
    }

    /** Like {@link io.ottla.storage.log.read.OffsetSearch#firstAtOrAfter}, in both tiers. */
    public Arrival<TimestampSearch> firstAtOrAfter(Partition partition, long timestampMs, long fromOffset) {
        long startOffset = Math.max(fromOffset, partition.log().logStartOffset());
        return isRemote(partition, startOffset)
                ? remote.firstAtOrAfter(partition, timestampMs, startOffset)
                : Arrival.of(searchLocally(partition, timestampMs, startOffset));
    }

    private static TimestampSearch searchLocally(Partition partition, long timestampMs, long startOffset) {
        PartitionLog log = partition.log();
        TimestampSearch result = log.search().firstAtOrAfter(timestampMs, startOffset);
        boolean awaitsRepair = log.health().isDamaged()
                && partition.leadership().replicated()
                && !partition.settings().acceptsLoss();
        if (!awaitsRepair || result instanceof TimestampSearch.Unfinished) {
            return result;
        }
        long foundOffset =
                result instanceof TimestampSearch.Found found ? found.record().offset() : log.logEndOffset();
        return followsDamage(log, foundOffset) ? new TimestampSearch.BehindDamage() : result;
    }

    /** True if no sound batch lies between damage and this offset. Compaction may have left a gap there. */
    private static boolean followsDamage(PartitionLog log, long offset) {
        OptionalLong damageEndOffset = log.health().damage().stream()
                .filter(range -> range.fromOffset() < offset)
                .mapToLong(OffsetRange::toOffset)
                .max();
        AtomicBoolean follows = new AtomicBoolean(damageEndOffset.isPresent());
        damageEndOffset.ifPresent(endOffset -> log.walk().from(endOffset, first -> {
            follows.set(first.lastOffset() >= offset);
            return false;
        }));
        return follows.get();
    }

    /** Like {@link io.ottla.storage.log.read.OffsetSearch#maxTimestamp}, in both tiers. */
    public Arrival<Optional<FoundOffset>> maxTimestamp(Partition partition) {
        Optional<FoundOffset> local = partition.log().search().maxTimestamp();
        return isRemote(partition, partition.log().logStartOffset())
                ? remote.maxTimestamp(partition, local)
                : Arrival.of(local);
    }
}

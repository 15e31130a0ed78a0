package io.ottla.broker.data.partition;

import io.ottla.storage.log.read.FoundOffset;
import io.ottla.storage.log.read.TimestampSearch;
import java.util.Optional;

/** Leads the readers of one shard to the tier that has their records. Owned by the shard. */
public final class RecordSources {
    private final MissingOffsets missing = new MissingOffsets();
    private RemoteRecords remote;

    MissingOffsets missing() {
        return missing;
    }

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

    private TimestampSearch searchLocally(Partition partition, long timestampMs, long startOffset) {
        TimestampSearch result = partition.log().search().firstAtOrAfter(timestampMs, startOffset);
        long foundOffset = result instanceof TimestampSearch.Found(FoundOffset record)
                ? record.offset()
                : partition.log().logEndOffset();
        return result instanceof TimestampSearch.Unfinished || !missing.mayMatchBefore(foundOffset, partition)
                ? result
                : new TimestampSearch.AwaitsRepair();
    }

    /** Like {@link io.ottla.storage.log.read.OffsetSearch#maxTimestamp}, in both tiers. */
    public Arrival<TimestampSearch> maxTimestamp(Partition partition) {
        Optional<FoundOffset> local = partition.log().search().maxTimestamp();
        if (missing.mayExceed(local.map(FoundOffset::offset).orElse(-1L), partition)) {
            return Arrival.of(new TimestampSearch.AwaitsRepair());
        }
        Arrival<Optional<FoundOffset>> newest =
                isRemote(partition, partition.log().logStartOffset())
                        ? remote.maxTimestamp(partition, local)
                        : Arrival.of(local);
        return newest.then(found -> Arrival.of(
                found.<TimestampSearch>map(TimestampSearch.Found::new).orElseGet(TimestampSearch.NothingFound::new)));
    }
}

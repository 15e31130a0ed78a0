package io.ottla.broker.tier.follow;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionWatcher;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.epoch.EpochEntry;
import io.ottla.storage.epoch.LeaderEpochCache;
import io.ottla.storage.log.LogPast;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.remote.RemoteCatalog;
import io.ottla.storage.remote.RemoteSegment;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/**
 * Takes the leader epochs of remote records from the bucket, if a log has lost its file of epochs. A recovery finds only
 * those of the batches on disk, and no remote segment would match the log. Owned by a shard.
 */
final class LostEpochs implements PartitionWatcher {
    private final ShardBucket bucket;
    private final ShardTurn turn;
    private final Set<Partition> searching = new HashSet<>();

    LostEpochs(ShardBucket bucket, ShardTurn turn) {
        this.bucket = bucket;
        this.turn = turn;
    }

    @Override
    public boolean watches(String topic) {
        return true;
    }

    @Override
    public void led(Partition partition, ShardTurn now) {
        search(partition, 0);
    }

    @Override
    public void gone(TopicPartition name) {
        // A search ends by itself.
    }

    private void search(Partition partition, int failures) {
        PartitionLog log = partition.log();
        if (!log.tier().hasRemotePart()
                || log.epochs().at(log.logStartOffset()).isPresent()
                || !searching.add(partition)) {
            return;
        }
        Consumer<String> failed =
                reason -> bucket.retry(failures + 1, turn, () -> end(partition, () -> search(partition, failures + 1)));
        bucket.list(partition, listing -> read(partition, listing.catalog(), failed), failed);
    }

    /** Of several branches that lead up to the first known epoch, the latest has replaced the others. */
    private void read(Partition partition, RemoteCatalog catalog, Consumer<String> failed) {
        EpochEntry known = firstKnown(partition.log());
        ToIntFunction<RemoteSegment> epochBefore = segment -> epochAt(segment, known.startOffset() - 1);
        catalog.segments().stream()
                .filter(segment ->
                        epochBefore.applyAsInt(segment) >= 0 && epochBefore.applyAsInt(segment) <= known.epoch())
                .max(Comparator.comparingInt(epochBefore))
                .ifPresentOrElse(
                        segment -> bucket.readPast(
                                segment,
                                segment.lastEpoch(),
                                past -> end(partition, () -> add(partition, past, known)),
                                failed),
                        () -> searching.remove(partition));
    }

    private void add(Partition partition, LogPast past, EpochEntry known) {
        if (firstKnown(partition.log()).equals(known)) {
            partition
                    .log()
                    .tier()
                    .addEarlierEpochs(past.epochs().stream()
                            .filter(entry -> entry.startOffset() < known.startOffset())
                            .toList());
        }
        // The segment may be from a leader that had lost its epochs too.
        search(partition, 0);
    }

    private void end(Partition partition, Runnable next) {
        searching.remove(partition);
        bucket.ifOpen(partition, turn, next);
    }

    private static EpochEntry firstKnown(PartitionLog log) {
        return log.epochs().entries().stream()
                .findFirst()
                .orElse(new EpochEntry(Integer.MAX_VALUE, log.tier().localStartOffset()));
    }

    /** Negative if the segment has no record with an epoch there. */
    private static int epochAt(RemoteSegment segment, long offset) {
        return offset < segment.nextOffset()
                ? new LeaderEpochCache(segment.epochs()).epochForOffset(offset).orElse(-1)
                : -1;
    }
}

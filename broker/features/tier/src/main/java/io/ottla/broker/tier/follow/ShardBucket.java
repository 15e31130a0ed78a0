package io.ottla.broker.tier.follow;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionFailures;
import io.ottla.broker.data.partition.PartitionLifecycle;
import io.ottla.broker.data.partition.PartitionReceiver;
import io.ottla.broker.data.partition.PartitionTable;
import io.ottla.broker.data.partition.RetentionSteps;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.broker.tier.Lane;
import io.ottla.broker.tier.Tiering;
import io.ottla.storage.Moment;
import io.ottla.storage.disk.RefusalReason;
import io.ottla.storage.epoch.EpochEntry;
import io.ottla.storage.epoch.LeaderEpochCache;
import io.ottla.storage.log.LeaderEpochCheckpoint;
import io.ottla.storage.log.LogPast;
import io.ottla.storage.producer.ProducerSnapshot;
import io.ottla.storage.remote.Era;
import io.ottla.storage.remote.IndexKind;
import io.ottla.storage.remote.RemoteListing;
import io.ottla.storage.remote.RemoteSegment;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** The bucket, for the partitions of one shard. Used and answered on that shard. A failure comes with its reason. */
record ShardBucket(
        Tiering tiering,
        PartitionTable table,
        PartitionFailures failures,
        RetentionSteps retention,
        PartitionLifecycle lifecycle,
        RandomGenerator random) {
    static ShardBucket of(Tiering tiering, ShardWiring wiring) {
        return new ShardBucket(
                tiering,
                wiring.table(),
                wiring.failures(),
                wiring.retention(),
                wiring.lifecycle(),
                wiring.environment().random());
    }

    void list(Partition partition, Consumer<RemoteListing> done, Consumer<String> failed) {
        tiering.on(table.shard())
                .list(
                        partition,
                        listing -> listing.ifPresentOrElse(
                                done, () -> failed.accept("its segments in the bucket cannot be listed")));
    }

    /** Downloads the log up to a segment's end, for a replica in {@code leaderEpoch}. The result starts at offset 0. */
    void readPast(RemoteSegment segment, int leaderEpoch, Consumer<LogPast> done, Consumer<String> failed) {
        tiering.run(
                Lane.FOLLOW,
                table.shard(),
                waiting -> new LogPast(
                        0,
                        segment.nextOffset(),
                        epochsUpTo(segment),
                        Era.producersFor(producersAfter(segment), segment.lastEpoch(), leaderEpoch)),
                done,
                failure -> failed.accept("the object " + tiering.bucket().keys().indexes(segment) + " cannot be read: "
                        + (failure instanceof IOException refused ? RefusalReason.of(refused) : failure)));
    }

    private List<EpochEntry> epochsUpTo(RemoteSegment segment) throws IOException {
        var epochs = new LeaderEpochCache(
                LeaderEpochCheckpoint.decode(tiering.bucket().index(segment, IndexKind.LEADER_EPOCH)));
        // The segment was chosen by its manifest, so the manifest counts for the segment's own records.
        epochs.truncateFromEnd(segment.baseOffset());
        segment.epochs().forEach(entry -> epochs.assign(entry.epoch(), entry.startOffset()));
        return epochs.entries();
    }

    private ProducerSnapshot producersAfter(RemoteSegment segment) throws IOException {
        try {
            return ProducerSnapshot.decode(tiering.bucket().index(segment, IndexKind.PRODUCER_SNAPSHOT));
        } catch (ProducerSnapshot.Corrupt damaged) {
            throw new IOException("its producer snapshot is damaged: " + damaged.getMessage(), damaged);
        }
    }

    /** Runs work on a log, unless its partition has left the shard or the broker is closing its logs. */
    void ifOpen(Partition partition, ShardTurn turn, Runnable work) {
        Consumer<Partition> onOpen = open -> {
            if (open == partition) {
                failures.guarded(partition, turn, work);
            }
        };
        table.findOpen(partition.name(), PartitionReceiver.of(onOpen, error -> {}));
    }

    /** Runs {@code task} after the pause for this many failures in a row. */
    void retry(int failures, ShardTurn turn, Runnable task) {
        long pauseMs = tiering.settings().backoff().pauseMs(failures, random);
        turn.timers().at(Moment.later(turn.nowMs(), pauseMs), nowMs -> task.run());
    }
}

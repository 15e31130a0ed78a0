package io.ottla.broker.tier.follow;

import io.ottla.broker.data.follow.RemoteRecords;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.tier.Tiering;
import io.ottla.storage.log.LogPast;
import java.util.function.Consumer;

/** The work of a broker's replicas on tiered storage, other than uploads and reads. */
public record TierFollowing(Tiering tiering, Partitions partitions, ClusterViews views, LeaderQuestions leaders)
        implements RemoteRecords {
    /** @param trials connections for fetches that may wait for a download */
    public void start(PeerCalls trials) {
        for (Shard shard : partitions.shards()) {
            shard.sendEvenIfFull(turn -> {
                ShardWiring wiring = partitions.wiringOf(shard);
                var bucket = ShardBucket.of(tiering, wiring);
                var emptyLeaders = new EmptyLeaders(bucket, views, turn);
                wiring.lifecycle().leadThrough(emptyLeaders);
                wiring.table().watch(emptyLeaders, turn);
                wiring.table().watch(new LostEpochs(bucket, turn), turn);
                tiering.on(shard).askThrough(new TrialFetches(shard, trials, leaders.addresses()));
                new LocalRetention(bucket, leaders, turn).start();
            });
        }
    }

    /** A replica holds back only the delayed records that it has on disk, so it copies all of those. */
    @Override
    public boolean skipsAllUploads(Partition partition) {
        return partition.settings().isTiered()
                && partition.log().logStartOffset() == partition.log().logEndOffset()
                && partition.settings().deliveryDelayMs() == 0
                && (Boolean) views.current().brokerConfigs().get("follower.fetch.last.tiered.offset.enable");
    }

    @Override
    public void findPast(Partition partition, Consumer<LogPast> found, Consumer<String> failed) {
        var bucket = ShardBucket.of(tiering, partitions.wiringOf(partition.name()));
        new PastSearch(bucket, leaders, partition, found, failed).begin(skipsAllUploads(partition));
    }
}

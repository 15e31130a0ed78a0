package io.ottla.broker.api.fetch;

import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.shard.Shard;
import java.util.ArrayList;
import java.util.List;

/**
 * The state of a broker that all its fetches read from.
 *
 * @param shards by their indexes
 */
record FetchSources(Partitions partitions, ClusterViews views, List<FetchShard> shards) {
    static FetchSources of(Partitions partitions, ClusterViews views) {
        List<FetchShard> shards = new ArrayList<>();
        for (Shard shard : partitions.shards()) {
            shards.add(FetchShard.of(partitions.wiringOf(shard)));
        }
        return new FetchSources(partitions, views, shards);
    }
}

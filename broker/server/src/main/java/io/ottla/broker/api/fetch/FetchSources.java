package io.ottla.broker.api.fetch;

import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.shard.Shard;
import java.util.ArrayList;
import java.util.List;

/**
 * The state of a broker that all its fetches read from.
 *
 * @param loads one for each shard
 */
record FetchSources(Partitions partitions, ClusterViews views, List<ColdLoads> loads) {
    static FetchSources of(Partitions partitions, ClusterViews views) {
        List<ColdLoads> loads = new ArrayList<>();
        for (Shard shard : partitions.shards()) {
            loads.add(new ColdLoads(partitions.tableOf(shard)));
        }
        return new FetchSources(partitions, views, loads);
    }
}

package io.ottla.broker.api.fetch;

import io.ottla.broker.data.fetchsession.FetchPartition;
import io.ottla.broker.data.fetchsession.FetchTarget;
import io.ottla.broker.data.fetchsession.HomeChanges;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionTable;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.data.wait.RecentChanges;
import io.ottla.broker.shard.Shard;
import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Tells fetch sessions which partitions have changed, so that the next fetch reads only these. Knows only the
 * partitions of the shard {@code home}, which also keeps the sessions. Used on this shard's thread.
 */
record ShardChanges(Partitions partitions, Shard home) implements HomeChanges {
    @Override
    public boolean cover(FetchPartition partition) {
        TopicPartition name =
                new TopicPartition(partition.topicName(), partition.target().partition());
        return partitions.ownerOf(name) == home;
    }

    @Override
    public long end() {
        return recent().end();
    }

    @Override
    public Optional<List<FetchTarget>> since(long position) {
        Optional<List<TopicPartition>> changed = recent().since(position);
        if (changed.isEmpty()) {
            return Optional.empty();
        }
        PartitionTable table = partitions.tableOf(home);
        List<FetchTarget> targets = new ArrayList<>(changed.get().size());
        for (TopicPartition name : changed.get()) {
            Partition partition = table.online(name);
            if (partition == null) {
                // The topic id of a missing partition is unknown. The session then reads all its partitions.
                return Optional.empty();
            }
            targets.add(FetchTarget.byId(partition.topicId(), name.partition()));
        }
        return Optional.of(targets);
    }

    private RecentChanges recent() {
        return partitions.tableOf(home).waits().recent();
    }
}

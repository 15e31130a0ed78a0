package io.ottla.broker.api.fetch;

import io.ottla.broker.data.fetchsession.FetchPartition;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.data.wait.RecentChanges;
import io.ottla.broker.shard.Shard;
import io.ottla.storage.TopicPartition;

/**
 * A partition that a fetch may read.
 *
 * @param version the partition's {@linkplain RecentChanges#versionOf version} before it is read
 */
record Wanted(FetchPartition asked, TopicPartition name, Shard owner, long version) {
    static Wanted of(FetchPartition asked, Partitions partitions) {
        TopicPartition name =
                new TopicPartition(asked.topicName(), asked.target().partition());
        Shard owner = partitions.ownerOf(name);
        return new Wanted(
                asked, name, owner, partitions.tableOf(owner).waits().recent().versionOf(name));
    }
}

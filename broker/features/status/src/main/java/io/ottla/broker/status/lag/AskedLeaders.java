package io.ottla.broker.status.lag;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.storage.TopicPartition;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** The leaders of partitions, asked over the network by ListOffsets and Fetch. */
public record AskedLeaders(BrokerCalls brokers) implements PartitionLeaders {
    @Override
    public PartitionReads.Offsets ends(int leader, List<TopicPartition> partitions) throws IOException {
        return PartitionReads.offsetsAt(brokers, leader, partitions, PartitionReads.LATEST);
    }

    @Override
    public PartitionReads.Offsets starts(int leader, List<TopicPartition> partitions) throws IOException {
        return PartitionReads.offsetsAt(brokers, leader, partitions, PartitionReads.EARLIEST);
    }

    @Override
    public BatchHeader header(LedPartition source, long offset) throws IOException {
        if (brokers.rights()
                .lacks(Operation.READ, ResourceKind.TOPIC, source.partition().topic())) {
            return BatchHeader.UNKNOWN;
        }
        Map<Integer, List<TopicPartition>> led = Map.of(source.leader(), List.of(source.partition()));
        long start =
                PartitionReads.offsets(brokers, led, PartitionReads.EARLIEST).getOrDefault(source.partition(), offset);
        return PartitionReads.fetch(brokers, source, Math.max(start, offset), 1)
                .batches()
                .map(BatchHeader::in)
                .orElse(BatchHeader.UNKNOWN);
    }
}

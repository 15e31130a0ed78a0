package io.ottla.broker.cli.restore.tier;

import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.peer.client.Reply;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.remote.Era;
import io.ottla.wire.message.DescribeProducersResponse;
import io.ottla.wire.message.WriteTxnMarkersRequest;
import io.ottla.wire.message.WriteTxnMarkersRequest.WritableTxnMarker;
import io.ottla.wire.message.WriteTxnMarkersRequest.WritableTxnMarkerTopic;
import io.ottla.wire.message.WriteTxnMarkersResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The requests to the leader of one partition. */
record Leader(TargetCluster cluster, LedPartition source, int epoch) {

    /** Fails until the leader has found its place in the bucket. */
    long logStartOffset() throws IOException {
        return offsetAt(PartitionReads.EARLIEST);
    }

    private long offsetAt(long timestamp) throws IOException {
        var request = PartitionReads.request(List.of(source.partition()), epoch, timestamp);
        return cluster.check(
                "read the offsets of " + source.partition(),
                PartitionReads.offset(cluster.calls(), source.leader(), request));
    }

    /** The offset after the records of {@code earlierEpoch}, and of all epochs before it. */
    long endOf(int earlierEpoch) throws IOException {
        TopicPartition partition = source.partition();
        Long end = PartitionReads.endsOfEpoch(
                        cluster.calls(), source.leader(), Map.of(partition, epoch), any -> earlierEpoch)
                .get(partition);
        if (end == null) {
            throw new IOException("cannot read the epochs of " + partition);
        }
        return end < 0 ? offsetAt(PartitionReads.LATEST) : end;
    }

    /** Aborts the transactions that a former cluster has begun, and returns their first offsets. */
    List<Long> abortFormerTransactions() throws IOException {
        long restoredEnd = Era.startOf(epoch) == 0 ? 0 : endOf(Era.startOf(epoch) - 1);
        var answer = cluster.check(
                "read the producers of " + source.partition(),
                PartitionReads.producers(cluster.calls(), source, List.of()));
        List<Long> firstOffsets = new ArrayList<>();
        for (var producer : answer.activeProducers()) {
            if (producer.currentTxnStartOffset() >= 0 && producer.currentTxnStartOffset() < restoredEnd) {
                abort(producer);
                firstOffsets.add(producer.currentTxnStartOffset());
            }
        }
        return firstOffsets;
    }

    private void abort(DescribeProducersResponse.ProducerState producer) throws IOException {
        TopicPartition partition = source.partition();
        var marker = new WritableTxnMarker()
                .producerId(producer.producerId())
                .producerEpoch((short) producer.producerEpoch())
                .coordinatorEpoch(producer.coordinatorEpoch())
                .transactionResult(false)
                .topics(List.of(new WritableTxnMarkerTopic()
                        .name(partition.topic())
                        .partitionIndexes(List.of(partition.partition()))));
        var request = new WriteTxnMarkersRequest().markers(List.of(marker));
        var answer = cluster.calls().ask(source.leader(), request, WriteTxnMarkersResponse.class);
        var written =
                answer.markers().getFirst().topics().getFirst().partitions().getFirst();
        cluster.check("abort a transaction in " + partition, Reply.of(written.errorCode(), null));
    }
}

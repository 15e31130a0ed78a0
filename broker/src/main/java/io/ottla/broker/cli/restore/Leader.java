package io.ottla.broker.cli.restore;

import io.ottla.broker.peer.PeerAddress;
import io.ottla.storage.remote.Era;
import io.ottla.storage.remote.RemotePartition;
import io.ottla.wire.message.DescribeProducersRequest;
import io.ottla.wire.message.DescribeProducersResponse;
import io.ottla.wire.message.ListOffsetsRequest;
import io.ottla.wire.message.ListOffsetsRequest.ListOffsetsPartition;
import io.ottla.wire.message.ListOffsetsRequest.ListOffsetsTopic;
import io.ottla.wire.message.ListOffsetsResponse;
import io.ottla.wire.message.OffsetForLeaderEpochRequest;
import io.ottla.wire.message.OffsetForLeaderEpochRequest.OffsetForLeaderPartition;
import io.ottla.wire.message.OffsetForLeaderEpochRequest.OffsetForLeaderTopic;
import io.ottla.wire.message.OffsetForLeaderEpochResponse;
import io.ottla.wire.message.WriteTxnMarkersRequest;
import io.ottla.wire.message.WriteTxnMarkersRequest.WritableTxnMarker;
import io.ottla.wire.message.WriteTxnMarkersRequest.WritableTxnMarkerTopic;
import io.ottla.wire.message.WriteTxnMarkersResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The requests to the leader of one partition. */
record Leader(Target target, List<PeerAddress> address, RemotePartition partition, int epoch) {

    private static final int CLIENT = -1;
    private static final long LATEST = -1;
    private static final long EARLIEST = -2;

    /** Fails until the leader has found its place in the bucket. */
    long logStartOffset() throws IOException {
        return offsetAt(EARLIEST);
    }

    private long offsetAt(long timestamp) throws IOException {
        var asked = new ListOffsetsPartition()
                .partitionIndex(partition.partition())
                .currentLeaderEpoch(epoch)
                .timestamp(timestamp);
        var request = new ListOffsetsRequest()
                .replicaId(CLIENT)
                .topics(List.of(new ListOffsetsTopic().name(partition.topic()).partitions(List.of(asked))));
        var answer = target.ask(address, request, ListOffsetsResponse::read)
                .topics()
                .getFirst()
                .partitions()
                .getFirst();
        target.check("read the offsets of " + partition, answer.errorCode(), null);
        return answer.offset();
    }

    /** The offset after the records of {@code earlierEpoch}, and of all epochs before it. */
    long endOf(int earlierEpoch) throws IOException {
        var asked = new OffsetForLeaderPartition()
                .partition(partition.partition())
                .currentLeaderEpoch(epoch)
                .leaderEpoch(earlierEpoch);
        var request = new OffsetForLeaderEpochRequest()
                .replicaId(CLIENT)
                .topics(List.of(
                        new OffsetForLeaderTopic().topic(partition.topic()).partitions(List.of(asked))));
        var answer = target.ask(address, request, OffsetForLeaderEpochResponse::read)
                .topics()
                .getFirst()
                .partitions()
                .getFirst();
        target.check("read the epochs of " + partition, answer.errorCode(), null);
        return answer.endOffset() < 0 ? offsetAt(LATEST) : answer.endOffset();
    }

    /** Aborts the transactions that a former cluster has begun, and returns their first offsets. */
    List<Long> abortFormerTransactions() throws IOException {
        long restoredEnd = Era.startOf(epoch) == 0 ? 0 : endOf(Era.startOf(epoch) - 1);
        var asked = new DescribeProducersRequest.TopicRequest()
                .name(partition.topic())
                .partitionIndexes(List.of(partition.partition()));
        var request = new DescribeProducersRequest().topics(List.of(asked));
        var answer = target.ask(address, request, DescribeProducersResponse::read)
                .topics()
                .getFirst()
                .partitions()
                .getFirst();
        target.check("read the producers of " + partition, answer.errorCode(), answer.errorMessage());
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
        var marker = new WritableTxnMarker()
                .producerId(producer.producerId())
                .producerEpoch((short) producer.producerEpoch())
                .coordinatorEpoch(producer.coordinatorEpoch())
                .transactionResult(false)
                .topics(List.of(new WritableTxnMarkerTopic()
                        .name(partition.topic())
                        .partitionIndexes(List.of(partition.partition()))));
        var answer = target.ask(
                address, new WriteTxnMarkersRequest().markers(List.of(marker)), WriteTxnMarkersResponse::read);
        short code = answer.markers()
                .getFirst()
                .topics()
                .getFirst()
                .partitions()
                .getFirst()
                .errorCode();
        target.check("abort a transaction in " + partition, code, null);
    }
}

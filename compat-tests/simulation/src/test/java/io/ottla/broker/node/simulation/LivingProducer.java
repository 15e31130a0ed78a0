package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.controller.image.TopicImage;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import java.util.ArrayList;
import java.util.List;

/** An idempotent producer that knows its topic by name, and so keeps its sequence through a deletion and a restore. */
final class LivingProducer extends SimulatedClient {
    private static final long ID = (1L << 52) + 1;

    /** The sequences that the topic's latest incarnation has acknowledged. */
    private final List<Integer> acknowledged = new ArrayList<>();

    private PartitionId partition;
    private int sequence;

    LivingProducer(SimulatedCluster cluster) {
        super(cluster);
    }

    @Override
    PartitionId target() {
        TopicImage topic = cluster.metadata().image().topics().topic(ClusterClients.PLAIN);
        if (topic != null && (partition == null || !topic.id().equals(partition.topicId()))) {
            partition = new PartitionId(topic.name(), topic.id(), 0);
            acknowledged.clear();
        }
        return partition;
    }

    @Override
    void send(SimulatedProcess to, long request) {
        PartitionId sentTo = target();
        ProduceRequest produce = Requests.produceRequest(
                -1, "", 0, Records.records(Records.builder(sequence, "living").producer(ID, (short) 0, sequence)));
        produce.topicData().getFirst().topicId(sentTo.topicId());
        to.<ProduceResponse>handle(
                ApiKey.PRODUCE, 13, produce, response -> answer(to, request, () -> answered(response, to, sentTo)));
    }

    private void answered(ProduceResponse response, SimulatedProcess from, PartitionId sentTo) {
        ErrorCode error = ErrorCode.forCode(
                response.responses().getFirst().partitionResponses().getFirst().errorCode());
        if (error != ErrorCode.NONE) {
            // A deposed leader lacks the latest batches.
            boolean isDeposed = error == ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER
                    && !cluster.metadata().leads(from.id, sentTo);
            failed(isDeposed ? ErrorCode.NOT_LEADER_OR_FOLLOWER : error);
            return;
        }
        if (sentTo.equals(target())) {
            acknowledged.add(sequence);
        }
        sequence++;
    }

    int acknowledgedBatches() {
        return acknowledged.size();
    }

    /** Checks that the restored topic has each batch once, in order, and all that it has acknowledged. */
    void check() {
        var sequences = cluster.checks().of(target()).orElseThrow().batches().values().stream()
                .map(bytes -> RecordBatch.at(bytes, 0))
                .filter(batch -> batch.producerId() == ID)
                .map(RecordBatch::baseSequence);
        assertThat(sequences.toList())
                .as("the batches of the producer that has lived on")
                .isSorted()
                .doesNotHaveDuplicates()
                .containsAll(acknowledged);
    }
}

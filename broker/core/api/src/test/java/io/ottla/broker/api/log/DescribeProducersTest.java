package io.ottla.broker.api.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.DescribeProducersRequest;
import io.ottla.wire.message.DescribeProducersRequest.TopicRequest;
import io.ottla.wire.message.DescribeProducersResponse.PartitionResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests DescribeProducers, which lists the producers that a partition knows. */
class DescribeProducersTest {
    private final SimulatedBroker broker = SimulatedBroker.start(2);
    private final Requests requests = new Requests(broker);
    private final DescribeProducersHandler handler = new DescribeProducersHandler(broker.service.partitions(), 2);

    @Test
    void theProducersOfAPartitionAreListed() {
        broker.createTopic("topic", 1);
        requests.append(
                "topic",
                0,
                Records.records(Records.builder(broker.nowMs(), "a", "b").producer(9, (short) 2, 0)));

        PartitionResponse answer = describe("topic");

        assertThat(answer.errorCode()).isZero();
        assertThat(answer.activeProducers()).singleElement().satisfies(producer -> {
            assertThat(producer.producerId()).isEqualTo(9);
            assertThat(producer.producerEpoch()).isEqualTo(2);
            assertThat(producer.lastSequence()).isEqualTo(1);
            assertThat(producer.lastTimestamp()).isEqualTo(broker.nowMs());
            assertThat(producer.currentTxnStartOffset()).isEqualTo(-1);
        });
    }

    @Test
    void aFollowerListsTheProducersOfItsReplica() {
        Uuid topicId = broker.createTopic("topic", 1);
        requests.append(
                "topic", 0, Records.records(Records.builder(broker.nowMs(), "a").producer(9, (short) 2, 0)));
        broker.elect(topicId, 0, SimulatedBroker.NODE_ID + 1);

        PartitionResponse answer = describe("topic");

        assertThat(answer.errorCode()).isZero();
        assertThat(answer.activeProducers())
                .singleElement()
                .satisfies(producer -> assertThat(producer.producerId()).isEqualTo(9));
    }

    @Test
    void anAnswerWithoutRoomForAllProducersSaysSo() {
        broker.createTopic("topic", 1);
        for (int id = 0; id < 3; id++) {
            requests.append(
                    "topic",
                    0,
                    Records.records(Records.builder(broker.nowMs(), "a").producer(id, (short) 0, 0)));
        }

        PartitionResponse answer = describe("topic");

        assertThat(answer.activeProducers()).isEmpty();
        assertThat(answer.errorMessage()).startsWith("Of 3 producers");
    }

    @Test
    void anUnknownTopicIsAnError() {
        assertThat(ErrorCode.forCode(describe("nowhere").errorCode())).isEqualTo(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
    }

    @Test
    void anInvalidNameIsRefusedWithoutAnAuthorizerToo() {
        assertThat(ErrorCode.forCode(describe("a/b").errorCode())).isEqualTo(ErrorCode.INVALID_TOPIC_EXCEPTION);
    }

    private PartitionResponse describe(String topic) {
        DescribeProducersRequest request = new DescribeProducersRequest()
                .topics(List.of(new TopicRequest().name(topic).partitionIndexes(List.of(0))));
        return broker.call(handler, 0, request).topics().getFirst().partitions().getFirst();
    }
}

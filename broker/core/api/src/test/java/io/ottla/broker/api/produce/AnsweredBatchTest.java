package io.ottla.broker.api.produce;

import static io.ottla.broker.coordinator.guard.Transactions.OLD_CLIENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceRequest.PartitionProduceData;
import io.ottla.wire.message.ProduceResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that no batch is appended after the answer to its request. The answer releases the memory of the batch. */
class AnsweredBatchTest {
    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final Requests requests = new Requests(broker);

    /** Makes a batch read-only, so that the broker fails to write the time of appending into it. */
    private static BufferRecords unstampable(BufferRecords batch) {
        return new BufferRecords(batch.buffer().asReadOnlyBuffer());
    }

    @Test
    void aWaitingBatchIsDroppedWhenAnotherBatchFailsItsRequest() {
        broker.createTopic("topic", 2, "message.timestamp.type", "LogAppendTime");
        BufferRecords waiting = Records.records(Records.builder(broker.nowMs(), "waiting")
                .producer(9, (short) 4, 0)
                .transactional());
        BufferRecords broken = unstampable(Records.records(Records.builder(broker.nowMs(), "broken")));
        ProduceRequest request =
                Requests.produceRequest(-1, "topic", 0, waiting).transactionalId("tx");
        request.topicData()
                .getFirst()
                .partitionData(List.of(
                        new PartitionProduceData().index(0).records(waiting),
                        new PartitionProduceData().index(1).records(broken)));
        requests.transactions.hold();

        Answered<ProduceResponse> answered = broker.send(requests.produce, OLD_CLIENT, request);
        broker.settle();
        assertThat(answered.response().responses().getFirst().partitionResponses())
                .allMatch(partition -> partition.errorCode() == ErrorCode.UNKNOWN_SERVER_ERROR.code());

        requests.transactions.release();
        broker.settle();

        assertThat(requests.read("topic", 0, 0).highWatermark()).isZero();
    }
}

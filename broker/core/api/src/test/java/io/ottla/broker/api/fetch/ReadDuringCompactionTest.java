package io.ottla.broker.api.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.ReplicatedTopic;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.message.FetchResponse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Another thread checks a large slice, and finds a compacted file in the place of the slice's own. */
class ReadDuringCompactionTest {
    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final ReplicatedTopic topic = new ReplicatedTopic(broker, 1, 1);

    @Test
    void aConsumerGetsNoStorageError() {
        broker.service.jobs().requests().timeBy(broker::nowMs, broker::nowMs);
        broker.setConfig(ReplicatedTopic.NAME, "segment.bytes", "1048576");
        broker.setConfig(ReplicatedTopic.NAME, "cleanup.policy", "compact");
        for (int i = 0; i < 12; i++) {
            BatchBuilder batch = new BatchBuilder().append(broker.nowMs(), Records.bytes("key"), new byte[100_000]);
            topic.requests.append(ReplicatedTopic.NAME, 0, Records.records(batch));
        }

        List<Answered<FetchResponse>> responses = new ArrayList<>();
        while (responses.size() < 200 && topic.partition().log().coldReads().rewrites() == 0) {
            responses.add(topic.requests.sendFetch(Requests.fetchRequest(ReplicatedTopic.NAME, Requests.at(0, 0))));
            broker.advanceByOneStep(500);
        }
        broker.settle();

        assertThat(topic.partition().log().coldReads().rewrites()).isPositive();
        assertThat(responses)
                .extracting(
                        each -> ErrorCode.forCode(Requests.only(each.response()).errorCode()))
                .containsOnly(ErrorCode.NONE);
        assertThat(Records.batches(
                        topic.requests.read(ReplicatedTopic.NAME, 0, 0).records()))
                .isNotEmpty();
    }
}

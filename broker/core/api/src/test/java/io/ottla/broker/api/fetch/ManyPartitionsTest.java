package io.ottla.broker.api.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Fetches more partitions than fit into one response. {@link FetchBudget#PARTITIONS_MAX} is the limit. */
class ManyPartitionsTest {
    private static final int LEFT = 20;
    private static final int PARTITIONS = FetchBudget.PARTITIONS_MAX + LEFT;

    /** With so many shards, none is short of files. */
    private final SimulatedBroker broker = SimulatedBroker.start(64);

    private final Requests requests = new Requests(broker);

    @BeforeEach
    void fillAll() {
        broker.createTopic("topic", PARTITIONS);
        for (int partition = 0; partition < PARTITIONS; partition++) {
            broker.send(
                    requests.produce,
                    Requests.PRODUCE,
                    Requests.produceRequest(1, "topic", partition, Records.batch(broker.nowMs(), "x")));
        }
        broker.settle();
    }

    private static FetchRequest ofAll() {
        return Requests.fetchRequest(
                        "topic",
                        IntStream.range(0, PARTITIONS)
                                .mapToObj(partition -> Requests.at(partition, 0))
                                .toArray(FetchRequest.FetchPartition[]::new))
                .sessionEpoch(0);
    }

    private static List<Integer> sent(FetchResponse response) {
        return response.responses().getFirst().partitions().stream()
                .filter(partition -> partition.records().sizeInBytes() > 0)
                .map(FetchResponse.PartitionData::partitionIndex)
                .toList();
    }

    @Test
    void aResponseHasRecordsOfALimitedNumberOfPartitions() {
        FetchResponse response = broker.call(requests.fetch, Requests.FETCH, ofAll());
        assertThat(sent(response)).hasSize(FetchBudget.PARTITIONS_MAX);
    }

    @Test
    void partitionsLeftOutOfAResponseAreFirstInTheNext() {
        int session = broker.call(requests.fetch, Requests.FETCH, ofAll()).sessionId();
        FetchRequest more = new FetchRequest().sessionId(session).maxBytes(1 << 20);
        List<Integer> sent = sent(broker.call(requests.fetch, Requests.FETCH, more.sessionEpoch(1)));
        int bytesLeft = LEFT * Records.batch(broker.nowMs(), "x").sizeInBytes();
        FetchRequest next = more.sessionEpoch(2).maxBytes(bytesLeft);
        assertThat(sent(broker.call(requests.fetch, Requests.FETCH, next)))
                .hasSize(LEFT)
                .doesNotContainAnyElementsOf(sent);
    }

    /** A response that has no room for more partitions is sent at once, even if the client wants more bytes. */
    @Test
    void aFullResponseIsSentWithoutWaitingForMoreBytes() {
        Answered<FetchResponse> fetch =
                requests.sendFetch(ofAll().minBytes(1 << 20).maxWaitMs(500));
        broker.settle();
        assertThat(fetch.isAnswered()).isTrue();
    }
}

package io.ottla.broker.api.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.LeaderLoad;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.message.DescribeLogDirsRequest;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** On request, DescribeLogDirs tells the bytes that each partition has taken from producers and sent to consumers. */
class LeaderLoadTest {
    private static final TopicPartition WRITTEN = new TopicPartition("topic", 1);

    private final SimulatedBroker broker = SimulatedBroker.start(2);
    private final Requests requests = new Requests(broker);
    private final DescribeLogDirsHandler handler = new DescribeLogDirsHandler(broker.service.reports());
    private final BrokerCalls calls = (id, call) -> broker.call(handler, 5, (DescribeLogDirsRequest) call.newest());
    private final long batchBytes = Records.batch(broker.nowMs(), "a").sizeInBytes();

    @BeforeEach
    void write() {
        broker.createTopic("topic", 2);
        requests.appendAll("topic", 1, "a", "b");
    }

    private LeaderLoad load() throws IOException {
        return LeaderLoad.in(Nodes.foldersWithLoad(calls, 1).value()).orElseThrow();
    }

    @Test
    void writtenAndReadBytesCount() throws IOException {
        assertThat(load().bytes()).containsOnlyKeys(WRITTEN).containsEntry(WRITTEN, 2 * batchBytes);

        requests.read("topic", 1, 0);
        requests.read("topic", 1, 1);

        assertThat(load().bytes()).containsEntry(WRITTEN, 5 * batchBytes);
    }

    @Test
    void recordsCountOnceAlthoughAWaitingFetchReadsThemTwice() throws IOException {
        var fetch = requests.sendFetch(Requests.fetchRequest("topic", Requests.at(1, 0))
                .minBytes(100_000)
                .maxWaitMs(500));
        assertThat(load().bytes()).containsEntry(WRITTEN, 2 * batchBytes);

        broker.advance(500);

        assertThat(fetch.isAnswered()).isTrue();
        assertThat(load().bytes()).containsEntry(WRITTEN, 4 * batchBytes);
    }

    @Test
    void otherClientsGetNoTaggedFields() throws IOException {
        assertThat(Nodes.folders(calls, 1, null).value())
                .allMatch(directory -> directory.unknownTaggedFields().isEmpty())
                .flatMap(directory -> directory.topics())
                .flatMap(topic -> topic.partitions())
                .hasSize(2)
                .allMatch(log -> log.unknownTaggedFields().isEmpty());
    }
}

package io.ottla.broker.api.fetch;

import static io.ottla.broker.api.ReplicatedTopic.NAME;
import static io.ottla.broker.api.ReplicatedTopic.TWO;
import static io.ottla.broker.data.logs.SimulatedBroker.OPEN_FILES;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.ReplicatedTopic;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.testkit.Guarantee;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.record.metadata.PartitionRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Clients fetch from many partitions, and never read the responses. Each partition's records keep a file open. */
@Guarantee("careless-clients")
class UnreadResponsesTest {
    private static final int PARTITIONS = 2 * OPEN_FILES;

    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final ReplicatedTopic topic = new ReplicatedTopic(broker, 1, 1);
    private final Requests requests = topic.requests;
    private final List<LogSlice> unread = new ArrayList<>();

    @BeforeEach
    void fillAll() {
        for (int partition = 1; partition < PARTITIONS; partition++) {
            broker.apply(new PartitionRecord()
                    .topicId(topic.partition().topicId())
                    .partitionId(partition)
                    .replicas(List.of(1, 2))
                    .isr(List.of(1))
                    .leader(1)
                    .leaderEpoch(0)
                    .partitionEpoch(0));
        }
        broker.publishWithoutSettling();
        broker.settle();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            broker.call(
                    requests.produce,
                    Requests.PRODUCE,
                    Requests.produceRequest(1, NAME, partition, Records.batch(broker.nowMs(), "x")));
        }
    }

    private static FetchRequest from(int firstPartition) {
        return Requests.fetchRequest(
                NAME,
                IntStream.range(firstPartition, PARTITIONS)
                        .mapToObj(partition -> Requests.at(partition, 0))
                        .toArray(FetchRequest.FetchPartition[]::new));
    }

    /** Returns the number of partitions with records. */
    private int keep(FetchResponse response) {
        List<LogSlice> slices = response.responses().getFirst().partitions().stream()
                .filter(partition -> partition.records().sizeInBytes() > 0)
                .map(partition -> (LogSlice) partition.records())
                .toList();
        unread.addAll(slices);
        return slices.size();
    }

    /** Each fetch asks for partitions that no earlier one has got. */
    private int fetchAsClient() {
        return keep(broker.call(requests.fetch, Requests.FETCH, from(unread.size())));
    }

    private int fetchAsFollower() {
        FetchRequest request = topic.fetchRequest(TWO, 0);
        request.topics()
                .getFirst()
                .partitions(from(unread.size()).topics().getFirst().partitions());
        return keep(broker.call(requests.fetch, ReplicatedTopic.FETCH, request));
    }

    private void spendAll() {
        for (int client = 0; client < OPEN_FILES; client++) {
            fetchAsClient();
        }
    }

    @Test
    void theyStayWithinTheBrokersFiles() {
        int besideSegments = broker.disk.openFiles() - OPEN_FILES;
        spendAll();
        assertThat(broker.disk.openFiles()).isLessThanOrEqualTo(OPEN_FILES + besideSegments);
    }

    @Test
    void furtherClientsGetOnePartitionAtATime() {
        assertThat(fetchAsClient()).isEqualTo(OPEN_FILES / 2);
        assertThat(fetchAsClient()).isEqualTo(1);
        assertThat(fetchAsClient()).isEqualTo(1);
    }

    @Test
    void followersGetMoreThanClientsAndAlwaysSomething() {
        fetchAsClient();
        assertThat(fetchAsFollower()).isEqualTo(OPEN_FILES / 4);
        spendAll();
        assertThat(fetchAsClient()).isZero();
        assertThat(fetchAsFollower()).isEqualTo(1);
    }

    @Test
    void aFetchWithoutAFileWaitsAndThenTriesAgain() {
        spendAll();
        Answered<FetchResponse> fetch = requests.sendFetch(from(0).minBytes(1).maxWaitMs(60_000));
        broker.settle();
        assertThat(fetch.isAnswered()).isFalse();

        unread.forEach(LogSlice::release);
        broker.advance(LeaderThrottle.RETRY_MS);

        assertThat(keep(fetch.response())).isEqualTo(OPEN_FILES / 2);
    }
}

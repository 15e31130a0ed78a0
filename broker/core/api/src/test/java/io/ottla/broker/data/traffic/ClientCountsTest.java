package io.ottla.broker.data.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Requests;
import io.ottla.broker.api.log.DescribeProducersHandler;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.metrics.traffic.ClientName;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.message.DescribeProducersRequest;
import io.ottla.wire.message.DescribeProducersRequest.TopicRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A broker counts clients only while a user asks, and in bounded memory. */
class ClientCountsTest {
    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final Requests requests = new Requests(broker);
    private final DescribeProducersHandler handler = new DescribeProducersHandler(broker.service.partitions());

    @Test
    void countingBeginsWithAQuestionAndEndsAfterTheLast() {
        broker.createTopic("topic", 2);
        assertThat(countedAfterAppend(0)).isZero();
        requests.appendAll("topic", 1, "elsewhere");
        assertThat(countedAfterAppend(ClientCounts.WATCH_MS / 2)).isEqualTo(1);
        assertThat(countedAfterAppend(ClientCounts.WATCH_MS - 100)).isEqualTo(2);
        assertThat(countedAfterAppend(ClientCounts.WATCH_MS + 100)).isZero();
    }

    @Test
    void onlySoManyPartitionsAreWatchedAtOnce() {
        broker.createTopic("topic", ClientCounts.PARTITIONS_MAX + 1);
        for (int partition = 0; partition < ClientCounts.PARTITIONS_MAX; partition++) {
            assertThat(ask(ClientTraffic.WANTED, partition)).isPresent();
        }
        assertThat(ask(ClientTraffic.WANTED, ClientCounts.PARTITIONS_MAX)).isEmpty();
        assertThat(ask(ClientTraffic.WANTED, 0)).isPresent();
    }

    @Test
    void otherRequestsBeginNoWatch() {
        broker.createTopic("topic", 1);
        assertThat(ask(List.of(), 0)).isEmpty();
        assertThat(ask(ClientTraffic.WANTED, 0, 0)).isEmpty();
        assertThat(countedAfterAppend(0)).isZero();
    }

    @Test
    void longNamesAreCutAndSurviveTheWire() {
        ClientName name = new ClientName("x" + "🔥".repeat(5_000), "jürgen");
        ClientTraffic traffic = new ClientTraffic(new Volume(3, 4), Map.of(name, new Volume(1, 2)));
        assertThat(name.clientId()).hasSizeLessThan(500).endsWith("🔥...");
        assertThat(ClientTraffic.in(traffic.toFields())).contains(traffic);
    }

    private long countedAfterAppend(long pauseMs) {
        broker.advanceShardsOnly(pauseMs);
        requests.appendAll("topic", 0, "value");
        return ask(ClientTraffic.WANTED, 0).orElseThrow().total().records();
    }

    private Optional<ClientTraffic> ask(List<RawTaggedField> fields, Integer... partitions) {
        DescribeProducersRequest request = new DescribeProducersRequest()
                .topics(List.of(new TopicRequest().name("topic").partitionIndexes(List.of(partitions))))
                .unknownTaggedFields(fields);
        return ClientTraffic.in(broker.call(handler, 0, request)
                .topics()
                .getFirst()
                .partitions()
                .getFirst()
                .unknownTaggedFields());
    }
}

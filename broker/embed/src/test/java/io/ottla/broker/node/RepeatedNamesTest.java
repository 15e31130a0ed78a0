package io.ottla.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DescribeGroupsRequest;
import io.ottla.wire.message.DescribeGroupsResponse;
import io.ottla.wire.message.DescribeProducersRequest;
import io.ottla.wire.message.DescribeProducersResponse;
import io.ottla.wire.message.DescribeTransactionsRequest;
import io.ottla.wire.message.DescribeTransactionsResponse;
import io.ottla.wire.message.OffsetFetchRequest;
import io.ottla.wire.message.OffsetFetchResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A request that names one thing again and again gets no copies of its state, which could fill the heap. */
@Tag("full")
@Timeout(120)
class RepeatedNamesTest {
    @Test
    void theFourthMentionFailsTheRequest() throws IOException {
        try (Ottla broker = Ottla.start();
                BrokerConnection client = connect(broker)) {
            assertThat(errors(client, 3)).hasSize(4 * 3).doesNotContain(ErrorCode.INVALID_REQUEST.code());
            assertThat(errors(client, 4)).hasSize(4 * 4).containsOnly(ErrorCode.INVALID_REQUEST.code());
        }
    }

    private static List<Short> errors(BrokerConnection client, int mentions) throws IOException {
        List<String> names = Collections.nCopies(mentions, "same");
        var group =
                new OffsetFetchRequest.OffsetFetchRequestGroup().groupId("same").topics(null);
        var offsets = new OffsetFetchRequest().groups(Collections.nCopies(mentions, group));
        var topic = new DescribeProducersRequest.TopicRequest().name("same").partitionIndexes(List.of(0));
        var producers = new DescribeProducersRequest().topics(Collections.nCopies(mentions, topic));
        var transactions = new DescribeTransactionsRequest().transactionalIds(names);
        List<Short> errors = new ArrayList<>();
        client.ask(BrokerCalls.ANY, offsets, OffsetFetchResponse.class)
                .groups()
                .forEach(answer -> errors.add(answer.errorCode()));
        client.ask(BrokerCalls.ANY, new DescribeGroupsRequest().groups(names), DescribeGroupsResponse.class)
                .groups()
                .forEach(answer -> errors.add(answer.errorCode()));
        client.ask(BrokerCalls.ANY, transactions, DescribeTransactionsResponse.class)
                .transactionStates()
                .forEach(answer -> errors.add(answer.errorCode()));
        client.ask(BrokerCalls.ANY, producers, DescribeProducersResponse.class)
                .topics()
                .forEach(answer -> errors.add(answer.partitions().getFirst().errorCode()));
        return errors;
    }

    private static BrokerConnection connect(Ottla broker) throws IOException {
        Endpoint at = broker.endpoints().getFirst();
        return BrokerConnection.plain(new InetSocketAddress(at.host(), at.port()), 60_000);
    }
}

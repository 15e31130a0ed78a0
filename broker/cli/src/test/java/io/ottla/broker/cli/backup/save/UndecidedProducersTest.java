package io.ottla.broker.cli.backup.save;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ApiVersionsResponse;
import io.ottla.wire.message.ListTransactionsResponse;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.MetadataResponse.MetadataResponseBroker;
import io.ottla.wire.message.MetadataResponse.MetadataResponsePartition;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A deposed coordinator lists a transaction as open that its successor may have committed. */
class UndecidedProducersTest {
    /** Broker N leads the transactions in epoch N, and lists the producer N. */
    private static ApiMessage answer(int broker, BrokerCalls.Call call) {
        if (call.api() == ApiKey.LIST_TRANSACTIONS) {
            return new ListTransactionsResponse()
                    .transactionStates(List.of(new ListTransactionsResponse.TransactionState().producerId(broker)));
        }
        var partition = new MetadataResponsePartition().leaderId(broker).leaderEpoch(broker);
        return new MetadataResponse()
                .brokers(List.of(new MetadataResponseBroker().nodeId(1), new MetadataResponseBroker().nodeId(2)))
                .topics(List.of(new MetadataResponseTopic()
                        .name("__transaction_state")
                        .topicId(new Uuid(1, 1))
                        .partitions(List.of(partition))));
    }

    @Test
    void onlyThePresentCoordinatorIsBelieved() throws IOException {
        var versions = new ApiVersionsResponse()
                .apiKeys(List.of(new ApiVersionsResponse.ApiVersion().apiKey(ApiKey.LIST_TRANSACTIONS.id())));

        assertThat(new Offers(UndecidedProducersTest::answer, versions).undecidedProducers())
                .containsExactly(2L);
    }
}

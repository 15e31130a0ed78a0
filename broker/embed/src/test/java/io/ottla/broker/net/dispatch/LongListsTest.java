package io.ottla.broker.net.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.net.FrameClient;
import io.ottla.testkit.Await;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.FindCoordinatorRequest;
import io.ottla.wire.message.FindCoordinatorResponse;
import io.ottla.wire.message.InitProducerIdRequest;
import io.ottla.wire.message.InitProducerIdResponse;
import io.ottla.wire.message.JoinGroupRequest;
import io.ottla.wire.message.JoinGroupResponse;
import io.ottla.wire.message.ListGroupsRequest;
import io.ottla.wire.message.ListGroupsResponse;
import io.ottla.wire.message.ListTransactionsRequest;
import io.ottla.wire.message.ListTransactionsResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests lists that the coordinators make in several rounds. */
@Tag("full")
@Timeout(300)
class LongListsTest {
    private static final int TIMEOUT_MS = 900_000;

    /** Some names begin with others, such as n1 and n10. */
    private static final List<String> NAMES =
            IntStream.range(0, 4_300).mapToObj(index -> "n" + index).sorted().toList();

    private static Ottla broker;
    private static FrameClient client;

    @BeforeAll
    static void start() throws IOException {
        broker = Ottla.start(Settings.builder()
                .temporaryData()
                .set("listeners", "PLAINTEXT://localhost:0")
                .set("offsets.topic.num.partitions", "5")
                .set("group.initial.rebalance.delay.ms", "0")
                .set("transaction.state.log.num.partitions", "1")
                .build());
        client = new FrameClient(
                new InetSocketAddress("localhost", broker.endpoints().getFirst().port()));
    }

    @AfterAll
    static void stop() throws IOException {
        client.close();
        broker.close();
    }

    @Test
    void eachGroupIsListedOnce() {
        ask(new FindCoordinatorRequest().key("any"), 3, FindCoordinatorResponse::read);
        for (String name : NAMES) {
            JoinGroupRequest join = new JoinGroupRequest()
                    .groupId(name)
                    .protocolType("any")
                    .sessionTimeoutMs(TIMEOUT_MS)
                    .rebalanceTimeoutMs(TIMEOUT_MS)
                    .protocols(List.of(new JoinGroupRequest.JoinGroupRequestProtocol()
                            .name("any")
                            .metadata(ByteBuffer.allocate(0))));
            Await.until(() -> ask(join, 3, JoinGroupResponse::read).errorCode() == 0);
        }

        assertThat(ask(new ListGroupsRequest(), 5, ListGroupsResponse::read).groups().stream()
                        .map(ListGroupsResponse.ListedGroup::groupId)
                        .sorted()
                        .toList())
                .isEqualTo(NAMES);
    }

    @Test
    void eachTransactionalIdIsListedOnce() {
        ask(new FindCoordinatorRequest().key("any").keyType((byte) 1), 3, FindCoordinatorResponse::read);
        for (String name : NAMES) {
            var init = new InitProducerIdRequest().transactionalId(name).transactionTimeoutMs(TIMEOUT_MS);
            Await.until(() -> ask(init, 4, InitProducerIdResponse::read).errorCode() == 0);
        }

        assertThat(ask(new ListTransactionsRequest(), 2, ListTransactionsResponse::read).transactionStates().stream()
                        .map(ListTransactionsResponse.TransactionState::transactionalId)
                        .toList())
                .isEqualTo(NAMES);
    }

    private static <R> R ask(ApiMessage request, int version, Calls.ResponseReader<R> reader) {
        ApiKey api = ApiKey.find(request.apiKey());
        try {
            client.send(Calls.request(api, version, 1, request));
            return Calls.response(client.read(), api, version, 1, reader);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

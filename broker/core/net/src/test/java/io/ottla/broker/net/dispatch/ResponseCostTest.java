package io.ottla.broker.net.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.FrameClient;
import io.ottla.testkit.Await;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.ListGroupsRequest;
import io.ottla.wire.message.ListGroupsResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests small requests that are charged half of the requests' heap for their responses. */
@Timeout(60)
class ResponseCostTest {
    private static final int VERSION = 5;
    private static final long HALF_BYTES = new RequestHeap(Runtime.getRuntime().maxMemory()).bytesMax() / 2 - 10_000;

    private final BlockingQueue<Call> calls = new LinkedBlockingQueue<>();
    private final List<FrameClient> clients = new ArrayList<>();
    private DispatchServer server;

    private record Call(String name, String thread, Responder<ListGroupsResponse> responder) {
        void answer() {
            responder.send(new ListGroupsResponse());
        }
    }

    private final class Listing implements ApiHandler<ListGroupsRequest, ListGroupsResponse> {
        @Override
        public ApiKey key() {
            return ApiKey.LIST_GROUPS;
        }

        @Override
        public Permit<ListGroupsRequest, ListGroupsResponse> permit(RequestContext context, ListGroupsRequest request) {
            return Permit.whole();
        }

        @Override
        public void handle(RequestContext context, ListGroupsRequest request, Responder<ListGroupsResponse> responder) {
            String name = request.statesFilter().getFirst();
            calls.add(new Call(name, Thread.currentThread().getName(), responder));
        }
    }

    @BeforeEach
    void start() throws IOException {
        server = new DispatchServer(new HandlerTable(List.of(new Listing()))
                .chargedBy((key, version, request) ->
                        ((ListGroupsRequest) request).statesFilter().contains("cheap") ? 0 : HALF_BYTES));
    }

    @AfterEach
    void stop() throws IOException {
        for (FrameClient client : clients) {
            client.close();
        }
        server.close();
    }

    @Test
    void aCostlyRequestIsHandledOutsideTheLoop() throws Exception {
        send("greedy", "costly");

        assertThat(calls.take().thread()).startsWith("ottla-slow-request");
    }

    @Test
    void theWorkBeginsOnlyWhenThereIsRoomAndAnotherSenderComesFirst() throws Exception {
        send("greedy", "first");
        Call first = calls.take();
        send("greedy", "second");
        Call second = calls.take();
        send("greedy", "third");
        awaitLoop();
        send("other", "late");
        awaitLoop();

        first.answer();
        assertThat(calls.take().name()).isEqualTo("late");
        second.answer();
        assertThat(calls.take().name()).isEqualTo("third");
    }

    @Test
    void onlyARequestWithManyElementsKeepsItsThreadWhileTheShardsWork() throws Exception {
        send("greedy", "costly");
        calls.take().answer();
        clients.getLast().read();

        clients.getLast()
                .send(Calls.request(
                        ApiKey.LIST_GROUPS,
                        VERSION,
                        2,
                        new ListGroupsRequest().statesFilter(Collections.nCopies(1_000, "cheap"))));

        calls.take().answer();
        Await.until(() -> server.shardWaits() > 0);
        assertThat(server.shardWaits()).isOne();
    }

    @Test
    void anEstimateNeverAsksForTheWholeHeapOfRequests() {
        RequestHeap heap = new RequestHeap(300);

        assertThat(heap.partFor(10, 1_000)).isEqualTo(75);
        assertThat(heap.partFor(90, 1_000)).isEqualTo(90);
    }

    @Test
    void recordsInMemoryCountAsRecords() {
        var partition = new FetchResponse.PartitionData();
        var fetched = new FetchResponse()
                .responses(List.of(new FetchResponse.FetchableTopicResponse().partitions(List.of(partition))));
        MessageResponse response = new MessageResponse(ApiKey.FETCH, 12, 1, fetched);
        assertThat(response.hasRecords()).isFalse();

        partition.records(new BufferRecords(ByteBuffer.allocate(100)));

        assertThat(response.hasRecords()).isTrue();
    }

    /** The server has one I/O loop. So it has read all earlier requests when it serves the second of two cheap ones. */
    private void awaitLoop() throws Exception {
        for (int count = 0; count < 2; count++) {
            send("greedy", "cheap");
            Call cheap = calls.take();
            assertThat(cheap.name()).isEqualTo("cheap");
            cheap.answer();
        }
    }

    private void send(String clientId, String name) throws IOException {
        clients.add(server.connect());
        clients.getLast()
                .send(Calls.request(
                        ApiKey.LIST_GROUPS, VERSION, 1, clientId, new ListGroupsRequest().statesFilter(List.of(name))));
    }
}

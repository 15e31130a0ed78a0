package io.ottla.broker.net.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.FrameClient;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.ApiMessages;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A request is handled after the answers to those before it, so that no answer is older than an earlier one. */
@Timeout(60)
class RequestTurnsTest {
    private static final List<ApiKey> APIS = Arrays.stream(ApiKey.values())
            .filter(key -> !key.versions().isEmpty())
            .toList();

    private final BlockingQueue<Call> calls = new LinkedBlockingQueue<>();
    private DispatchServer server;
    private FrameClient client;
    private FrameClient other;

    private record Call(ApiKey key, Responder<ApiMessage> responder) {
        void answer() {
            responder.sendNothingThrottled(0);
        }
    }

    /** Leaves each request to the test. */
    private record Waiting(ApiKey key, BlockingQueue<Call> calls) implements ApiHandler<ApiMessage, ApiMessage> {
        @Override
        public Permit<ApiMessage, ApiMessage> permit(RequestContext context, ApiMessage request) {
            return Permit.whole();
        }

        @Override
        public void handle(RequestContext context, ApiMessage request, Responder<ApiMessage> responder) {
            calls.add(new Call(key, responder));
        }
    }

    @BeforeEach
    void start() throws IOException {
        server = new DispatchServer(APIS.stream()
                .<ApiHandler<?, ?>>map(key -> new Waiting(key, calls))
                .toList());
        client = server.connect();
        other = server.connect();
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        other.close();
        server.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"FETCH", "SHARE_FETCH", "JOIN_GROUP", "CREATE_TOPICS", "END_TXN", "PRODUCE", "OFFSET_COMMIT"})
    void eachOtherRequestWaitsForTheAnswer(ApiKey first) throws Exception {
        for (ApiKey second : APIS) {
            if (second != first) {
                assertTakeTurns(first, second);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"FETCH", "LIST_OFFSETS", "OFFSET_FETCH", "METADATA", "SHARE_FETCH", "END_TXN"})
    void requestsOfOneApiTakeTurns(ApiKey api) throws Exception {
        assertTakeTurns(api, api, api);
    }

    @ParameterizedTest
    @CsvSource({
        "PRODUCE, PRODUCE",
        "OFFSET_COMMIT, OFFSET_COMMIT",
        "WRITE_TXN_MARKERS, ADD_PARTITIONS_TO_TXN",
        "ENVELOPE, ALTER_PARTITION",
        "WRITE_SHARE_GROUP_STATE, WRITE_SHARE_GROUP_STATE"
    })
    void writesAndCallsOfNodesOverlap(ApiKey first, ApiKey second) throws Exception {
        send(client, first, second);

        assertThat(Stream.of(calls.take(), calls.take()).map(Call::key)).containsExactly(first, second);
    }

    @Test
    void aRequestWaitsForAllWritesBeforeItAndHoldsUpThoseBehindIt() throws Exception {
        send(client, ApiKey.PRODUCE, ApiKey.PRODUCE, ApiKey.LIST_OFFSETS, ApiKey.PRODUCE);
        Call first = calls.take();
        calls.take().answer();
        assertNothingIsHandled();

        first.answer();

        assertHandledInTurn(ApiKey.LIST_OFFSETS, ApiKey.PRODUCE);
    }

    @ParameterizedTest
    @EnumSource(names = {"PRODUCE", "FETCH"})
    void aRequestBehindAnAnswerThatClosesHasNoEffect(ApiKey first) throws Exception {
        send(client, first, ApiKey.DELETE_TOPICS);

        calls.take().responder().closeConnection("the test wants it");

        assertThat(client.isClosedByBroker()).isTrue();
        assertNothingIsHandled();
    }

    private void assertTakeTurns(ApiKey... apis) throws Exception {
        send(client, apis);
        assertHandledInTurn(apis);
    }

    private void assertHandledInTurn(ApiKey... apis) throws Exception {
        for (ApiKey api : apis) {
            Call call = calls.take();
            assertThat(call.key()).isEqualTo(api);
            assertNothingIsHandled();
            call.answer();
        }
    }

    /** The server has one I/O loop. So it has done all that it can for the client when it serves another one. */
    private void assertNothingIsHandled() throws Exception {
        send(other, ApiKey.DESCRIBE_ACLS);
        Call probe = calls.take();
        assertThat(probe.key()).isEqualTo(ApiKey.DESCRIBE_ACLS);
        assertThat(calls).isEmpty();
        probe.answer();
    }

    /** Sends the requests in one write, so that they are read together. */
    private static void send(FrameClient from, ApiKey... apis) throws IOException {
        ByteArrayOutputStream frames = new ByteArrayOutputStream();
        for (ApiKey api : apis) {
            int version = api.versions().highest();
            frames.writeBytes(FrameClient.frame(
                    Calls.request(api, version, 0, ApiMessages.readRequest(api.id(), WireReader.blank(), version))));
        }
        from.sendBytes(frames.toByteArray());
    }
}

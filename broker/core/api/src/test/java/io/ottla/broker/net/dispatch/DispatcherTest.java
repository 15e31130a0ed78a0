package io.ottla.broker.net.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.discovery.ApiVersionsHandler;
import io.ottla.broker.api.discovery.Features;
import io.ottla.broker.net.FrameClient;
import io.ottla.broker.net.LogLines;
import io.ottla.broker.refusal.RefusalLog;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ApiVersionsRequest;
import io.ottla.wire.message.ApiVersionsResponse;
import io.ottla.wire.message.FindCoordinatorRequest;
import io.ottla.wire.message.FindCoordinatorResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what clients get for their requests: a response, an error response or a closed connection. */
@Timeout(60)
class DispatcherTest {
    private static final int FLEXIBLE = 3;

    private static DispatchServer serve(BiConsumer<String, Responder<FindCoordinatorResponse>> behaviour)
            throws IOException {
        return serve(new EchoHandler(true, behaviour));
    }

    private static DispatchServer serve(EchoHandler echo) throws IOException {
        Features none = new Features(new TreeMap<>(), new TreeMap<>(), -1);
        return new DispatchServer(List.of(
                echo, new ApiVersionsHandler(List.of(echo), new ApiVersionsHandler.Node("cluster", 1), () -> none)));
    }

    private static void answer(String key, Responder<FindCoordinatorResponse> responder) {
        responder.send(new FindCoordinatorResponse().host(key));
    }

    private static byte[] request(int version, int correlationId, String key) {
        return Calls.request(ApiKey.FIND_COORDINATOR, version, correlationId, new FindCoordinatorRequest().key(key));
    }

    private static FindCoordinatorResponse read(FrameClient client, int version, int correlationId) throws IOException {
        return Calls.response(
                client.read(), ApiKey.FIND_COORDINATOR, version, correlationId, FindCoordinatorResponse::read);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aRequestIsAnsweredInItsOwnVersion(int version) throws Exception {
        try (DispatchServer server = serve(DispatcherTest::answer);
                FrameClient client = server.connect()) {
            client.send(request(version, 42, "hello"));

            assertThat(read(client, version, 42).host()).isEqualTo("hello");
            assertThat(server.count("requests_total", "api", "FindCoordinator")).isEqualTo(1);
        }
    }

    static Stream<Arguments> badRequests() {
        byte[] good = request(FLEXIBLE, 1, "hello");
        byte[] longKey = good.clone();
        // Raises the stated length of the key beyond the end of the request.
        longKey[longKey.length - 8] = 120;
        return Stream.of(
                Arguments.of(new byte[0], "a request of 0 bytes"),
                Arguments.of(new byte[] {0, 10, 0}, "a request of 3 bytes"),
                Arguments.of(Arrays.copyOf(good, good.length - 3), "cannot be read"),
                Arguments.of(longKey, "cannot be read"),
                Arguments.of(Calls.prefix(10, 1, 5), "cannot be read"),
                Arguments.of(Calls.prefix(9999, 0, 5), "the unknown API 9999"),
                Arguments.of(Calls.prefix(-1, 0, 5), "the unknown API -1"),
                Arguments.of(Calls.prefix(0, 9, 5), "Produce, which is not offered here"),
                Arguments.of(Calls.prefix(10, 0, 5), "version 0 of FindCoordinator, but the versions 1-3 are offered"),
                Arguments.of(Calls.prefix(10, 4, 5), "version 4 of FindCoordinator, but the versions 1-3 are offered"),
                Arguments.of(Calls.prefix(10, -1, 5), "version -1 of FindCoordinator"));
    }

    @ParameterizedTest
    @MethodSource("badRequests")
    void aBadRequestClosesOnlyItsOwnConnection(byte[] request, String why) throws Exception {
        try (LogLines log = new LogLines(RefusalLog.class.getName());
                DispatchServer server = serve(DispatcherTest::answer);
                FrameClient good = server.connect();
                FrameClient bad = server.connect()) {
            bad.send(request);

            assertThat(bad.isClosedByBroker()).isTrue();
            good.send(request(2, 1, "unharmed"));
            assertThat(read(good, 2, 1).host()).isEqualTo("unharmed");
            assertThat(log.lines())
                    .singleElement()
                    .asString()
                    .contains("127.0.0.1:" + bad.socket().getLocalPort())
                    .contains(why);
        }
    }

    /** The answer has version 0, which each client can read. It lists only the API ApiVersions itself (KIP-511). */
    @ParameterizedTest
    @ValueSource(ints = {99, 32767})
    void anUnknownVersionOfApiVersionsIsAnswered(int version) throws Exception {
        try (DispatchServer server = serve(DispatcherTest::answer);
                FrameClient client = server.connect()) {
            client.send(Calls.prefix(ApiKey.API_VERSIONS.id(), version, 77));

            ApiVersionsResponse response =
                    Calls.response(client.read(), ApiKey.API_VERSIONS, 0, 77, ApiVersionsResponse::read);
            assertThat(response.errorCode()).isEqualTo(ErrorCode.UNSUPPORTED_VERSION.code());
            assertThat(response.apiKeys()).singleElement().satisfies(api -> {
                assertThat(api.apiKey()).isEqualTo(ApiKey.API_VERSIONS.id());
                assertThat(api.minVersion()).isZero();
                assertThat(api.maxVersion())
                        .isEqualTo((short) ApiKey.API_VERSIONS.versions().highest());
            });
            client.send(Calls.request(ApiKey.API_VERSIONS, 0, 78, new ApiVersionsRequest()));
            response = Calls.response(client.read(), ApiKey.API_VERSIONS, 0, 78, ApiVersionsResponse::read);
            assertThat(response.errorCode()).isZero();
        }
    }

    @Test
    void aFailedHandlerIsAnsweredWithAnErrorResponse() throws Exception {
        try (LogLines log = new LogLines(RefusalLog.class.getName());
                DispatchServer server = serve((key, responder) -> {
                    throw new IllegalStateException("no idea");
                });
                FrameClient client = server.connect()) {
            client.send(request(1, 1, "key"));

            assertThat(read(client, 1, 1).errorCode()).isEqualTo(ErrorCode.UNKNOWN_SERVER_ERROR.code());
            assertThat(log.lines()).singleElement().asString().contains("FindCoordinator version 1");
            assertThat(server.count("request_errors_total", "error", "UNKNOWN_SERVER_ERROR"))
                    .isEqualTo(1);
        }
    }

    @Test
    void aFailureThatTheResponseCannotExpressClosesTheConnection() throws Exception {
        boolean hasErrorField = false;
        EchoHandler echo = new EchoHandler(hasErrorField, (key, responder) -> {
            throw new IllegalStateException("no idea");
        });
        try (DispatchServer server = serve(echo);
                FrameClient client = server.connect()) {
            client.send(request(1, 1, "key"));
            assertThat(client.isClosedByBroker()).isTrue();
        }
    }

    @Test
    void aHandlerThatFailsAfterItsAnswerChangesNothing() throws Exception {
        try (DispatchServer server = serve((key, responder) -> {
                    answer(key, responder);
                    throw new IllegalStateException("too late");
                });
                FrameClient client = server.connect()) {
            client.send(request(1, 1, "first"));
            client.send(request(1, 2, "second"));

            assertThat(read(client, 1, 1).host()).isEqualTo("first");
            assertThat(read(client, 1, 2).host()).isEqualTo("second");
            assertThat(server.timesRecorded("FindCoordinator")).isEqualTo(2);
        }
    }

    @Test
    void aResponseThatCannotBeEncodedClosesTheConnection() throws Exception {
        try (DispatchServer server = serve(
                        (key, responder) -> responder.send(new FindCoordinatorResponse().host("x".repeat(40_000))));
                FrameClient client = server.connect()) {
            client.send(request(1, 1, "key"));
            assertThat(client.isClosedByBroker()).isTrue();
        }
    }

    /** Both connections share the server's only I/O loop. Slow work must not run on this loop. */
    @Test
    void slowWorkDelaysOnlyItsOwnConnection() throws Exception {
        CountDownLatch enough = new CountDownLatch(1);
        List<String> order = Collections.synchronizedList(new ArrayList<>());
        try (DispatchServer server = serve((key, responder) -> {
                    if (key.equals("long")) {
                        responder.offload(() -> {
                            awaitUninterruptibly(enough);
                            order.add(key);
                            answer(key, responder);
                        });
                    } else {
                        order.add(key);
                        answer(key, responder);
                    }
                });
                FrameClient client = server.connect();
                FrameClient other = server.connect()) {
            client.send(request(1, 1, "long"));
            client.send(request(1, 2, "next"));
            other.send(request(1, 3, "other"));
            assertThat(read(other, 1, 3).host()).isEqualTo("other");

            enough.countDown();

            assertThat(read(client, 1, 1).host()).isEqualTo("long");
            assertThat(read(client, 1, 2).host()).isEqualTo("next");
            assertThat(order).containsExactly("other", "long", "next");
        }
    }

    private static void awaitUninterruptibly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void aHandlerMayCloseTheConnectionOrSendNothing() throws Exception {
        try (DispatchServer server = serve((key, responder) -> {
                    switch (key) {
                        case "silent" -> responder.sendNothingThrottled(0);
                        case "close" -> responder.closeConnection("told so");
                        default -> answer(key, responder);
                    }
                });
                FrameClient client = server.connect()) {
            client.send(request(1, 1, "silent"));
            client.send(request(1, 2, "answer"));
            client.send(request(1, 3, "close"));

            assertThat(read(client, 1, 2).host()).isEqualTo("answer");
            assertThat(client.isClosedByBroker()).isTrue();
        }
    }
}

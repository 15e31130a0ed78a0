package io.ottla.broker.cli.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.config.ClientSecurity;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Groups;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Encoder;
import io.ottla.wire.message.ApiVersionsResponse;
import io.ottla.wire.message.ApiVersionsResponse.ApiVersion;
import io.ottla.wire.message.DeleteGroupsResponse;
import io.ottla.wire.message.ListGroupsResponse;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests which requests go out again when a connection breaks before the answer. */
class RepeatedRequestsTest {
    /** Answers the first request of each connection, and hangs up after it has read the second. ApiVersions never counts. */
    private static final class FlakyBroker implements AutoCloseable {
        private final ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
        private final List<ApiKey> received = new CopyOnWriteArrayList<>();
        private volatile Socket connection;

        FlakyBroker() throws IOException {
            Thread.ofPlatform().daemon().start(this::serve);
        }

        PeerAddress address() {
            return new PeerAddress(server.getInetAddress().getHostAddress(), server.getLocalPort());
        }

        private void serve() {
            while (!server.isClosed()) {
                try (Socket socket = server.accept()) {
                    connection = socket;
                    received.add(nextRequest(socket));
                    var deleted = List.of(new DeleteGroupsResponse.DeletableGroupResult());
                    write(
                            socket,
                            received.getLast() == ApiKey.LIST_GROUPS
                                    ? new ListGroupsResponse()
                                    : new DeleteGroupsResponse().results(deleted));
                    received.add(nextRequest(socket));
                } catch (IOException closed) {
                    // The client or the test has ended.
                }
            }
        }

        private static ApiKey nextRequest(Socket socket) throws IOException {
            var offered = Stream.of(ApiKey.API_VERSIONS, ApiKey.LIST_GROUPS, ApiKey.DELETE_GROUPS)
                    .map(api -> new ApiVersion().apiKey(api.id()))
                    .toList();
            ApiKey api = read(socket);
            while (api == ApiKey.API_VERSIONS) {
                write(socket, new ApiVersionsResponse().apiKeys(offered));
                api = read(socket);
            }
            return api;
        }

        void hangUp() throws IOException {
            connection.close();
        }

        private static ApiKey read(Socket socket) throws IOException {
            var in = new DataInputStream(socket.getInputStream());
            return ApiKey.find(ByteBuffer.wrap(in.readNBytes(in.readInt())).getShort());
        }

        private static void write(Socket socket, ApiMessage answer) throws IOException {
            ByteBuffer body = Encoder.encode(answer, 0);
            int size = Integer.BYTES + body.remaining();
            socket.getOutputStream()
                    .write(ByteBuffer.allocate(Integer.BYTES + size)
                            .putInt(size)
                            .putInt(0)
                            .put(body)
                            .array());
        }

        @Override
        public void close() throws IOException {
            server.close();
        }
    }

    private static CommandClient clientOf(FlakyBroker first, FlakyBroker second) {
        return new CommandClient(new Connector(ClientSecurity.NONE), List.of(first.address(), second.address()));
    }

    @Test
    void aQuestionGoesOutAgainOnANewConnection() throws IOException {
        try (var first = new FlakyBroker();
                var second = new FlakyBroker();
                var client = clientOf(first, second)) {
            assertThat(Groups.list(client, BrokerCalls.ANY).isOk()).isTrue();
            assertThat(Groups.list(client, BrokerCalls.ANY).isOk()).isTrue();

            assertThat(first.received).hasSize(3);
            assertThat(second.received).isEmpty();
        }
    }

    @Test
    void aChangeWithoutAnAnswerReachesNoBrokerAgain() throws IOException {
        try (var first = new FlakyBroker();
                var second = new FlakyBroker();
                var client = clientOf(first, second)) {
            assertThat(Groups.list(client, BrokerCalls.ANY).isOk()).isTrue();

            assertThatThrownBy(() -> Groups.delete(client, BrokerCalls.ANY, "g"))
                    .hasMessageContaining("the connection ended before the response to DeleteGroups");
            assertThat(first.received).containsExactly(ApiKey.LIST_GROUPS, ApiKey.DELETE_GROUPS);
            assertThat(second.received).isEmpty();
        }
    }

    @Test
    void aChangeGetsANewConnectionIfTheBrokerHasClosedTheIdleOne() throws IOException {
        try (var first = new FlakyBroker();
                var second = new FlakyBroker();
                var client = clientOf(first, second)) {
            assertThat(Groups.list(client, BrokerCalls.ANY).isOk()).isTrue();
            first.hangUp();

            assertThat(Groups.delete(client, BrokerCalls.ANY, "g").isOk()).isTrue();
            assertThat(first.received).containsExactly(ApiKey.LIST_GROUPS, ApiKey.DELETE_GROUPS);
        }
    }

    @Test
    void aChangeGoesToAnotherBrokerIfTheLastOneHasStopped() throws IOException {
        var first = new FlakyBroker();
        try (var second = new FlakyBroker();
                var client = clientOf(first, second)) {
            try (first) {
                assertThat(Groups.list(client, BrokerCalls.ANY).isOk()).isTrue();
            }
            first.hangUp();

            assertThat(Groups.delete(client, BrokerCalls.ANY, "g").isOk()).isTrue();
            assertThat(second.received).containsExactly(ApiKey.DELETE_GROUPS);
        }
    }
}

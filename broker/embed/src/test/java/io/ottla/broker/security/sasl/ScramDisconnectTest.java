package io.ottla.broker.security.sasl;

import static io.ottla.broker.security.sasl.SaslMechanism.SCRAM_SHA_256;
import static io.ottla.broker.security.sasl.SaslMechanism.SCRAM_SHA_512;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.net.FrameClient;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.broker.peer.client.ScramCredentials;
import io.ottla.broker.peer.client.ScramCredentials.Password;
import io.ottla.broker.security.jaas.Credentials;
import io.ottla.testkit.FreePorts;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.message.ApiVersionsRequest;
import io.ottla.wire.message.ApiVersionsResponse;
import io.ottla.wire.message.CreateTopicsRequest;
import io.ottla.wire.message.CreateTopicsRequest.CreatableTopic;
import io.ottla.wire.message.CreateTopicsResponse;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchRequest.FetchPartition;
import io.ottla.wire.message.FetchRequest.FetchTopic;
import io.ottla.wire.message.ListOffsetsRequest;
import io.ottla.wire.message.ListOffsetsRequest.ListOffsetsPartition;
import io.ottla.wire.message.ListOffsetsRequest.ListOffsetsTopic;
import io.ottla.wire.message.ListOffsetsResponse;
import io.ottla.wire.message.SaslAuthenticateRequest;
import io.ottla.wire.message.SaslAuthenticateResponse;
import io.ottla.wire.message.SaslHandshakeRequest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests which connections end when a password of SCRAM is deleted or replaced. No client here ever logs in again. The
 * listener {@code LENIENT} lacks the key, and so behaves like Kafka.
 */
@Timeout(120)
class ScramDisconnectTest {
    private static final String KEY = "ottla.scram.disconnect.enable";
    private static final int CLIENTS = 0;
    private static final int LENIENT = 1;
    private static final int ADMINS = 2;
    private static final byte[] VERSIONS = Calls.request(ApiKey.API_VERSIONS, 0, 3, new ApiVersionsRequest());

    private static Ottla broker;
    private static InetSocketAddress controller;
    private static BrokerConnection admin;

    private final List<FrameClient> clients = new ArrayList<>();

    @BeforeAll
    static void start() throws IOException {
        controller = new InetSocketAddress("localhost", FreePorts.pick());
        String quorum = "localhost:" + controller.getPort();
        Settings settings = Settings.builder()
                .temporaryData()
                .set("controller.quorum.voters", "1@" + quorum)
                .set(
                        "listeners",
                        "CLIENTS://localhost:0,LENIENT://localhost:0,ADMINS://localhost:0,CONTROLLER://" + quorum)
                .set(
                        "listener.security.protocol.map",
                        "CLIENTS:SASL_PLAINTEXT,LENIENT:SASL_PLAINTEXT,ADMINS:PLAINTEXT,CONTROLLER:SASL_PLAINTEXT")
                .set("inter.broker.listener.name", "ADMINS")
                .set("sasl.enabled.mechanisms", "SCRAM-SHA-256,SCRAM-SHA-512,PLAIN")
                .set("sasl.mechanism.controller.protocol", "PLAIN")
                .set("listener.name.lenient.sasl.enabled.mechanisms", "SCRAM-SHA-256")
                .set("listener.name.clients.sasl.enabled.mechanisms", "SCRAM-SHA-256,SCRAM-SHA-512")
                .set(
                        "listener.name.controller.plain.sasl.jaas.config",
                        SaslMechanism.PLAIN.moduleClass() + " required username=node password=n user_node=n;")
                .set("listener.name.clients." + KEY, "true")
                .set("listener.name.controller." + KEY, "true")
                .build();
        assertThat(settings.warnings()).isEmpty();
        broker = Ottla.start(settings);
        admin = BrokerConnection.plain(address(ADMINS), 60_000);
    }

    @AfterAll
    static void stop() {
        admin.close();
        broker.close();
    }

    @AfterEach
    void closeClients() throws IOException {
        for (FrameClient client : clients) {
            client.close();
        }
    }

    @Test
    void onlyTheConnectionsOfARemovedUserEnd() throws Exception {
        set("removed", SCRAM_SHA_256, "secret");
        set("other", SCRAM_SHA_256, "secret");
        FrameClient first = logIn(address(CLIENTS), "removed", SCRAM_SHA_256);
        FrameClient second = logIn(address(CLIENTS), "removed", SCRAM_SHA_256);
        FrameClient atController = logIn(controller, "removed", SCRAM_SHA_256);
        FrameClient byDefault = logIn(address(LENIENT), "removed", SCRAM_SHA_256);
        FrameClient other = logIn(address(CLIENTS), "other", SCRAM_SHA_256);

        delete(admin, "removed");

        assertThat(first.isClosedByBroker()).isTrue();
        assertThat(second.isClosedByBroker()).isTrue();
        assertThat(atController.isClosedByBroker()).isTrue();
        assertServed(byDefault);
        assertServed(other);
    }

    @Test
    void aNewPasswordEndsOnlyTheConnectionsOfItsMechanism() throws Exception {
        set("both", SCRAM_SHA_256, "secret");
        set("both", SCRAM_SHA_512, "secret");
        FrameClient changed = logIn(address(CLIENTS), "both", SCRAM_SHA_256);
        FrameClient unchanged = logIn(address(CLIENTS), "both", SCRAM_SHA_512);

        set("both", SCRAM_SHA_256, "new");

        assertThat(changed.isClosedByBroker()).isTrue();
        assertServed(unchanged);
    }

    @Test
    void aLoginThatBeganBeforeTheRemovalGetsNoRequestThrough() throws Exception {
        set("slow", SCRAM_SHA_256, "secret");
        FrameClient client = connect(address(CLIENTS));
        byte[] proof = beginLogin(client, "slow", SCRAM_SHA_256);

        delete(admin, "slow");
        sendTogether(client, authenticate(proof), VERSIONS);

        assertThat(authenticated(client).errorCode()).isZero();
        assertThat(client.isClosedByBroker()).isTrue();
    }

    @Test
    void aUserThatRemovesItselfStillGetsTheResponse() throws Exception {
        set("self", SCRAM_SHA_256, "secret");
        Optional<ClientLogin> login = Optional.of(login("self", SCRAM_SHA_256));
        try (BrokerConnection own = BrokerConnection.to(address(CLIENTS), socket -> socket, login, 60_000)) {
            delete(own, "self");

            assertThatThrownBy(() -> ScramCredentials.all(own)).isInstanceOf(IOException.class);
        }
    }

    @Test
    void aWaitingFetchDoesNotKeepTheConnection() throws Exception {
        createTopic("quiet");
        set("waiting", SCRAM_SHA_256, "secret");
        FrameClient client = logIn(address(CLIENTS), "waiting", SCRAM_SHA_256);
        FetchTopic topic = new FetchTopic().topic("quiet").partitions(List.of(new FetchPartition()));
        FetchRequest fetch =
                new FetchRequest().maxWaitMs(Integer.MAX_VALUE).minBytes(1).topics(List.of(topic));
        sendTogether(client, VERSIONS, Calls.request(ApiKey.FETCH, 11, 4, fetch));
        client.read();

        delete(admin, "waiting");

        assertThat(client.isClosedByBroker()).isTrue();
    }

    /** Returns when the topic's partition has a leader. */
    private static void createTopic(String name) throws IOException {
        CreatableTopic topic = new CreatableTopic().name(name).numPartitions(1).replicationFactor((short) 1);
        admin.askOnce(BrokerCalls.ANY, new CreateTopicsRequest().topics(List.of(topic)), CreateTopicsResponse.class);
        ListOffsetsRequest end = new ListOffsetsRequest()
                .replicaId(-1)
                .topics(List.of(new ListOffsetsTopic()
                        .name(name)
                        .partitions(List.of(new ListOffsetsPartition().timestamp(-1)))));
        ListOffsetsResponse response;
        do {
            response = admin.ask(BrokerCalls.ANY, end, ListOffsetsResponse.class);
        } while (response.topics().getFirst().partitions().getFirst().errorCode() != 0);
    }

    private static void set(String user, SaslMechanism mechanism, String password) throws IOException {
        Password given = new Password(user, mechanism.scram().orElseThrow(), password);
        assertThat(ScramCredentials.set(admin, List.of(given)).get(user).isOk()).isTrue();
    }

    private static void delete(BrokerCalls by, String user) throws IOException {
        assertThat(ScramCredentials.delete(by, user, SCRAM_SHA_256.scram().orElseThrow())
                        .isOk())
                .isTrue();
    }

    private static InetSocketAddress address(int listener) {
        return new InetSocketAddress(
                "localhost", broker.endpoints().get(listener).port());
    }

    private static ClientLogin login(String user, SaslMechanism mechanism) {
        return new PasswordLogin(mechanism, new Credentials(user, "secret"));
    }

    private FrameClient connect(InetSocketAddress address) throws IOException {
        clients.add(new FrameClient(address));
        return clients.getLast();
    }

    private FrameClient logIn(InetSocketAddress address, String user, SaslMechanism mechanism) throws Exception {
        FrameClient client = connect(address);
        client.send(authenticate(beginLogin(client, user, mechanism)));
        SaslAuthenticateResponse response = authenticated(client);
        assertThat(response.errorCode()).isZero();
        assertThat(response.sessionLifetimeMs()).isZero();
        return client;
    }

    /** Returns the client's last message. */
    private static byte[] beginLogin(FrameClient client, String user, SaslMechanism mechanism) throws Exception {
        SaslClient scram = login(user, mechanism).client(new Random(1));
        client.send(
                Calls.request(ApiKey.SASL_HANDSHAKE, 1, 1, new SaslHandshakeRequest().mechanism(mechanism.saslName())));
        client.read();
        client.send(authenticate(scram.begin()));
        ByteBuffer challenge = authenticated(client).authBytes();
        byte[] bytes = new byte[challenge.remaining()];
        challenge.get(bytes);
        return scram.answer(bytes);
    }

    private static byte[] authenticate(byte[] message) {
        return Calls.request(
                ApiKey.SASL_AUTHENTICATE, 2, 2, new SaslAuthenticateRequest().authBytes(ByteBuffer.wrap(message)));
    }

    private static SaslAuthenticateResponse authenticated(FrameClient client) throws IOException {
        return Calls.response(client.read(), ApiKey.SASL_AUTHENTICATE, 2, 2, SaslAuthenticateResponse::read);
    }

    private static void sendTogether(FrameClient client, byte[] first, byte[] second) throws IOException {
        client.sendBytes(ByteBuffer.allocate(2 * Integer.BYTES + first.length + second.length)
                .put(FrameClient.frame(first))
                .put(FrameClient.frame(second))
                .array());
    }

    /** Asks twice, since the first request could overtake the end of the connection. */
    private static void assertServed(FrameClient client) throws IOException {
        for (int i = 0; i < 2; i++) {
            client.send(VERSIONS);
            assertThat(Calls.response(client.read(), ApiKey.API_VERSIONS, 0, 3, ApiVersionsResponse::read)
                            .errorCode())
                    .isZero();
        }
    }
}

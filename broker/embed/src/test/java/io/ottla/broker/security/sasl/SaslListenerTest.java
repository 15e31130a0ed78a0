package io.ottla.broker.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.net.FrameClient;
import io.ottla.broker.net.LogLines;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.broker.net.dispatch.FullRequest;
import io.ottla.broker.refusal.RefusalLog;
import io.ottla.testkit.Guarantee;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.header.HeaderVersions;
import io.ottla.wire.header.ResponseHeader;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.ApiMessages;
import io.ottla.wire.message.ApiVersionsRequest;
import io.ottla.wire.message.ApiVersionsResponse;
import io.ottla.wire.message.MetadataRequest;
import io.ottla.wire.message.MetadataRequest.MetadataRequestTopic;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.SaslAuthenticateRequest;
import io.ottla.wire.message.SaslAuthenticateResponse;
import io.ottla.wire.message.SaslHandshakeRequest;
import io.ottla.wire.message.SaslHandshakeResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests which requests a listener accepts before, during and after a login, and how large they may be. The requests are
 * made without a client library, because a library would send only valid ones.
 */
@Timeout(120)
class SaslListenerTest {
    private static final int METADATA = 12;
    private static final int HANDSHAKE = 1;
    private static final int AUTHENTICATE = 2;
    private static final String RIGHT = "\0alice\0secret";
    private static final String WRONG = "\0alice\0wrong";

    private static Ottla broker;

    @BeforeAll
    static void start() {
        broker = Ottla.start(settings().build());
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static Settings.Builder settings() {
        return Settings.builder()
                .temporaryData()
                .set("listeners", "SASL_PLAINTEXT://localhost:0")
                .set("security.inter.broker.protocol", "SASL_PLAINTEXT")
                .set("sasl.enabled.mechanisms", "PLAIN")
                .set("sasl.server.max.receive.size", "2000")
                .set("connection.failed.authentication.delay.ms", "1")
                .set(
                        "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                        SaslMechanism.PLAIN.moduleClass() + " required user_alice=\"secret\" user_bob=\"secret\";");
    }

    @Test
    void apiVersionsIsAnsweredBeforeTheLoginAndMetadataAfterIt() throws IOException {
        try (FrameClient client = connect(broker)) {
            for (int i = 1; i <= 2; i++) {
                client.send(Calls.request(ApiKey.API_VERSIONS, 0, i, new ApiVersionsRequest()));
                assertThat(Calls.response(client.read(), ApiKey.API_VERSIONS, 0, i, ApiVersionsResponse::read)
                                .errorCode())
                        .isZero();
            }
            assertThat(logIn(client, RIGHT).errorCode()).isZero();
            assertThat(topics(client)).isEmpty();
        }
    }

    @Test
    void anUnexpectedRequestBeforeTheLoginClosesTheConnection() throws IOException {
        for (byte[] request : List.of(
                metadata(9, "t"),
                authenticate(9, RIGHT),
                Calls.request(ApiKey.SASL_HANDSHAKE, 0, 9, new SaslHandshakeRequest().mechanism("GSSAPI")))) {
            try (FrameClient client = connect(broker)) {
                client.send(request);
                if (request[1] == ApiKey.SASL_HANDSHAKE.id()) {
                    SaslHandshakeResponse answer =
                            Calls.response(client.read(), ApiKey.SASL_HANDSHAKE, 0, 9, SaslHandshakeResponse::read);
                    assertThat(answer.errorCode()).isEqualTo(ErrorCode.UNSUPPORTED_SASL_MECHANISM.code());
                    assertThat(answer.mechanisms()).containsExactly("PLAIN");
                }
                assertThat(client.isClosedByBroker()).isTrue();
            }
        }
    }

    @Test
    @Guarantee("authentication")
    void everyApiExceptThoseOfLoginsClosesAnUnauthenticatedConnection() throws IOException {
        Set<ApiKey> ofLogins = EnumSet.of(ApiKey.API_VERSIONS, ApiKey.SASL_HANDSHAKE, ApiKey.SASL_AUTHENTICATE);
        for (ApiKey api : EnumSet.complementOf(EnumSet.copyOf(ofLogins))) {
            for (int version = api.versions().lowest();
                    version <= api.versions().highest();
                    version++) {
                try (FrameClient client = connect(broker)) {
                    client.send(Arrays.copyOf(Calls.prefix(api.id(), version, 2), 100));
                    assertThat(client.isClosedByBroker())
                            .as(api + " version " + version)
                            .isTrue();
                }
            }
        }
    }

    /** An API that the listener lacks, and Produce without acknowledgements, have no answer. */
    @Test
    void anotherRequestWithinALoginGetsIllegalSaslStateAndEndsTheConnection() throws Exception {
        Set<ApiKey> answered = EnumSet.noneOf(ApiKey.class);
        for (ApiKey api : EnumSet.complementOf(EnumSet.of(ApiKey.SASL_AUTHENTICATE))) {
            for (int version = api.versions().lowest();
                    version <= api.versions().highest();
                    version++) {
                try (FrameClient client = connect(broker)) {
                    client.sendBytes(together(
                            handshake(1),
                            Calls.request(api, version, 2, FullRequest.of(api, version)),
                            authenticate(3, RIGHT)));
                    client.read();
                    WireReader rest = new WireReader(
                            ByteBuffer.wrap(client.socket().getInputStream().readAllBytes()));
                    if (rest.remaining() > 0) {
                        assertThat(rest.readInt32()).isEqualTo(rest.remaining());
                        ResponseHeader.read(rest, HeaderVersions.response(api, version));
                        assertThat(ApiMessages.readResponse(api.id(), rest, version)
                                        .toString())
                                .containsIgnoringCase("errorCode=" + ErrorCode.ILLEGAL_SASL_STATE.code());
                        answered.add(api);
                    }
                }
            }
        }
        assertThat(answered)
                .contains(
                        ApiKey.API_VERSIONS,
                        ApiKey.SASL_HANDSHAKE,
                        ApiKey.METADATA,
                        ApiKey.FETCH,
                        ApiKey.CREATE_TOPICS);
    }

    @Test
    void theLogNamesTheLimitThatAFrameExceeds() throws IOException {
        try (LogLines log = new LogLines(RefusalLog.class.getName());
                // A broker logs only the first refusal of a client.
                Ottla fresh = Ottla.start(settings().build());
                FrameClient stranger = connect(fresh);
                FrameClient known = connect(fresh)) {
            logIn(known, RIGHT);
            stranger.sendBytes(ByteBuffer.allocate(4).putInt(600_000).array());
            known.sendBytes(ByteBuffer.allocate(4).putInt(1 << 30).array());

            assertThat(stranger.isClosedByBroker() && known.isClosedByBroker()).isTrue();
            assertThat(log.everything())
                    .contains(
                            "600000 bytes is larger than sasl.server.max.receive.size = 2000",
                            "1073741824 bytes is larger than socket.request.max.bytes = 104857600");
        }
    }

    @Test
    void aWrongPasswordIsAnsweredAndClosesTheConnection() throws IOException {
        try (FrameClient client = connect(broker)) {
            SaslAuthenticateResponse answer = logIn(client, WRONG);

            assertThat(answer.errorCode()).isEqualTo(ErrorCode.SASL_AUTHENTICATION_FAILED.code());
            assertThat(answer.errorMessage()).contains("wrong").doesNotContain("alice");
            assertThat(client.isClosedByBroker()).isTrue();
        }
    }

    @Test
    void loginsAreCountedByListenerAndMechanism() throws IOException {
        long accepted = logins("accepted", "PLAIN");
        long refused = logins("refused", "PLAIN");
        long others = logins("refused", "(other)");
        try (FrameClient right = connect(broker);
                FrameClient wrong = connect(broker);
                FrameClient other = connect(broker)) {
            logIn(right, RIGHT);
            logIn(wrong, WRONG);
            other.send(Calls.request(ApiKey.SASL_HANDSHAKE, 0, 9, new SaslHandshakeRequest().mechanism("GSSAPI")));
            other.read();
        }
        assertThat(logins("accepted", "PLAIN")).isEqualTo(accepted + 1);
        assertThat(logins("refused", "PLAIN")).isEqualTo(refused + 1);
        assertThat(logins("refused", "(other)")).isEqualTo(others + 1);
    }

    private static long logins(String outcome, String mechanism) {
        Map<String, String> labels = Map.of("listener", "SASL_PLAINTEXT", "mechanism", mechanism);
        return broker.metrics()
                .counter(new MetricName("logins_" + outcome + "_total", labels))
                .sum();
    }

    /** If the broker handled the Metadata request, it would create the topic. */
    @Test
    void aRequestInTheSamePacketAsAWrongPasswordHasNoEffect() throws IOException {
        try (FrameClient client = connect(broker)) {
            client.sendBytes(together(handshake(1), authenticate(2, WRONG), metadata(3, "secret-topic")));
            client.read();
            client.read();
            assertThat(client.isClosedByBroker()).isTrue();
        }
        try (FrameClient client = connect(broker)) {
            logIn(client, RIGHT);
            assertThat(topics(client)).doesNotContain("secret-topic");
        }
    }

    @Test
    void aRequestInTheSamePacketAsTheRightPasswordIsHandled() throws IOException {
        try (FrameClient client = connect(broker)) {
            client.sendBytes(together(handshake(1), authenticate(2, RIGHT), metadata(3)));
            client.read();
            client.read();
            assertThat(Calls.response(client.read(), ApiKey.METADATA, METADATA, 3, MetadataResponse::read)
                            .brokers())
                    .hasSize(1);
        }
    }

    /** If the broker handled the Metadata request, it would create the topic. */
    @Test
    void aRequestAfterALoginAsAnotherUserHasNoEffect() throws IOException {
        try (Ottla renewing =
                Ottla.start(settings().set("connections.max.reauth.ms", "60000").build())) {
            try (FrameClient client = connect(renewing)) {
                logIn(client, RIGHT);
                client.sendBytes(together(handshake(3), authenticate(4, "\0bob\0secret"), metadata(5, "secret-topic")));
                client.read();
                assertThat(Calls.response(
                                        client.read(),
                                        ApiKey.SASL_AUTHENTICATE,
                                        AUTHENTICATE,
                                        4,
                                        SaslAuthenticateResponse::read)
                                .errorMessage())
                        .contains("cannot change its user");
                assertThat(client.isClosedByBroker()).isTrue();
            }
            try (FrameClient client = connect(renewing)) {
                logIn(client, RIGHT);
                assertThat(topics(client)).doesNotContain("secret-topic");
            }
        }
    }

    @Test
    void framesAreSmallUntilTheLogin() throws IOException {
        for (int bytes : new int[] {2001, 1 << 30, -1}) {
            try (FrameClient client = connect(broker)) {
                client.sendBytes(ByteBuffer.allocate(4).putInt(bytes).array());
                assertThat(client.isClosedByBroker()).isTrue();
            }
        }
        try (FrameClient client = connect(broker)) {
            logIn(client, RIGHT);
            client.send(metadata(3, "t".repeat(3000)));
            assertThat(client.read()).isNotEmpty();
        }
    }

    @Test
    void messagesHaveNoHeaderAfterVersion0OfTheHandshake() throws IOException {
        try (FrameClient client = connect(broker)) {
            client.send(Calls.request(ApiKey.SASL_HANDSHAKE, 0, 1, new SaslHandshakeRequest().mechanism("PLAIN")));
            client.read();
            client.send(RIGHT);
            assertThat(client.read()).isEmpty();
            assertThat(topics(client)).isNotNull();
        }
        try (FrameClient client = connect(broker)) {
            client.send(Calls.request(ApiKey.SASL_HANDSHAKE, 0, 1, new SaslHandshakeRequest().mechanism("PLAIN")));
            client.read();
            client.send(WRONG);
            assertThat(client.isClosedByBroker()).isTrue();
        }
    }

    /** The log has the refused login. A second line about the closed connection would add nothing. */
    @Test
    void aConnectionThatEndsWithARefusedLoginIsNotLogged() throws IOException {
        try (LogLines lines = new LogLines(RefusalLog.class.getName());
                FrameClient client = connect(broker)) {
            client.send(Calls.request(ApiKey.SASL_HANDSHAKE, 0, 1, new SaslHandshakeRequest().mechanism("PLAIN")));
            client.read();
            client.send(WRONG);

            assertThat(client.isClosedByBroker()).isTrue();
            String port = ":" + client.socket().getLocalPort();
            assertThat(lines.lines()).noneMatch(line -> line.contains(port) && !line.contains("its login has failed"));
        }
    }

    /** The reason tells if the user exists. So the user of the first login must not see the entry. */
    @Test
    void aFailedSecondLoginBelongsToNoUser() throws IOException {
        try (Ottla renewing = Ottla.start(
                        settings().set("connections.max.reauth.ms", "600000").build());
                LogLines log = new LogLines(RefusalLog.class.getName());
                FrameClient client = connect(renewing)) {
            logIn(client, RIGHT);

            assertThat(logIn(client, "\0carol\0guess").errorCode())
                    .isEqualTo(ErrorCode.SASL_AUTHENTICATION_FAILED.code());
            assertThat(log.warnings())
                    .singleElement()
                    .asString()
                    .contains("has no option user_NAME")
                    .doesNotContain("User:alice");
        }
    }

    /** Sessions end only if {@code connections.max.reauth.ms} is set. */
    @Test
    void aSecondLoginIsRefusedIfSessionsNeverEnd() throws IOException {
        try (FrameClient client = connect(broker)) {
            logIn(client, RIGHT);
            client.send(handshake(5));
            assertThat(Calls.response(client.read(), ApiKey.SASL_HANDSHAKE, HANDSHAKE, 5, SaslHandshakeResponse::read)
                            .errorCode())
                    .isEqualTo(ErrorCode.ILLEGAL_SASL_STATE.code());
            assertThat(topics(client)).isNotNull();
        }
    }

    @Test
    void aSessionEndsUnlessTheClientLogsInAgain() throws IOException {
        try (Ottla strict =
                Ottla.start(settings().set("connections.max.reauth.ms", "20").build())) {
            try (FrameClient client = connect(strict)) {
                SaslAuthenticateResponse answer = logIn(client, RIGHT);
                assertThat(answer.sessionLifetimeMs()).isEqualTo(20);
                assertThat(logIn(client, RIGHT).errorCode()).isZero();
            }
            try (FrameClient client = connect(strict)) {
                logIn(client, RIGHT);
                boolean isOpen = true;
                while (isOpen) {
                    client.send(metadata(3));
                    isOpen = !client.isClosedByBroker();
                    if (isOpen) {
                        skipRestOfAnswer(client);
                    }
                }
            }
        }
    }

    /** Skips an answer whose first byte {@link FrameClient#isClosedByBroker} has read. */
    static void skipRestOfAnswer(FrameClient client) throws IOException {
        byte[] rest = client.socket().getInputStream().readNBytes(3);
        int size = ((rest[0] & 0xff) << 16) | ((rest[1] & 0xff) << 8) | (rest[2] & 0xff);
        client.socket().getInputStream().readNBytes(size);
    }

    private static FrameClient connect(Ottla to) throws IOException {
        return new FrameClient(
                new InetSocketAddress("localhost", to.endpoints().getFirst().port()));
    }

    private static SaslAuthenticateResponse logIn(FrameClient client, String message) throws IOException {
        client.send(handshake(1));
        client.read();
        client.send(authenticate(2, message));
        return Calls.response(client.read(), ApiKey.SASL_AUTHENTICATE, AUTHENTICATE, 2, SaslAuthenticateResponse::read);
    }

    private static List<String> topics(FrameClient client) throws IOException {
        client.send(metadata(4));
        return Calls.response(client.read(), ApiKey.METADATA, METADATA, 4, MetadataResponse::read).topics().stream()
                .map(MetadataResponse.MetadataResponseTopic::name)
                .toList();
    }

    private static byte[] handshake(int correlation) {
        return Calls.request(
                ApiKey.SASL_HANDSHAKE, HANDSHAKE, correlation, new SaslHandshakeRequest().mechanism("PLAIN"));
    }

    private static byte[] authenticate(int correlation, String message) {
        return Calls.request(
                ApiKey.SASL_AUTHENTICATE,
                AUTHENTICATE,
                correlation,
                new SaslAuthenticateRequest().authBytes(ByteBuffer.wrap(message.getBytes(UTF_8))));
    }

    /** A Metadata request for these topics, or for all topics if none is named. */
    private static byte[] metadata(int correlation, String... topics) {
        return Calls.request(
                ApiKey.METADATA,
                METADATA,
                correlation,
                new MetadataRequest()
                        .topics(
                                topics.length == 0
                                        ? null
                                        : List.of(topics).stream()
                                                .map(name -> new MetadataRequestTopic().name(name))
                                                .toList()));
    }

    private static byte[] together(byte[]... requests) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (byte[] request : requests) {
            bytes.writeBytes(FrameClient.frame(request));
        }
        return bytes.toByteArray();
    }
}

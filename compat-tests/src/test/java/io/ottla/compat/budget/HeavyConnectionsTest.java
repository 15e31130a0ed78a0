package io.ottla.compat.budget;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.badinput.RawConnection;
import io.ottla.compat.badinput.Requests;
import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.FreePorts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One client makes its connections keep much more than a heap of 128 MB. The node goes on, and so do other users. */
@Tag("long")
class HeavyConnectionsTest {
    private static final String SECURITY = "org.apache.kafka.common.security.";
    private static final int CONNECTIONS = 220;

    private final int loginPort = FreePorts.pick(1).getFirst();
    private final List<RawConnection> opened = new ArrayList<>();
    private Target target;
    private RawConnection ofNeighbour;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        TargetSettings settings = TargetSettings.in(folder).withOttlaHeap("128m");
        String listeners =
                "PLAINTEXT://%1$s:%2$d,OUT://%1$s:%3$d".formatted(settings.host(), settings.port(), loginPort);
        target = TargetKind.OTTLA.create(settings.with(Map.of(
                "listeners",
                listeners,
                "advertised.listeners",
                listeners,
                "listener.security.protocol.map",
                "PLAINTEXT:PLAINTEXT,OUT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
                "sasl.enabled.mechanisms",
                "OAUTHBEARER,SCRAM-SHA-256",
                "listener.name.out.oauthbearer.sasl.server.callback.handler.class",
                SECURITY + "oauthbearer.internals.unsecured.OAuthBearerUnsecuredValidatorCallbackHandler",
                "ottla.oauthbearer.groups.claim.name",
                "groups")));
        target.start();
        ofNeighbour = connect(loginPort);
        assertThat(logIn(ofNeighbour, token("neighbour", ""))).isTrue();
    }

    @AfterEach
    void otherUsersGoOn() throws Exception {
        try (Target node = target) {
            assertThat(node.logFile()).content().doesNotContain("OutOfMemoryError");
            assertThat(isServed(ofNeighbour)).as("an old connection").isTrue();
            assertThat(logIn(connect(loginPort), token("newcomer", "")))
                    .as("a new connection")
                    .isTrue();
        } finally {
            for (RawConnection connection : opened) {
                connection.close();
            }
        }
    }

    @Test
    void allConnectionsWithTheSameLargeTokenAreServed() throws IOException {
        String token = token("greedy", groups(0));
        for (int i = 0; i < CONNECTIONS; i++) {
            assertThat(logIn(connect(loginPort), token)).as("login %d", i).isTrue();
        }
        assertThat(opened).allMatch(HeavyConnectionsTest::isServed);
    }

    @Test
    void aUserWithEverNewGroupsLosesItsOwnConnections() throws IOException {
        for (int i = 0; i < CONNECTIONS; i++) {
            logIn(connect(loginPort), token("greedy", groups(i)));
        }
        assertThat(target.logFile()).content().contains("User:greedy", "OTTLA_HEAP");
    }

    @Test
    void theFetchOfAClosedConnectionKeepsNothing() throws IOException {
        Clients.createTopic(target, "quiet", 1, Map.of());
        var partition = new FetchRequestData.FetchPartition().setPartitionMaxBytes(1);
        var fetch = new FetchRequestData()
                .setMinBytes(1)
                .setMaxWaitMs(Flood.TIMEOUT_MS)
                .setTopics(List.of(
                        new FetchRequestData.FetchTopic().setTopic("quiet").setPartitions(List.of(partition))));
        for (int i = 0; i < CONNECTIONS; i++) {
            try (RawConnection connection = connect(loginPort)) {
                assertThat(logIn(connection, token("greedy", groups(i)))).isTrue();
                connection.sendFrame(Requests.frame(ApiKeys.FETCH, 12, fetch));
            }
        }
    }

    @Test
    void unfinishedLoginsCount() throws IOException {
        for (int i = 0; i < CONNECTIONS; i++) {
            authenticate(connect(loginPort), "SCRAM-SHA-256", "n,,n=nobody,r=" + "r".repeat(400_000));
        }
    }

    @Test
    void longClientIdsCount() throws IOException {
        byte[] clientId = ("ж" + "c".repeat(32_000)).getBytes(UTF_8);
        ByteBuffer frame = ByteBuffer.allocate(10 + clientId.length)
                .putShort(ApiKeys.API_VERSIONS.id)
                .putShort((short) 0)
                .putInt(1)
                .putShort((short) clientId.length)
                .put(clientId)
                .flip();
        for (int i = 0; i < 10 * CONNECTIONS; i++) {
            isAnswered(connect(loginPort), frame.duplicate());
        }
    }

    private RawConnection connect(int port) throws IOException {
        opened.add(new RawConnection(target, port));
        return opened.getLast();
    }

    /** One letter beyond Latin-1 doubles the heap of a name, to 640 KB for all. */
    private static String groups(int variant) {
        return IntStream.range(0, 1_000)
                .mapToObj(index -> '"' + (variant + "ж" + index + "g".repeat(300)).substring(0, 300) + '"')
                .collect(Collectors.joining(","));
    }

    private static String token(String user, String groups) {
        long nowSeconds = System.currentTimeMillis() / 1_000;
        String claims = "{\"sub\":\"%s\",\"iat\":%d,\"exp\":%d,\"groups\":[%s]}"
                .formatted(user, nowSeconds, nowSeconds + 3_600, groups);
        Base64.Encoder encoder = Base64.getUrlEncoder().withoutPadding();
        return encoder.encodeToString("{\"alg\":\"none\"}".getBytes(UTF_8)) + "."
                + encoder.encodeToString(claims.getBytes(UTF_8)) + ".";
    }

    private static boolean logIn(RawConnection connection, String token) {
        return authenticate(connection, "OAUTHBEARER", "n,,\1auth=Bearer " + token + "\1\1") && isServed(connection);
    }

    private static boolean authenticate(RawConnection connection, String mechanism, String message) {
        return isAnswered(connection, new SaslHandshakeRequestData().setMechanism(mechanism))
                && isAnswered(connection, new SaslAuthenticateRequestData().setAuthBytes(message.getBytes(UTF_8)));
    }

    private static boolean isServed(RawConnection connection) {
        return isAnswered(connection, new ApiVersionsRequestData());
    }

    private static boolean isAnswered(RawConnection connection, ApiMessage request) {
        return isAnswered(connection, Requests.frame(ApiKeys.forId(request.apiKey()), 1, request));
    }

    private static boolean isAnswered(RawConnection connection, ByteBuffer frame) {
        try {
            connection.sendFrame(frame);
            return connection.receiveFrame().isPresent();
        } catch (IOException closed) {
            return false;
        }
    }
}

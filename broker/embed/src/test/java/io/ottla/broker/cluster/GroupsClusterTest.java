package io.ottla.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.peer.client.Acls;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.security.sasl.BearerLogin;
import io.ottla.broker.security.sasl.TestTokens;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.access.UserGroups;
import io.ottla.testkit.Await;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.CreateDelegationTokenRequest;
import io.ottla.wire.message.CreateDelegationTokenResponse;
import io.ottla.wire.message.CreateTopicsRequest;
import io.ottla.wire.message.CreateTopicsResponse;
import io.ottla.wire.message.SaslAuthenticateRequest;
import io.ottla.wire.message.SaslAuthenticateResponse;
import io.ottla.wire.message.SaslHandshakeRequest;
import io.ottla.wire.message.SaslHandshakeResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the groups of OAuth tokens at a broker that forwards its clients' requests to the active controller. */
@Timeout(180)
@Tag("full")
class GroupsClusterTest {
    @TempDir
    private static Path folder;

    private static TestTokens tokens;
    private static ThreeNodes cluster;
    private static InetSocketAddress follower;

    @BeforeAll
    static void start() throws Exception {
        tokens = new TestTokens(folder);
        cluster = new ThreeNodes(folder);
        cluster.more.putAll(tokens.settings());
        cluster.more.putAll(Map.of(
                "listener.security.protocol.map", "EXT:SASL_PLAINTEXT,INSIDE:PLAINTEXT,CONTROLLER:PLAINTEXT",
                "inter.broker.listener.name", "INSIDE",
                "sasl.enabled.mechanisms", "OAUTHBEARER",
                "ottla.oauthbearer.groups.claim.name", "groups",
                "delegation.token.secret.key", "secret of the cluster",
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users", "User:ANONYMOUS;Group:admins"));
        cluster.start(ThreeNodes.Voters.STATIC, "broker,controller", "EXT://127.0.0.1:0,INSIDE://localhost:0");
        ClusterNode leader = cluster.waitForLeader();
        ClusterNode other = cluster.nodes.get(leader.id % cluster.nodes.size());
        follower = new InetSocketAddress(
                InetAddress.getLoopbackAddress(),
                other.running().endpoints().getFirst().port());
        try (BrokerConnection admin = connect("root", "admins")) {
            List<Acl> acls = List.of(mayCreate("Group:payments", Acl.ALLOW), mayCreate("Group:interns", Acl.DENY));
            assertThat(Acls.create(admin, acls)).allMatch(Reply::isOk);
            Await.until(() -> Acls.all(admin).value().size() == acls.size());
        }
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static Acl mayCreate(String principal, byte permission) {
        return new Acl(
                ResourceKind.TOPIC.code(), "pay-", Acl.PREFIXED, principal, "*", Operation.CREATE.code(), permission);
    }

    private static BrokerConnection connect(String user, String... groups) throws IOException {
        return BrokerConnection.to(
                follower, socket -> socket, Optional.of(new BearerLogin(tokens.of(user, groups))), 60_000);
    }

    private static ErrorCode create(BrokerConnection client, String topic) throws IOException {
        var request = new CreateTopicsRequest()
                .timeoutMs(60_000)
                .topics(List.of(new CreateTopicsRequest.CreatableTopic()
                        .name(topic)
                        .numPartitions(1)
                        .replicationFactor((short) 1)));
        return ErrorCode.forCode(client.ask(BrokerCalls.ANY, request, CreateTopicsResponse.class)
                .topics()
                .getFirst()
                .errorCode());
    }

    @Test
    void theActiveControllerKnowsTheGroupsOfAForwardedRequest() throws IOException {
        String[] many = IntStream.range(0, UserGroups.COUNT_MAX)
                .mapToObj(number -> number == 0 ? "payments" : "group-" + number)
                .toArray(String[]::new);
        try (BrokerConnection member = connect("alice", many);
                BrokerConnection intern = connect("alice", "payments", "interns")) {
            assertThat(create(member, "pay-1")).isEqualTo(ErrorCode.NONE);
            assertThat(create(member, "other")).isEqualTo(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
            assertThat(create(intern, "pay-2")).isEqualTo(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
        }
    }

    @Test
    void aNewLoginOnAConnectionReplacesItsGroups() throws IOException {
        try (BrokerConnection client = connect("bob", "payments")) {
            assertThat(create(client, "pay-3")).isEqualTo(ErrorCode.NONE);

            client.ask(
                    BrokerCalls.ANY, new SaslHandshakeRequest().mechanism("OAUTHBEARER"), SaslHandshakeResponse.class);
            String message = "n,,\1auth=Bearer " + tokens.of("bob", "billing") + "\1\1";
            var login = new SaslAuthenticateRequest().authBytes(StandardCharsets.UTF_8.encode(message));
            assertThat(client.ask(BrokerCalls.ANY, login, SaslAuthenticateResponse.class)
                            .errorCode())
                    .isZero();

            assertThat(create(client, "pay-3")).isEqualTo(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
        }
    }

    @ParameterizedTest
    @CsvSource({"interns, DELEGATION_TOKEN_AUTHORIZATION_FAILED", "admins, NONE", ", NONE"})
    void aMemberCannotShedItsGroupsByADelegationToken(String group, ErrorCode expected) throws IOException {
        try (BrokerConnection client = connect("carol", Stream.ofNullable(group).toArray(String[]::new))) {
            var request = new CreateDelegationTokenRequest().maxLifetimeMs(60_000);

            assertThat(client.ask(BrokerCalls.ANY, request, CreateDelegationTokenResponse.class)
                            .errorCode())
                    .isEqualTo(expected.code());
        }
    }
}

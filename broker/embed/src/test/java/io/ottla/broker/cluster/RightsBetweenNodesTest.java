package io.ottla.broker.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.ottla.broker.net.FrameClient;
import io.ottla.broker.net.LogLines;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.testkit.Await;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.CreateAclsRequest;
import io.ottla.wire.message.CreateAclsRequest.AclCreation;
import io.ottla.wire.message.CreateAclsResponse;
import io.ottla.wire.message.CreateTopicsRequest;
import io.ottla.wire.message.CreateTopicsRequest.CreatableTopic;
import io.ottla.wire.message.CreateTopicsResponse;
import io.ottla.wire.message.DescribeAclsRequest;
import io.ottla.wire.message.DescribeAclsResponse;
import io.ottla.wire.message.RemoveRaftVoterRequest;
import io.ottla.wire.message.RemoveRaftVoterResponse;
import io.ottla.wire.message.SaslAuthenticateRequest;
import io.ottla.wire.message.SaslAuthenticateResponse;
import io.ottla.wire.message.SaslHandshakeRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/**
 * Tests the rights of clients whose requests a broker forwards to the active controller. The three nodes have an
 * authorizer, and log in to each other as a super user.
 */
@Timeout(120)
@Tag("full")
class RightsBetweenNodesTest {
    private static final String AUDIT = "kafka.authorizer.logger";
    private static final String LOGIN = "org.apache.kafka.common.security.plain.PlainLoginModule required"
            + " username=\"node\" password=\"secret\" user_node=\"secret\" user_alice=\"secret\";";

    @TempDir
    private Path folder;

    private static final Map<String, String> SETTINGS = Map.of(
            "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "super.users", "User:node",
            "listener.security.protocol.map", "INSIDE:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT",
            "inter.broker.listener.name", "INSIDE",
            "sasl.enabled.mechanisms", "PLAIN",
            "sasl.mechanism.inter.broker.protocol", "PLAIN",
            "sasl.mechanism.controller.protocol", "PLAIN",
            "listener.name.inside.plain.sasl.jaas.config", LOGIN,
            "listener.name.controller.plain.sasl.jaas.config", LOGIN);

    /**
     * Each of the three brokers gets a request for an allowed topic, and checks the client's rights. Two brokers
     * forward the request to the active controller on the third node. The controller checks the rights again. So the
     * audit log has at least five lines about the permission.
     */
    @Test
    void theActiveControllerChecksTheRightsOfTheClientBehindABroker() throws Exception {
        Logger audit = (Logger) LoggerFactory.getLogger(AUDIT);
        audit.setLevel(Level.DEBUG);
        try (ThreeNodes cluster = new ThreeNodes(folder);
                LogLines log = new LogLines(AUDIT)) {
            cluster.more.putAll(SETTINGS);
            cluster.start(ThreeNodes.Voters.DYNAMIC, "broker,controller", "INSIDE://127.0.0.1:0");
            allowAliceToCreateTopics(cluster.nodes.getFirst());
            for (ClusterNode node : cluster.nodes) {
                Await.until(() -> knowsAnAcl(node));
            }

            for (ClusterNode node : cluster.nodes) {
                assertThat(createTopic(node, "allowed-" + node.id)).isEqualTo(ErrorCode.NONE);
                assertThat(createTopic(node, "other-" + node.id)).isEqualTo(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
            }
            assertThat(removeVoter(cluster.nodes.getFirst(), "alice"))
                    .isEqualTo(ErrorCode.CLUSTER_AUTHORIZATION_FAILED);
            assertThat(removeVoter(cluster.nodes.getFirst(), "node")).isEqualTo(ErrorCode.INCONSISTENT_CLUSTER_ID);
            assertThat(log.everything().lines().filter(line -> line.contains("CREATE on TOPIC allowed")))
                    .hasSizeGreaterThanOrEqualTo(5)
                    .allMatch(line -> line.contains("User:alice at 127.0.0.1 is allowed"))
                    .allMatch(line -> line.contains(" for CreateTopics: "));
        } finally {
            audit.setLevel(null);
        }
    }

    /** The codes stand for a topic (2), the beginning of a name (4), the operation CREATE (5) and permission (3). */
    private static void allowAliceToCreateTopics(ClusterNode node) throws IOException {
        AclCreation acl = new AclCreation()
                .resourceType((byte) 2)
                .resourceName("allowed-")
                .resourcePatternType((byte) 4)
                .principal("User:alice")
                .host("127.0.0.1")
                .operation((byte) 5)
                .permissionType((byte) 3);
        try (FrameClient client = logIn(node, "node")) {
            client.send(Calls.request(ApiKey.CREATE_ACLS, 3, 3, new CreateAclsRequest().creations(List.of(acl))));
            assertThat(Calls.response(client.read(), ApiKey.CREATE_ACLS, 3, 3, CreateAclsResponse::read)
                            .results())
                    .allMatch(result -> result.errorCode() == 0);
        }
    }

    /** Each node learns of a new ACL by itself, some time after the answer to its creation. */
    private static boolean knowsAnAcl(ClusterNode node) throws IOException {
        byte any = 1;
        DescribeAclsRequest all = new DescribeAclsRequest()
                .resourceTypeFilter(any)
                .resourceNameFilter(null)
                .patternTypeFilter(any)
                .principalFilter(null)
                .hostFilter(null)
                .operation(any)
                .permissionType(any);
        try (FrameClient client = logIn(node, "node")) {
            client.send(Calls.request(ApiKey.DESCRIBE_ACLS, 3, 3, all));
            return !Calls.response(client.read(), ApiKey.DESCRIBE_ACLS, 3, 3, DescribeAclsResponse::read)
                    .resources()
                    .isEmpty();
        }
    }

    private static ErrorCode createTopic(ClusterNode node, String name) throws IOException {
        CreatableTopic topic = new CreatableTopic().name(name).numPartitions(1).replicationFactor((short) 1);
        try (FrameClient client = logIn(node, "alice")) {
            client.send(Calls.request(
                    ApiKey.CREATE_TOPICS,
                    7,
                    3,
                    new CreateTopicsRequest().topics(List.of(topic)).timeoutMs(60_000)));
            return ErrorCode.forCode(
                    Calls.response(client.read(), ApiKey.CREATE_TOPICS, 7, 3, CreateTopicsResponse::read)
                            .topics()
                            .getFirst()
                            .errorCode());
        }
    }

    /** The request names another cluster, so that no voter is removed. */
    private static ErrorCode removeVoter(ClusterNode node, String user) throws IOException {
        RemoveRaftVoterRequest request =
                new RemoveRaftVoterRequest().clusterId("other").voterId(1);
        try (FrameClient client = logIn(node, user)) {
            client.send(Calls.request(ApiKey.REMOVE_RAFT_VOTER, 0, 3, request));
            return ErrorCode.forCode(
                    Calls.response(client.read(), ApiKey.REMOVE_RAFT_VOTER, 0, 3, RemoveRaftVoterResponse::read)
                            .errorCode());
        }
    }

    private static FrameClient logIn(ClusterNode node, String user) throws IOException {
        String address = node.bootstrapServers();
        int port = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
        FrameClient client = new FrameClient(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        client.send(Calls.request(ApiKey.SASL_HANDSHAKE, 1, 1, new SaslHandshakeRequest().mechanism("PLAIN")));
        client.read();
        ByteBuffer message = ByteBuffer.wrap(("\0" + user + "\0secret").getBytes(UTF_8));
        client.send(Calls.request(ApiKey.SASL_AUTHENTICATE, 2, 2, new SaslAuthenticateRequest().authBytes(message)));
        assertThat(Calls.response(client.read(), ApiKey.SASL_AUTHENTICATE, 2, 2, SaslAuthenticateResponse::read)
                        .errorCode())
                .isZero();
        return client;
    }
}

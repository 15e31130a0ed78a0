package io.ottla.compat.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.badinput.RawConnection;
import io.ottla.compat.badinput.Requests;
import io.ottla.compat.process.NodeSecurity;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Quorum;
import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the ACLs of groups of users beside Kafka. Node 1 is Kafka's controller and a broker, and node 2 is a broker of
 * Ottla. Each client is alice, with an unsigned token.
 */
@Tag("long")
@Timeout(400)
class MixedGroupAclsTest {
    private static final String SECURITY = "org.apache.kafka.common.security.";
    private static final String TOKENS = SECURITY + "oauthbearer.OAuthBearerLoginModule required ";
    private static final String NODE = SECURITY + "plain.PlainLoginModule required username=node password=secret";
    private static final int KAFKA = 1;
    private static final int OTTLA = 2;

    private static final NodeSecurity LOGINS = new NodeSecurity(
            "OUT",
            Map.of(
                    "listener.security.protocol.map", "OUT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
                    "inter.broker.listener.name", "OUT",
                    "sasl.enabled.mechanisms", "PLAIN,OAUTHBEARER",
                    "sasl.mechanism.inter.broker.protocol", "PLAIN",
                    "listener.name.out.plain.sasl.jaas.config", NODE + " user_node=secret;",
                    "listener.name.out.oauthbearer.sasl.jaas.config", TOKENS + "unsecuredLoginStringClaim_sub=node;",
                    "listener.name.out.oauthbearer.sasl.server.callback.handler.class",
                            SECURITY + "oauthbearer.internals.unsecured.OAuthBearerUnsecuredValidatorCallbackHandler",
                    "ottla.oauthbearer.groups.claim.name", "groups",
                    "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                    "super.users", "User:node;User:ANONYMOUS"),
            Map.of("security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", "PLAIN", "sasl.jaas.config", NODE + ";"),
            List.of());

    @Test
    void kafkaIgnoresGroupsAndSoGrantsNothingForThem(@TempDir Path folder) throws Exception {
        try (ProcessCluster cluster = ProcessCluster.in(folder)
                .size(1)
                .kind(TargetKind.REFERENCE)
                .quorum(Quorum.STATIC)
                .security(LOGINS)
                .start()) {
            cluster.join(TargetKind.OTTLA);
            try (Admin node = cluster.admin()) {
                node.createAcls(List.of(
                                acl("granted", "Group:payments", AclPermissionType.ALLOW),
                                acl("denied", "User:alice", AclPermissionType.ALLOW),
                                acl("denied", "Group:payments", AclPermissionType.DENY),
                                acl("own", "User:alice", AclPermissionType.ALLOW)))
                        .all()
                        .get();
            }
            Await.until(() -> create(cluster, OTTLA, "own") == Errors.NONE);
            Await.until(() -> create(cluster, KAFKA, "own") == Errors.NONE);

            assertThat(create(cluster, KAFKA, "granted")).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
            assertThat(create(cluster, KAFKA, "denied")).isEqualTo(Errors.NONE);
            assertThat(create(cluster, OTTLA, "granted")).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
            assertThat(create(cluster, OTTLA, "denied")).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
        }
    }

    private static AclBinding acl(String topic, String principal, AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                new AccessControlEntry(principal, "*", AclOperation.CREATE, permission));
    }

    /** Kafka's client would choose the broker itself. */
    private static Errors create(ProcessCluster cluster, int broker, String topic) throws IOException {
        long now = System.currentTimeMillis() / 1000;
        String claims =
                "{\"sub\":\"alice\",\"groups\":[\"payments\"],\"iat\":%d,\"exp\":%d}".formatted(now, now + 3600);
        String token = base64("{\"alg\":\"none\"}") + "." + base64(claims) + ".";
        byte[] login = ("n,,\1auth=Bearer " + token + "\1\1").getBytes(StandardCharsets.UTF_8);
        var request = new CreateTopicsRequestData().setTimeoutMs(60_000).setValidateOnly(true);
        request.topics()
                .add(new CreatableTopic().setName(topic).setNumPartitions(1).setReplicationFactor((short) 1));
        try (RawConnection client = new RawConnection(cluster.node(broker))) {
            call(client, ApiKeys.SASL_HANDSHAKE, 1, new SaslHandshakeRequestData().setMechanism("OAUTHBEARER"));
            call(client, ApiKeys.SASL_AUTHENTICATE, 2, new SaslAuthenticateRequestData().setAuthBytes(login));
            var response = new CreateTopicsResponseData(call(client, ApiKeys.CREATE_TOPICS, 7, request), (short) 7);
            return Errors.forCode(response.topics().find(topic).errorCode());
        }
    }

    private static ByteBufferAccessor call(RawConnection client, ApiKeys api, int version, ApiMessage request)
            throws IOException {
        client.sendFrame(Requests.frame(api, version, request));
        return Requests.body(client.receiveFrame().orElseThrow(), api, version);
    }

    private static String base64(String text) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}

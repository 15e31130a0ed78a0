package io.ottla.compat.acl;

import static org.apache.kafka.common.acl.AclPermissionType.ALLOW;
import static org.apache.kafka.common.acl.AclPermissionType.DENY;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.NodeSecurity;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.Await;
import io.ottla.testkit.Guarantee;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests ACLs whose host is a range of addresses (KIP-1276). All steps share one broker, since a start is slow. */
@Guarantee("authorization")
class AddressRangesTest {
    /** The {@code metadata.version} 4.4-IV1. */
    private static final short FIRST_LEVEL_WITH_RANGES = 32;

    private static final int METADATA_VERSION = 12;
    private static final List<String> CLIENTS = List.of("127.0.0.3", "127.0.0.4", "127.0.0.7", "127.0.0.8");

    private static final List<String> ACCEPTED = List.of(
            "0.0.0.0/0",
            "10.1.2.3/8",
            "010.0.0.0/08",
            "::/0",
            "2001:DB8::1/32",
            "[::1]/128",
            "fe80::%1/64",
            "64:ff9b::10.0.0.0/104",
            "a.name.example");

    private static final List<String> INVALID = List.of(
            "",
            "/",
            "*/8",
            "10.0.0.0/",
            "10.0.0.0/33",
            "10.0.0/8",
            "256.0.0.0/8",
            " 10.0.0.0/8",
            "10.0.0.0/255.0.0.0",
            "::/129",
            "1::2::3/64",
            "::ffff:10.0.0.0/104");

    private final SoftAssertions softly = new SoftAssertions();

    @ParameterizedTest
    @MethodSource("io.ottla.compat.OwnTarget#kinds")
    void rangesWorkOnceTheMetadataVersionAllowsThem(TargetKind kind, @TempDir Path folder) throws IOException {
        List<String> beforeRanges = List.of("--feature", "metadata.version=" + (FIRST_LEVEL_WITH_RANGES - 2));
        try (ProcessCluster cluster = ProcessCluster.in(folder)
                        .size(1)
                        .kind(kind)
                        .security(new NodeSecurity("PLAINTEXT", Map.of(), Map.of(), beforeRanges))
                        .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                        .set("allow.everyone.if.no.acl.found", "true")
                        .start();
                Admin admin = Clients.admin(cluster.node(1))) {
            raiseMetadataVersion(admin, FIRST_LEVEL_WITH_RANGES - 1);
            expect(admin, List.of("10.0.0.0/8", "::/0", "10.0.0.0/33"), Errors.UNSUPPORTED_VERSION);
            expect(admin, List.of(""), Errors.INVALID_REQUEST);

            raiseMetadataVersion(admin, FIRST_LEVEL_WITH_RANGES);
            expect(admin, ACCEPTED, Errors.NONE);
            expect(admin, INVALID, Errors.INVALID_REQUEST);
            checkRights(cluster.node(1), admin);
            checkFilters(admin);
        }
        softly.assertAll();
    }

    private static void raiseMetadataVersion(Admin admin, int level) {
        var update = new FeatureUpdate((short) level, FeatureUpdate.UpgradeType.UPGRADE);
        Clients.get(admin.updateFeatures(Map.of("metadata.version", update), new UpdateFeaturesOptions())
                .all());
    }

    private void expect(Admin admin, List<String> hosts, Errors expected) {
        for (String host : hosts) {
            Errors error = admin.createAcls(List.of(acl("spellings", ALLOW, host)))
                    .all()
                    .toCompletionStage()
                    .handle((done, failure) -> failure == null ? Errors.NONE : Errors.forException(failure))
                    .toCompletableFuture()
                    .join();
            softly.assertThat(error).as("the host '%s'", host).isEqualTo(expected);
        }
    }

    private void checkRights(Target broker, Admin admin) throws IOException {
        List<AclBinding> acls = List.of(
                acl("allowed", ALLOW, "127.0.0.5/30"),
                acl("denied", ALLOW, "*"),
                acl("denied", DENY, "127.0.0.4/30"),
                acl("nested", ALLOW, "127.0.0.4"),
                acl("nested", ALLOW, "127.0.0.0/8"),
                acl("nested", DENY, "127.0.0.0/29"),
                acl("ipv6", ALLOW, "::/0"));
        Clients.get(admin.createAcls(acls).all());
        Await.until(() ->
                Clients.get(admin.describeAcls(AclBindingFilter.ANY).values()).containsAll(acls));

        softly.assertThat(admittedTo(broker, "allowed")).containsExactly("127.0.0.4", "127.0.0.7");
        softly.assertThat(admittedTo(broker, "denied")).containsExactly("127.0.0.3", "127.0.0.8");
        softly.assertThat(admittedTo(broker, "nested")).containsExactly("127.0.0.8");
        softly.assertThat(admittedTo(broker, "ipv6")).isEmpty();
    }

    /** A filter compares the text of a host, and not the addresses. */
    private static void checkFilters(Admin admin) {
        for (String other : List.of("127.0.0.5", "127.0.0.4/31", "127.0.0.6/30", "2001:db8::1/32")) {
            assertThat(Clients.get(admin.describeAcls(withHost(other)).values()))
                    .isEmpty();
            assertThat(Clients.get(admin.deleteAcls(List.of(withHost(other))).all()))
                    .isEmpty();
        }
        assertThat(Clients.get(
                        admin.deleteAcls(List.of(withHost("127.0.0.5/30"))).all()))
                .containsExactly(acl("allowed", ALLOW, "127.0.0.5/30"));
    }

    /** Returns the clients that may describe a topic. */
    private static List<String> admittedTo(Target broker, String topic) throws IOException {
        var request = new MetadataRequestData()
                .setTopics(List.of(new MetadataRequestTopic().setName(topic)))
                .setAllowAutoTopicCreation(false);
        List<String> admitted = new ArrayList<>();
        for (String address : CLIENTS) {
            var response = new ClientAt(broker, address).ask(ApiKeys.METADATA, METADATA_VERSION, request);
            if (!response.errorCounts().containsKey(Errors.TOPIC_AUTHORIZATION_FAILED)) {
                admitted.add(address);
            }
        }
        return admitted;
    }

    private static AclBinding acl(String topic, AclPermissionType permission, String host) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                new AccessControlEntry("User:ANONYMOUS", host, AclOperation.ALL, permission));
    }

    private static AclBindingFilter withHost(String host) {
        return new AclBindingFilter(
                ResourcePatternFilter.ANY,
                new AccessControlEntryFilter(null, host, AclOperation.ANY, AclPermissionType.ANY));
    }
}

package io.ottla.broker.cli;

import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.WRITE;
import static org.apache.kafka.common.resource.ResourceType.CLUSTER;
import static org.apache.kafka.common.resource.ResourceType.GROUP;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.FreePorts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A source with an authorizer hides things from the brokers' user, and has rights and users that applications need. */
@Tag("long")
@Timeout(120)
class MirrorRightsTest {
    private static final String ORDERS = "orders";
    private static final String ALL = "*";
    private static final String BROKERS = "mirror";
    private static final Map<String, String> GUARDED = Map.of(
            "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "super.users", "User:ANONYMOUS");

    private MirrorSites sites;
    private MirrorSites.Site source;
    private Promotions promotions;

    @AfterEach
    void end() {
        sites.close();
    }

    /** A listener without logins for the test, and one with SCRAM at this port. */
    private static Map<String, String> guardedWithLogins(int port) {
        Map<String, String> settings = new HashMap<>(GUARDED);
        settings.put("listeners", "PLAINTEXT://127.0.0.1:0,SASL_PLAINTEXT://127.0.0.1:" + port);
        settings.put("sasl.enabled.mechanisms", "SCRAM-SHA-256");
        settings.put(
                "listener.name.sasl_plaintext.scram-sha-256.sasl.jaas.config",
                ScramLoginModule.class.getName() + " required;");
        return settings;
    }

    /** The source gets the topic {@code orders}, of which the group {@code billing} has read one record in two. */
    private void open(Map<String, String> ofSource, Map<String, String> ofMirror) throws Exception {
        int port = FreePorts.pick();
        Map<String, String> guarded = guardedWithLogins(port);
        guarded.putAll(ofSource);
        Map<String, String> mirroring = new HashMap<>(ofMirror);
        mirroring.put("ottla.mirror.old.bootstrap.servers", "127.0.0.1:" + port);
        mirroring.put("ottla.mirror.old.security.protocol", "SASL_PLAINTEXT");
        mirroring.put("ottla.mirror.old.sasl.mechanism", "SCRAM-SHA-256");
        mirroring.put(
                "ottla.mirror.old.sasl.jaas.config",
                ScramLoginModule.class.getName() + " required username=\"mirror\" password=\"secret\";");
        sites = new MirrorSites(guarded, Map.of(), mirroring);
        source = sites.source;
        promotions = new Promotions(sites);
        createUser(source, BROKERS);
        source.create(ORDERS, Map.of());
        source.send(ORDERS, "read", "unread");
        source.commit("billing", ORDERS, new OffsetAndMetadata(1));
    }

    private static void createUser(MirrorSites.Site site, String name) throws Exception {
        var user = new UserScramCredentialUpsertion(
                name, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), "secret");
        site.admin.alterUserScramCredentials(List.of(user)).all().get();
    }

    /** A name that ends in a dash is a prefix. */
    private static AclBinding acl(String user, ResourceType type, String name, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(type, name, name.endsWith("-") ? PatternType.PREFIXED : PatternType.LITERAL),
                new AccessControlEntry("User:" + user, ALL, operation, AclPermissionType.ALLOW));
    }

    private void allow(String user, ResourceType type, String name, AclOperation operation) throws Exception {
        source.admin.createAcls(List.of(acl(user, type, name, operation))).all().get();
    }

    private void allowTopics(String name) throws Exception {
        allow(BROKERS, TOPIC, name, READ);
        allow(BROKERS, TOPIC, name, DESCRIBE_CONFIGS);
    }

    private String start(String topics) {
        return sites.succeed("start", "old", "--topics", topics);
    }

    private void assertBillingGoesOn() throws Exception {
        assertThat(sites.mirror.read(ORDERS, "billing")).containsExactly("1=unread");
    }

    @Test
    void hiddenGroupsAreMissedUntilTheUserMayDescribeThem() throws Exception {
        open(Map.of(), Map.of());
        allowTopics(ALL);

        String started = start(ORDERS);
        assertThat(promotions.refuse("hidden-groups").out()).contains("give the user Describe on these groups");
        assertThat(started).contains("Warning: the source may hide groups");
        assertThat(sites.succeed("status"))
                .contains("Problem: the source may hide groups")
                .doesNotContain("seconds old");
        assertThat(CommandRun.of(
                                StatusProgram::new,
                                "status",
                                "--bootstrap-server",
                                sites.mirror.broker.bootstrapServers())
                        .out())
                .contains("Some topics, settings or offsets of old are not copied");
        allow(BROKERS, GROUP, ALL, DESCRIBE);

        promotions.succeed();
        assertBillingGoesOn();
    }

    @Test
    void rightsToJustTheChosenNamesAreEnough() throws Exception {
        open(Map.of(), Map.of());
        allowTopics(ORDERS);
        allowTopics("shop-");
        allow(BROKERS, GROUP, "billing", DESCRIBE);
        allow(BROKERS, GROUP, "shop-", DESCRIBE);
        start("orders.*");

        assertThat(promotions.refuse("hidden-groups,hidden-topics").out()).contains("by --groups", "by --topics");

        assertThat(sites.succeed("start", "old", "--topics", "orders|shop-.*", "--groups", "billing|shop-.*"))
                .doesNotContain("Warning");
        promotions.succeed();
        assertBillingGoesOn();
    }

    @Test
    void aHiddenTopicAndTheHiddenStateOfAnApplicationAreMissed() throws Exception {
        open(Map.of(), Map.of());
        source.create("payments", Map.of());
        source.create("app-counts-changelog", Map.of());
        // Kafka Streams commits this before it has seen a timestamp.
        source.commit("app", ORDERS, new OffsetAndMetadata(1, "Av//////////"));
        allowTopics(ORDERS);
        allow(BROKERS, GROUP, ALL, DESCRIBE);
        start("orders|payments");

        promotions.refuse("hidden-topics,hidden-changelogs:app");
        allowTopics("payments");
        allowTopics("app-");
        promotions.follow(promotions.refuse("topic:app-counts-changelog"));

        assertThat(promotions.succeed()).contains("app-counts-changelog, orders, payments.");
    }

    @Test
    void namesThatOnlyTheirAclsHideAreMissed() throws Exception {
        open(Map.of("allow.everyone.if.no.acl.found", "true"), Map.of());
        source.create("salaries", Map.of());
        allow("alice", TOPIC, "salaries", READ);
        allow("alice", GROUP, "billing", READ);
        start(".*");

        assertThat(promotions.refuse("group:billing,hidden-topics").out()).contains("lacks Describe on 'salaries'");
        allowTopics("salaries");
        allow(BROKERS, GROUP, "billing", DESCRIBE);

        assertThat(promotions.succeed()).contains("orders, salaries.", "It has no authorizer");
        assertBillingGoesOn();
    }

    @Test
    void settingsThatCannotBeReadAreMissed() throws Exception {
        open(Map.of(), Map.of());
        var queue = new ConfigResource(ConfigResource.Type.GROUP, "queue");
        source.configure(queue, "ottla.share.order", "key");
        source.admin
                .alterShareGroupOffsets("queue", Map.of(new TopicPartition(ORDERS, 0), 0L))
                .all()
                .get();
        allowTopics(ORDERS);
        allow(BROKERS, GROUP, ALL, DESCRIBE);
        start(ORDERS);
        source.admin
                .deleteAcls(
                        List.of(acl(BROKERS, TOPIC, ORDERS, DESCRIBE_CONFIGS).toFilter()))
                .all()
                .get();

        promotions.refuse("topic-settings:orders,group-settings:queue");
        allow(BROKERS, TOPIC, ORDERS, DESCRIBE_CONFIGS);
        allow(BROKERS, GROUP, "queue", DESCRIBE_CONFIGS);

        promotions.succeed();
        assertThat(sites.mirror.config(queue, "ottla.share.order")).isEqualTo("key");
    }

    @Test
    void aclsAndUsersAreMissedAndQuotasAreNamed() throws Exception {
        open(Map.of(), guardedWithLogins(FreePorts.pick()));
        allowTopics(ALL);
        allow(BROKERS, GROUP, ALL, DESCRIBE);
        allow("alice", TOPIC, ORDERS, WRITE);
        createUser(source, "alice");
        createUser(source, "stranger");
        var quota = new ClientQuotaAlteration(
                new ClientQuotaEntity(Map.of("user", "alice")),
                List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1e6)));
        source.admin.alterClientQuotas(List.of(quota)).all().get();
        start(ORDERS);

        CommandRun unread = promotions.refuse("acls");
        allow(BROKERS, CLUSTER, "kafka-cluster", DESCRIBE);
        allow(BROKERS, CLUSTER, "kafka-cluster", DESCRIBE_CONFIGS);
        assertThat(promotions.refuse("acls,user:alice").out()).contains("lacks 1 ACL of the source, for User:alice");
        promotions.follow(unread);
        createUser(sites.mirror, "alice");

        assertThat(promotions.succeed()).contains("and 4 ACLs", "quotas are not copied: user=alice.");
        assertThat(sites.mirror
                        .admin
                        .describeAcls(AclBindingFilter.ANY)
                        .values()
                        .get())
                .contains(acl("alice", TOPIC, ORDERS, WRITE));
    }
}

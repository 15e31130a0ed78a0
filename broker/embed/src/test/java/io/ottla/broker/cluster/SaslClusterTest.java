package io.ottla.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.monitoring.scrape.Scrapes;
import io.ottla.broker.net.tls.TestStores;
import io.ottla.broker.node.format.FirstUser;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three nodes that log in to each other, as brokers and as controllers. */
@Timeout(120)
@Tag("full")
class SaslClusterTest {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule";
    private static final Map<String, String> MODULES =
            Map.of("PLAIN", PLAIN, "SCRAM-SHA-256", "org.apache.kafka.common.security.scram.ScramLoginModule");
    private static final String LOGIN = " required username=\"admin\" password=\"secret\" user_admin=\"secret\";";

    @TempDir
    private Path folder;

    /** A record is acknowledged when the other two brokers have fetched it. To fetch it, they must log in. */
    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "SCRAM-SHA-256"})
    void recordsAreReplicatedBetweenNodesThatLogIn(String mechanism) throws Exception {
        try (ThreeNodes cluster = cluster(mechanism, "SASL_PLAINTEXT", Map.of())) {
            Map<String, Object> client = client(cluster, mechanism, "SASL_PLAINTEXT");
            create(client);
            assertThat(produce(client)).containsExactly(0L, 0L, 0L);
        }
    }

    /**
     * Controllers must log in to each other before they can elect a leader. At the first start, they know the users
     * that their folders were formatted with. Later, each controller reads the users from its own log.
     */
    @Test
    void controllersThatLogInByScramElectALeaderAtEachStart() throws Exception {
        Map<String, String> tls = tls();
        try (ThreeNodes cluster = cluster("SCRAM-SHA-256", "SASL_SSL", tls)) {
            Map<String, Object> client = client(cluster, "SCRAM-SHA-256", "SASL_SSL");
            client.putAll(tls);
            create(client);
            assertThat(produce(client)).containsExactly(0L, 0L, 0L);

            cluster.nodes.forEach(ClusterNode::close);
            cluster.startAll(ClusterNode::start);

            client.put("bootstrap.servers", cluster.nodes.getFirst().bootstrapServers());
            assertThat(produce(client)).containsExactly(1L, 1L, 1L);
        }
    }

    /** Each broker leads one partition, so the coordinator reads its own and asks both others. */
    @Test
    @Tag("long")
    void lagsAreMeasuredWithTlsLoginsAndRights() throws Exception {
        Map<String, String> tls = tls();
        Map<String, String> settings = new HashMap<>(tls);
        settings.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        settings.put("super.users", "User:admin");
        settings.put("offsets.topic.num.partitions", "1");
        settings.put("ottla.metrics.listener", "localhost:0");
        try (ThreeNodes cluster = cluster("PLAIN", "SASL_SSL", settings)) {
            Map<String, Object> client = client(cluster, "PLAIN", "SASL_SSL");
            client.putAll(tls);
            create(client);
            produce(client);
            Ottla coordinator = cluster.nodes.get(commitStarts(client) - 1).running();

            for (int partition = 0; partition < 3; partition++) {
                String labels = "{group=\"g" + partition + "\",topic=\"t\"} ";
                assertThat(Scrapes.await(coordinator, "ottla_group_lag_seconds" + labels))
                        .contains("ottla_group_lag_records" + labels + "1.0");
            }
        }
    }

    /** Broker 3 becomes a new one when it is taken off the list. */
    @Test
    @Tag("long")
    void aBrokerIsFilledWithTlsLoginsAndRights() throws Exception {
        Map<String, String> tls = tls();
        Map<String, String> settings = new HashMap<>(tls);
        settings.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        settings.put("super.users", "User:admin");
        settings.put("broker.heartbeat.interval.ms", "200");
        settings.put("ottla.balance.bytes.per.second", "1000000");
        try (ThreeNodes cluster = cluster("PLAIN", "SASL_SSL", settings)) {
            Map<String, Object> client = client(cluster, "PLAIN", "SASL_SSL");
            client.putAll(tls);
            try (Admin admin = Admin.create(client)) {
                admin.createTopics(List.of(new NewTopic("t", Map.of(0, List.of(1), 1, List.of(1), 2, List.of(2)))))
                        .all()
                        .get();
                produce(client);
                var change = new AlterConfigOp(
                        new ConfigEntry("ottla.balance.settled.brokers", "1,2"), AlterConfigOp.OpType.SET);
                while (admin.describeTopics(List.of("t")).allTopicNames().get().get("t").partitions().stream()
                        .noneMatch(each ->
                                each.isr().size() == 1 && each.isr().getFirst().id() == 3)) {
                    admin.incrementalAlterConfigs(
                                    Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), List.of(change)))
                            .all()
                            .get();
                }
            }
            assertThat(produce(client)).containsExactly(1L, 1L, 1L);
        }
    }

    /** Each refusal is a line in the leader's audit log. */
    @Test
    @Tag("long")
    void brokersWithoutRightsOnATopicDoNotAskForItsLagAtEachScrape() throws Exception {
        Map<String, String> settings = new HashMap<>();
        settings.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        settings.put("super.users", "User:admin");
        settings.put("allow.everyone.if.no.acl.found", "true");
        settings.put(
                "listener.name.inside.plain.sasl.jaas.config",
                PLAIN + " required username=node password=word user_node=word user_admin=secret;");
        settings.put("offsets.topic.num.partitions", "1");
        settings.put("ottla.metrics.listener", "localhost:0");
        try (ThreeNodes cluster = cluster("PLAIN", "SASL_PLAINTEXT", settings);
                Admin admin = Admin.create(client(cluster, "PLAIN", "SASL_PLAINTEXT"))) {
            Map<String, Object> client = client(cluster, "PLAIN", "SASL_PLAINTEXT");
            AclBinding onlyAlice = new AclBinding(
                    new ResourcePattern(ResourceType.TOPIC, "t", PatternType.LITERAL),
                    new AccessControlEntry("User:alice", "*", AclOperation.READ, AclPermissionType.ALLOW));
            admin.createAcls(List.of(onlyAlice)).all().get();
            admin.createTopics(List.of(new NewTopic("open", 1, (short) 1)))
                    .all()
                    .get();
            create(client);
            produce(client);
            Ottla coordinator = cluster.nodes.get(commitStarts(client) - 1).running();

            for (String group : List.of("first", "second", "third", "fourth", "fifth")) {
                var start = Map.of(new TopicPartition("open", 0), new OffsetAndMetadata(0));
                admin.alterConsumerGroupOffsets(group, start).all().get();
                Scrapes.await(coordinator, "ottla_group_lag_records{group=\"" + group);
            }

            // Each of the two other leaders refuses the reader of lags once. It may also refuse the survey once.
            assertThat(refusals(cluster, "request_errors_total")).isBetween(2L, 4L);
            assertThat(refusals(cluster, "console_request_errors_total")).isBetween(2L, 4L);
        }
    }

    private static long refusals(ThreeNodes cluster, String counter) {
        MetricName name = new MetricName(counter, Map.of("api", "ListOffsets", "error", "TOPIC_AUTHORIZATION_FAILED"));
        return cluster.nodes.stream()
                .mapToLong(node -> node.running().metrics().counter(name).sum())
                .sum();
    }

    /** Commits offset 0 in each partition, for a group of its own. Returns the id of the groups' coordinator. */
    private static int commitStarts(Map<String, Object> client) throws Exception {
        try (Admin admin = Admin.create(client)) {
            for (int partition = 0; partition < 3; partition++) {
                var start = Map.of(new TopicPartition("t", partition), new OffsetAndMetadata(0));
                admin.alterConsumerGroupOffsets("g" + partition, start).all().get();
            }
            return admin.describeConsumerGroups(List.of("g0"))
                    .all()
                    .get()
                    .get("g0")
                    .coordinator()
                    .id();
        }
    }

    /** Starts a cluster with logins by this mechanism on all listeners. */
    private ThreeNodes cluster(String mechanism, String protocol, Map<String, String> more) throws Exception {
        ThreeNodes cluster = new ThreeNodes(folder);
        cluster.more.put("listener.security.protocol.map", "INSIDE:" + protocol + ",CONTROLLER:" + protocol);
        cluster.more.put("inter.broker.listener.name", "INSIDE");
        cluster.more.put("sasl.enabled.mechanisms", mechanism);
        cluster.more.put("sasl.mechanism.inter.broker.protocol", mechanism);
        cluster.more.put("sasl.mechanism.controller.protocol", mechanism);
        cluster.more.put("connections.max.reauth.ms", "2000");
        // The tests of lags read the names of groups without a token.
        cluster.more.put("ottla.metrics.names.guard.enable", "false");
        for (String listener : List.of("inside", "controller")) {
            cluster.more.put(
                    "listener.name." + listener + "." + mechanism.toLowerCase(Locale.ROOT) + ".sasl.jaas.config",
                    MODULES.get(mechanism) + LOGIN);
        }
        cluster.more.putAll(more);
        if (!mechanism.equals("PLAIN")) {
            cluster.nodes.forEach(node ->
                    node.users.add(FirstUser.parse(mechanism + "=[name=admin,password=secret]", new Random(node.id))));
        }
        cluster.start(ThreeNodes.Voters.DYNAMIC, "broker,controller", "INSIDE://localhost:0");
        return cluster;
    }

    private static Map<String, Object> client(ThreeNodes cluster, String mechanism, String protocol) {
        return new HashMap<>(Map.of(
                "bootstrap.servers",
                cluster.nodes.getFirst().bootstrapServers(),
                "security.protocol",
                protocol,
                "sasl.mechanism",
                mechanism,
                "sasl.jaas.config",
                MODULES.get(mechanism) + LOGIN));
    }

    private static void create(Map<String, Object> client) throws Exception {
        try (Admin admin = Admin.create(client)) {
            NewTopic topic = new NewTopic("t", 3, (short) 3).configs(Map.of("min.insync.replicas", "3"));
            admin.createTopics(List.of(topic)).all().get(60, TimeUnit.SECONDS);
        }
    }

    /** Sends a record to each partition, and returns their offsets. */
    private static List<Long> produce(Map<String, Object> client) throws Exception {
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            List<Long> offsets = new ArrayList<>();
            for (int partition = 0; partition < 3; partition++) {
                offsets.add(producer.send(new ProducerRecord<>("t", partition, null, "value"))
                        .get(60, TimeUnit.SECONDS)
                        .offset());
            }
            return offsets;
        }
    }

    private Map<String, String> tls() throws Exception {
        TestStores stores = new TestStores(folder);
        Path keys = stores.keys("node");
        return Map.of(
                "ssl.keystore.type",
                "PKCS12",
                "ssl.keystore.location",
                keys.toString(),
                "ssl.keystore.password",
                TestStores.PASSWORD,
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                stores.certificate(keys).toString());
    }
}

package io.ottla.broker.plugins;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.BrokerStartException;
import io.ottla.broker.Ottla;
import io.ottla.broker.cluster.OttlaCluster;
import io.ottla.broker.config.Settings;
import io.ottla.testkit.FreePorts;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.KafkaPrincipalBuilder;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.apache.kafka.server.authorizer.Authorizer;
import org.apache.kafka.server.policy.AlterConfigPolicy;
import org.apache.kafka.server.policy.CreateTopicPolicy;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two embedded nodes with plug-ins from the class path, which hang or refuse as a test tells them. */
@Tag("full")
@Timeout(120)
class EmbeddedPluginsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Map<String, Trap> TRAPS = new ConcurrentHashMap<>();
    private static final Set<String> FORBIDDEN = ConcurrentHashMap.newKeySet();
    private static final Queue<RequestContext> OF_AUDITED = new ConcurrentLinkedQueue<>();
    private static final Set<String> IDS_IN_SETTINGS = ConcurrentHashMap.newKeySet();

    private static OttlaCluster cluster;
    private static Admin admin;

    /** Holds the first call about a word. */
    private record Trap(CompletableFuture<Void> entered, CompletableFuture<Void> opened) {
        static Trap at(String word) {
            return TRAPS.computeIfAbsent(word, any -> new Trap(new CompletableFuture<>(), new CompletableFuture<>()));
        }

        static boolean passes(String word) {
            Trap trap = TRAPS.remove(word);
            if (trap != null) {
                trap.entered.complete(null);
                trap.opened.join();
            }
            return !FORBIDDEN.contains(word);
        }
    }

    public static final class Rules implements CreateTopicPolicy, AlterConfigPolicy {
        @Override
        public void configure(Map<String, ?> configs) {
            IDS_IN_SETTINGS.add(configs.get("node.id") + " " + configs.get("broker.id"));
        }

        @Override
        public void validate(CreateTopicPolicy.RequestMetadata topic) {
            check(topic.topic());
        }

        @Override
        public void validate(AlterConfigPolicy.RequestMetadata change) {
            change.configs().values().forEach(Rules::check);
        }

        private static void check(String word) {
            if (!Trap.passes(word)) {
                throw new PolicyViolationException(word);
            }
        }

        @Override
        public void close() {}
    }

    public static final class Rights extends StandardAuthorizer {
        @Override
        public List<AuthorizationResult> authorize(AuthorizableRequestContext request, List<Action> actions) {
            Action action = actions.getFirst();
            if (request.clientId().equals("audited")) {
                OF_AUDITED.add((RequestContext) request);
            }
            if (!Trap.passes(action.operation() + " " + action.resourcePattern().name())) {
                return List.of(AuthorizationResult.DENIED);
            }
            return super.authorize(request, actions);
        }
    }

    /** Names a client after its listener, and has an encoding of its own. */
    public static final class Names implements KafkaPrincipalBuilder {
        @Override
        public KafkaPrincipal build(AuthenticationContext context) {
            return new KafkaPrincipal("At", context.listenerName());
        }

        @Override
        public byte[] serialize(KafkaPrincipal principal) {
            return principal.getName().getBytes(UTF_8);
        }

        @Override
        public KafkaPrincipal deserialize(byte[] bytes) {
            return new KafkaPrincipal("At", new String(bytes, UTF_8));
        }
    }

    @BeforeAll
    static void start() {
        cluster = OttlaCluster.start(
                FreePorts.pick(2),
                (id, settings) -> settings.set("create.topic.policy.class.name", Rules.class.getName())
                        .set("alter.config.policy.class.name", Rules.class.getName())
                        .set("authorizer.class.name", Rights.class.getName())
                        .set("principal.builder.class", Names.class.getName())
                        .set("super.users", "At:CONTROLLER")
                        .set("allow.everyone.if.no.acl.found", "true")
                        .set("ottla.plugin.timeout.ms", "600000")
                        .set("offsets.topic.num.partitions", "1")
                        .set("group.consumer.assignment.interval.ms", "0")
                        .set("group.consumer.min.heartbeat.interval.ms", "50")
                        .set("group.consumer.heartbeat.interval.ms", "50"));
        admin = Admin.create(client());
    }

    @AfterAll
    static void stop() {
        admin.close();
        cluster.close();
    }

    private static Map<String, Object> client() {
        return new HashMap<>(Map.of("bootstrap.servers", cluster.bootstrapServers()));
    }

    private static KafkaProducer<String, String> producer() {
        return new KafkaProducer<>(client(), new StringSerializer(), new StringSerializer());
    }

    private static KafkaConsumer<String, String> consumer(String group) {
        Map<String, Object> settings = client();
        settings.putAll(Map.of(
                "group.id",
                group,
                "group.protocol",
                "consumer",
                "auto.offset.reset",
                "earliest",
                "fetch.max.wait.ms",
                "20",
                "enable.auto.commit",
                "false"));
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    private static Future<Void> alter(
            Admin by, ConfigResource resource, String key, AlterConfigOp.OpType how, String value) {
        return by.incrementalAlterConfigs(
                        Map.of(resource, List.of(new AlterConfigOp(new ConfigEntry(key, value), how))))
                .all();
    }

    /** One of the brokers forwards both requests. */
    @ParameterizedTest
    @ValueSource(strings = {"1", "2"})
    void aHangingPolicyDelaysNoOtherClient(String id) throws Exception {
        var broker = new ConfigResource(ConfigResource.Type.BROKER, id);
        Trap trap = Trap.at("777");
        try (Admin other = Admin.create(client())) {
            Future<Void> held = alter(other, broker, "max.connections", AlterConfigOp.OpType.SET, "777");
            trap.entered.get();
            alter(admin, broker, "max.connections", AlterConfigOp.OpType.SET, "888")
                    .get();
            assertThat(held).isNotDone();
            trap.opened.complete(null);
            held.get();
        }
    }

    @Test
    void aPolicyIsAskedAgainIfAnotherRequestChangesTheOutcome() throws Exception {
        admin.createTopics(List.of(new NewTopic("list", 1, (short) 1))).all().get();
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, "list");
        String key = "leader.replication.throttled.replicas";
        FORBIDDEN.add("0:2,0:1");
        Trap trap = Trap.at("0:1");
        try (Admin other = Admin.create(client())) {
            Future<Void> held = alter(other, topic, key, AlterConfigOp.OpType.APPEND, "0:1");
            trap.entered.get();
            alter(admin, topic, key, AlterConfigOp.OpType.APPEND, "0:2").get();
            trap.opened.complete(null);
            assertThatThrownBy(held::get).hasRootCauseMessage("0:2,0:1");
        }
    }

    @Test
    void automaticCreationObeysThePolicy() throws Exception {
        FORBIDDEN.add("auto");
        try (var consumer = consumer("auto")) {
            assertThat(consumer.partitionsFor("auto")).isEmpty();
        }
        assertThatThrownBy(admin.createTopics(List.of(new NewTopic("auto", 1, (short) 1)))
                        .all()::get)
                .hasCauseInstanceOf(PolicyViolationException.class);
    }

    @Test
    void eachFetchOfASessionAsksAgainAndDelaysNoProducer() throws Exception {
        FORBIDDEN.add("DESCRIBE news-hidden");
        admin.createTopics(List.of(new NewTopic("news-hidden", 1, (short) 1), new NewTopic("news", 1, (short) 2)))
                .all()
                .get();
        try (var producer = producer();
                var consumer = consumer("readers")) {
            producer.send(new ProducerRecord<>("news", "a")).get();
            consumer.subscribe(new SubscriptionPattern("news.*"));
            assertThat(consumer.poll(PATIENCE)).hasSize(1);
            assertThat(consumer.assignment()).containsExactly(new TopicPartition("news", 0));

            Trap trap = Trap.at("READ news");
            while (!trap.entered.isDone()) {
                consumer.poll(Duration.ofMillis(20));
            }
            producer.send(new ProducerRecord<>("news", "b")).get();
            FORBIDDEN.add("READ news");
            trap.opened.complete(null);
            assertThatThrownBy(() -> consumer.poll(PATIENCE)).isInstanceOf(TopicAuthorizationException.class);
        }
    }

    @Test
    void aSubclassOfKafkasAuthorizerGetsTheClustersAcls() throws Exception {
        var acl = new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "locked", PatternType.LITERAL),
                new AccessControlEntry("At:PLAINTEXT", "*", AclOperation.ALL, AclPermissionType.DENY));
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, "locked");
        admin.createAcls(List.of(acl)).all().get();
        assertThatThrownBy(alter(admin, topic, "retention.ms", AlterConfigOp.OpType.SET, "1")::get)
                .hasCauseInstanceOf(TopicAuthorizationException.class);
        assertThat(admin.deleteAcls(List.of(acl.toFilter())).all().get()).containsExactly(acl);
    }

    @Test
    void anAuthorizerLearnsTheClientsSoftwareAndConnection() throws Exception {
        Map<String, Object> settings = client();
        settings.put("client.id", "audited");
        try (Admin audited = Admin.create(settings)) {
            for (String id : List.of("1", "2")) {
                var broker = new ConfigResource(ConfigResource.Type.BROKER, id);
                alter(audited, broker, "max.connections.per.ip", AlterConfigOp.OpType.SET, "999")
                        .get();
            }
        }

        assertThat(OF_AUDITED)
                .filteredOn(request -> request.listenerName().equals("PLAINTEXT"))
                .isNotEmpty()
                .allSatisfy(request -> {
                    assertThat(request.clientInformation.softwareName()).isEqualTo("apache-kafka-java");
                    assertThat(request.clientInformation.softwareVersion()).matches("[0-9.]+");
                    assertThat(request.connectionId)
                            .matches(".+:\\d+-.+:" + request.clientPort.orElseThrow() + "-0-\\d+");
                    assertThat(request.fromPrivilegedListener).isTrue();
                });
        // An envelope tells neither the client's port nor its software.
        assertThat(OF_AUDITED)
                .filteredOn(request -> request.listenerName().equals("CONTROLLER"))
                .isNotEmpty()
                .allSatisfy(forwarded -> {
                    assertThat(forwarded.clientPort).isEmpty();
                    assertThat(forwarded.clientInformation).isEqualTo(ClientInformation.EMPTY);
                });
    }

    @Test
    void aPluginFindsTheNodesIdUnderBothKeys() {
        assertThat(IDS_IN_SETTINGS).containsExactlyInAnyOrder("1 1", "2 2");
    }

    @Test
    void aClassOfAnotherKindStopsTheStart() {
        Settings settings = Settings.builder()
                .listen("localhost", 0)
                .temporaryData()
                .set("authorizer.class.name", Rules.class.getName())
                .build();
        assertThatThrownBy(() -> Ottla.start(settings))
                .isInstanceOf(BrokerStartException.class)
                .hasMessageContaining("Rules must implement " + Authorizer.class.getName());
    }
}

package io.ottla.broker.security.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cluster.OttlaCluster;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.net.LogLines;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.broker.peer.client.Topics;
import io.ottla.testkit.Await;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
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
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/** Kafka's admin client changes a cluster of two nodes, and each change gives exactly one line. */
@Tag("full")
@Timeout(120)
class AuditedChangesTest {
    private static final String ACTOR = "{'user':'User:ANONYMOUS','address':'127.0.0.1','client':'%s','change':";

    private static OttlaCluster cluster;
    private static Admin admin;

    private final LogLines log = new LogLines(AuditLine.LOGGER);

    @BeforeAll
    static void start() throws Exception {
        cluster = OttlaCluster.start(
                List.of(0, 0),
                (id, settings) -> settings.set(
                                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                        .set("super.users", "User:ANONYMOUS")
                        .set("offsets.topic.num.partitions", "1")
                        .set("share.coordinator.state.topic.num.partitions", "1"));
        admin = connect("admin");
        admin.createTopics(List.of(new NewTopic("t", 1, (short) 2))).all().get();
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers()),
                new StringSerializer(),
                new StringSerializer())) {
            producer.send(new ProducerRecord<>("t", "value")).get();
        }
    }

    private static Admin connect(String clientId) {
        return Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers(), "client.id", clientId));
    }

    @AfterAll
    static void stop() {
        admin.close();
        cluster.close();
    }

    @AfterEach
    void closeLog() {
        log.close();
    }

    /** Compares all lines of a client, from the kind of the change on. They have single quotes here. */
    private void assertLines(String clientId, String... expected) {
        String start = ACTOR.formatted(clientId);
        Supplier<List<String>> lines = () -> log.lines().stream()
                .map(line -> line.replace('"', '\''))
                .filter(line -> line.startsWith(start))
                .map(line -> line.substring(start.length(), line.length() - 1))
                .toList();
        Await.until(Duration.ofSeconds(20), log::everything, () -> lines.get().size() >= expected.length);
        assertThat(lines.get()).containsExactly(expected);
    }

    @Test
    void aForwardedRequestGivesOneLineLikeADirectOne() throws Exception {
        for (String address : cluster.bootstrapServers().split(",", -1)) {
            int port = Endpoint.parse(address).orElseThrow().port();
            try (var broker =
                    BrokerConnection.plain(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 30_000)) {
                var request = new Topics.NewTopic("new", 3, 2, Map.of("retention.ms", "5")).request(30_000);
                Topics.create(broker, request.validateOnly(true));
                var id = Topics.create(broker, request.validateOnly(false))
                        .value()
                        .topicId();
                assertThat(Topics.create(broker, request).isOk()).isFalse();
                Topics.delete(broker, id, 30_000);
            }
        }

        String created = "'topic-created','topic':'new','partitions':3,'replicas':2,'settings':{'retention.ms':'5'}";
        String deleted = "'topic-deleted','topic':'new'";
        assertLines("ottla-command", created, deleted, created, deleted);
    }

    @Test
    void aTopicThatIsMadeOnFirstUseHasItsClient() {
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "client.id", "early"),
                new StringSerializer(),
                new StringSerializer())) {
            int replicas = producer.partitionsFor("used").getFirst().replicas().length;

            assertLines(
                    "early",
                    "'topic-created','topic':'used','partitions':1,'replicas':" + replicas
                            + ",'settings':{},'cause':'first-use'");
        }
    }

    @Test
    void partitionsAreAddedAndMoved() throws Exception {
        var first = new TopicPartition("moved", 0);
        admin.createTopics(List.of(new NewTopic("moved", Map.of(0, List.of(1, 2)))))
                .all()
                .get();
        admin.createPartitions(Map.of("moved", NewPartitions.increaseTo(3)))
                .all()
                .get();
        admin.alterPartitionReassignments(Map.of(first, Optional.of(new NewPartitionReassignment(List.of(2, 1)))))
                .all()
                .get();
        admin.electLeaders(ElectionType.PREFERRED, Set.of(first)).all().get();

        assertLines(
                "admin",
                "'topic-created','topic':'moved','partitions':1,'replicas':2,'settings':{}",
                "'partitions-added','topic':'moved','from':1,'to':3",
                "'replicas-assigned','topic':'moved','partition':0,'from':[1,2],'to':[2,1]",
                "'leader-elected','topic':'moved','partition':0,'from':1,'to':2");
    }

    @Test
    void aRepeatedRequestChangesNothingAndSecretsStayHidden() throws Exception {
        var entity = new ClientQuotaEntity(Map.of("user", "bob"));
        var limit = new ClientQuotaAlteration.Op("producer_byte_rate", 2e7);
        var scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
        var password = new UserScramCredentialUpsertion("bob", scram, "secret");
        String logger = LoggerFactory.getLogger("io.ottla.audited").getName();
        for (int round = 0; round < 2; round++) {
            set(ConfigResource.Type.TOPIC, "t", "retention.ms", "-1");
            set(ConfigResource.Type.BROKER, "1", "listener.name.other.ssl.key.password", "secret");
            set(ConfigResource.Type.BROKER, "", "plugin.token", "secret");
            set(ConfigResource.Type.BROKER_LOGGER, "2", logger, "TRACE");
            admin.alterClientQuotas(List.of(new ClientQuotaAlteration(entity, List.of(limit))))
                    .all()
                    .get();
            admin.alterUserScramCredentials(List.of(password)).all().get();
            admin.deleteRecords(Map.of(new TopicPartition("t", 0), RecordsToDelete.beforeOffset(1)))
                    .all()
                    .get();
        }
        admin.alterUserScramCredentials(List.of(new UserScramCredentialDeletion("bob", scram.mechanism())))
                .all()
                .get();

        String hidden = "','from':null,'to':'[hidden]'";
        assertLines(
                "admin",
                "'setting-changed','type':'TOPIC','name':'t','key':'retention.ms','from':null,'to':'-1'",
                "'setting-changed','type':'BROKER','name':'1','key':'listener.name.other.ssl.key.password" + hidden,
                "'setting-changed','type':'BROKER','name':'','key':'plugin.token" + hidden,
                "'setting-changed','type':'BROKER_LOGGER','name':'2','key':'io.ottla.audited','from':'INFO','to':'TRACE'",
                "'quota-changed','entity':{'user':'bob'},'key':'producer_byte_rate','from':null,'to':'20000000'",
                "'password-set','name':'bob','mechanism':'SCRAM-SHA-256'",
                "'records-deleted','topic':'t','partition':0,'from':0,'to':1",
                "'password-deleted','name':'bob','mechanism':'SCRAM-SHA-256'");
    }

    private static void set(ConfigResource.Type type, String name, String key, String value) throws Exception {
        var edit = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(type, name), List.of(edit)))
                .all()
                .get();
    }

    @Test
    void anAclThatIsNamedTwiceGivesOneLine() throws Exception {
        var acl = new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "t", PatternType.PREFIXED),
                new AccessControlEntry("User:bob", "*", AclOperation.ALL, AclPermissionType.DENY));
        admin.createAcls(List.of(acl)).all().get();
        admin.createAcls(List.of(acl)).all().get();
        admin.deleteAcls(List.of(acl.toFilter(), AclBindingFilter.ANY)).all().get();

        String fields =
                "'principal':'User:bob','host':'*','permission':'DENY','operation':'ALL','type':'TOPIC','pattern':'PREFIXED','name':'t'";
        assertLines("admin", "'acl-created'," + fields, "'acl-deleted'," + fields);
    }

    @Test
    void eachResetOfAnAdminToolIsLogged() throws Exception {
        commit(admin, "g", 1, 1, 5);
        admin.deleteConsumerGroupOffsets("g", Set.of(new TopicPartition("t", 0)))
                .all()
                .get();
        admin.deleteConsumerGroups(List.of("g", "missing"))
                .deletedGroups()
                .get("g")
                .get();

        assertLines(
                "admin",
                "'offsets-set','group':'g','topic':'t','from':{},'to':{'0':1}",
                "'offsets-set','group':'g','topic':'t','from':{'0':1},'to':{'0':5}",
                "'offsets-deleted','group':'g','topic':'t','from':{'0':5}",
                "'group-deleted','group':'g'");
    }

    @Test
    void theProgressOfAnotherClientIsLeftOut() throws Exception {
        commit(admin, "h", 1);
        try (Admin reader = connect("reader")) {
            commit(reader, "h", 2, 3, 4, 0);
        }

        assertLines(
                "reader",
                "'offsets-set','group':'h','topic':'t','from':{'0':1},'to':{'0':2}",
                "'offsets-set','group':'h','topic':'t','from':{'0':4},'to':{'0':0}");
    }

    @Test
    void aConsumerThatIsNamedLikeAToolDoesNotFloodTheLog() throws Exception {
        try (Admin reader = connect("admin-service")) {
            commit(reader, "i", LongStream.rangeClosed(1, 30).toArray());
            commit(reader, "i", 0);
        }

        Await.until(() -> log.everything().contains("\"from\":{\"0\":30}"));
        assertThat(log.lines())
                .filteredOn(line -> line.contains("admin-service"))
                .hasSize(21);
    }

    private static void commit(Admin client, String group, long... offsets) throws Exception {
        for (long offset : offsets) {
            client.alterConsumerGroupOffsets(group, Map.of(new TopicPartition("t", 0), new OffsetAndMetadata(offset)))
                    .all()
                    .get();
        }
    }

    @Test
    void aShareGroupHasTheSameLines() throws Exception {
        var first = new TopicPartition("t", 0);
        admin.alterShareGroupOffsets("s", Map.of(first, 1L, new TopicPartition("t", 9), 2L))
                .partitionResult(first)
                .get();
        admin.deleteShareGroupOffsets("s", Set.of("t")).all().get();
        admin.deleteShareGroups(List.of("s")).all().get();

        assertLines(
                "admin",
                "'offsets-set','group':'s','topic':'t','from':{},'to':{'0':1}",
                "'offsets-deleted','group':'s','topic':'t','from':{}",
                "'group-deleted','group':'s'");
    }
}

package io.ottla.broker.cli;

import static io.ottla.broker.cli.BrokerOnBucket.ORDERS;
import static io.ottla.broker.cli.BrokerOnBucket.send;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.api.topic.RestoreField;
import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.cli.connect.Connector;
import io.ottla.broker.cli.restore.tier.RemoteRestore;
import io.ottla.broker.config.ClientSecurity;
import io.ottla.broker.config.Settings;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.Topics;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.controller.decide.RestoreTopic;
import io.ottla.storage.remote.Bucket;
import io.ottla.storage.remote.Era;
import io.ottla.storage.remote.RemoteCatalog;
import io.ottla.storage.remote.RemoteSegment;
import io.ottla.storage.remote.SavedState;
import io.ottla.testkit.Await;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.CreateTopicsRequest;
import io.ottla.wire.message.CreateTopicsRequest.CreatableTopic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CancellationException;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
@Timeout(120)
class RestoreTest {

    private static final String EMPTY_TABLE = "--accept=topic:table";
    private static final String LOST_CLUSTER = "bG9zdC1jbHVzdGVyLWlkLQ";

    @TempDir
    static Path lost;

    @TempDir
    Path folder;

    private BrokerOnBucket fresh;

    /** The bucket gets the offsets 0 to 3. A transaction has 3 and 4, and commits at 5. */
    @BeforeAll
    @Timeout(120)
    static void loseACluster() throws Exception {
        try (var old = new BrokerOnBucket(
                lost, settings -> settings.newClusterId(LOST_CLUSTER).set("log.retention.ms", "-1"))) {
            var orders = new NewTopic("orders", 2, (short) 1)
                    .configs(Map.of(
                            "remote.storage.enable",
                            "true",
                            "segment.bytes",
                            "1048576",
                            "segment.ms",
                            "9000000000000"));
            var table = new NewTopic("table", 1, (short) 1).configs(Map.of("cleanup.policy", "compact"));
            old.admin.createTopics(List.of(orders, table)).all().get();
            try (var producer = old.producer(Map.of())) {
                for (int i = 0; i < 3; i++) {
                    send(producer);
                }
            }
            try (var producer = old.producer(Map.of("transactional.id", "t"))) {
                producer.initTransactions();
                producer.beginTransaction();
                send(producer);
                send(producer);
                producer.commitTransaction();
            }
            old.commit("early", 1);
            old.commit("late", 6);
            old.admin.alterShareGroupOffsets("queue", Map.of(ORDERS, 2L)).all().get();
            SavedState saved = new SavedState(old.bucket);
            Await.until(() -> old.segments().size() == 4
                    && saved.topics().size() == 2
                    && saved.offsets(key -> {}).size() == 3);
        }
    }

    private void start(UnaryOperator<Settings.Builder> change) throws IOException {
        try (Stream<Path> files = Files.walk(lost.resolve("bucket"))) {
            for (Path file : files.toList()) {
                Files.copy(file, folder.resolve(lost.relativize(file)));
            }
        }
        fresh = new BrokerOnBucket(folder, change);
    }

    @AfterEach
    void stop() {
        fresh.close();
    }

    @Test
    void topicsSettingsAndGroupsComeBack() throws Exception {
        start(settings -> settings);

        var result = fresh.restore("--take-over", EMPTY_TABLE);

        assertThat(result.err()).isEmpty();
        assertThat(result.exitCode()).isZero();
        assertThat(result.out())
                .contains(
                        "orders-0: offsets 0 to 3, up to 1970-01-01T00:16:40Z",
                        "orders-1: no records",
                        "began at offset 3",
                        "It is EMPTY",
                        "It goes on at 4");
        assertThat(fresh.ownConfigs("table")).containsExactlyInAnyOrder("cleanup.policy=compact", "retention.ms=-1");
        assertThat(fresh.committed("early")).isEqualTo(new OffsetAndMetadata(1, "note"));
        var queue = fresh.admin.listShareGroupOffsets(Map.of("queue", new ListShareGroupOffsetsSpec()));
        assertThat(queue.all().get().get("queue").get(ORDERS).startOffset()).isEqualTo(2);
        try (var producer = fresh.producer(Map.of());
                var consumer = fresh.consumer("early")) {
            send(producer);
            send(producer);
            Await.until(() -> fresh.segments().size() == 5);
            consumer.subscribe(List.of("orders"));
            List<Long> offsets = new ArrayList<>();
            while (!offsets.contains(6L)) {
                consumer.poll(Duration.ofMillis(20)).forEach(record -> offsets.add(record.offset()));
            }
            assertThat(offsets).containsExactly(1L, 2L, 5L, 6L);
        }
    }

    @Test
    void anInterruptedRestoreGoesOnAndLeavesNewWorkAlone() throws Exception {
        start(settings -> settings.newClusterId(LOST_CLUSTER));
        for (String last : List.of("Created", "orders-0:", "Group early")) {
            assertThatThrownBy(() -> fresh.restoreUntil(line -> line.contains(last), EMPTY_TABLE))
                    .isInstanceOf(CancellationException.class);
        }
        fresh.commit("early", 2);
        try (var producer = fresh.producer(Map.of("transactional.id", "t"))) {
            producer.initTransactions();
            producer.beginTransaction();
            assertThat(send(producer)).isEqualTo(5);

            var result = fresh.restore(EMPTY_TABLE);

            assertThat(result.err()).isEmpty();
            assertThat(result.out()).doesNotContain("Aborted");
            producer.commitTransaction();
        }
        assertThat(fresh.committed("early").offset()).isEqualTo(2);
        assertThat(fresh.committed("late").offset()).isEqualTo(4);
    }

    @Test
    void aProducerThatHasTheIdOfAFormerOneLosesNothing() throws Exception {
        start(settings -> settings);
        try (var producer = fresh.producer(Map.of())) {
            producer.send(new ProducerRecord<>("other", new byte[1])).get();

            assertThat(fresh.restore("--topic", "orders").out()).contains("only reads it");

            assertThat(fresh.admin
                            .describeProducers(List.of(ORDERS))
                            .all()
                            .get()
                            .get(ORDERS)
                            .activeProducers())
                    .allMatch(known -> known.lastSequence() < 0);
            assertThat(List.of(send(producer), send(producer), send(producer))).containsExactly(5L, 6L, 7L);
        }
        assertThat(fresh.admin.listTopics().names().get()).containsOnly("orders", "other");
        assertThat(fresh.bucket.owner()).contains(LOST_CLUSTER);
    }

    @Test
    void aDeletionRemovesObjectsOnlyOnceTheTopicIsTakenOver() throws Exception {
        start(settings -> settings);
        fresh.restore("--topic", "orders");
        var witness = new NewTopic("witness", 1, (short) 1).configs(Map.of("remote.storage.enable", "true"));
        fresh.admin.createTopics(List.of(witness)).all().get();
        fresh.admin.deleteTopics(List.of("orders", "witness")).all().get();
        fresh.restore("--topic", "table", "--take-over", EMPTY_TABLE);
        Await.until(() -> !fresh.bucket.tombstones().isEmpty());

        assertThat(fresh.restore("--topic", "orders").out())
                .contains("offsets 0 to 3")
                .doesNotContain("lacks its settings");

        Uuid id = fresh.bucket.topics().firstKey();
        Await.until(() -> fresh.bucket.eraOf(id) > 0);
        fresh.admin.deleteTopics(List.of("orders")).all().get();
        Await.until(() -> fresh.bucket.topics().isEmpty());
    }

    @Test
    void theRemainsOfAFirstUploadBlockNoTakeOver() throws Exception {
        start(settings -> settings);
        String remains = fresh.bucket.keys().segmentsOf("young", new Uuid(7, 7)) + "0/00000000000000000000-a.log";
        Path file = folder.resolve("bucket").resolve(remains);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "records");

        var result = fresh.restore("--take-over", EMPTY_TABLE);

        assertThat(result.err()).isEmpty();
        assertThat(result.out()).contains("It is left out", "Took the bucket over");
        assertThat(file).exists();
    }

    @Test
    void aTopicIsNeverOverwritten() throws Exception {
        start(settings -> settings);
        fresh.admin
                .createTopics(List.of(new NewTopic("orders", 1, (short) 1)))
                .all()
                .get();

        var result = fresh.restore("--take-over", EMPTY_TABLE);

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.err()).contains("orders is not restored", "never overwrites", "not taken over");
        assertThat(fresh.ownConfigs("orders")).isEmpty();
        assertThat(fresh.ownConfigs("table")).isNotEmpty();
        assertThat(fresh.bucket.owner()).contains(LOST_CLUSTER);
    }

    /** A mirror's leader epochs are as high as those of a restored topic. */
    @Test
    void aMirrorIsNotTakenForAnEarlierRestore() throws Exception {
        start(settings -> settings.newClusterId(LOST_CLUSTER));
        var source = new TopicMirror.Source("old", Era.startAfter(0), 0, Uuid.ZERO, "other");
        var keys = Map.of("ottla.mirror.source", source.text(), "ottla.mirror.state", "copying");
        var origin = new RestoreTopic.Origin(new Uuid(7, 7), source.firstEpoch(), TopicMirror.PRODUCER_ID_MIN);
        create(new RestoreField(origin, 1).requestFor(new Topics.NewTopic("copy", 1, 1, keys).toMessage()));
        Await.until(() -> new SavedState(fresh.bucket)
                .topics().stream().anyMatch(topic -> topic.name().equals("copy")));

        var result = fresh.restore("--topic", "copy");

        assertThat(result.out()).doesNotContain("earlier restore");
        assertThat(result.err()).contains("never overwrites");
    }

    @Test
    void lostSettingsAGapAndABusyGroupAreNamed() throws Exception {
        start(settings -> settings.set("auto.create.topics.enable", "false"));
        fresh.bucket.store().delete("ottla/topics");
        RemoteSegment second = fresh.segments().get(1);
        fresh.bucket.store().delete(fresh.bucket.keys().log(second));
        assertThat(fresh.restore(EMPTY_TABLE).err()).contains(second.id() + ".rsm-manifest cannot be used");
        fresh.bucket.delete(second);
        fresh.admin
                .createTopics(List.of(new NewTopic("other", 1, (short) 1)))
                .all()
                .get();
        try (var consumer = fresh.consumer("early")) {
            consumer.subscribe(List.of("other"));
            while (consumer.assignment().isEmpty()) {
                consumer.poll(Duration.ofMillis(20));
            }

            var result = fresh.restore("--accept", "group:early,topic:table");
            assertThat(result.out())
                    .contains("lacks its settings", "Group late: restored 1 offset", "early has members");
            assertThat(result.err()).contains("lacks the offsets 1 to 1 of orders-0");
        }
        assertThat(fresh.ownConfigs("orders")).contains("retention.ms=-1");
    }

    @Test
    void aDryRunFailsAtAGapAndAtAnArchivedSegment() throws Exception {
        start(settings -> settings);
        RuledStore store = new RuledStore(folder.resolve("bucket"), ClientClock.REAL);
        String key = fresh.bucket.keys().log(fresh.segments().getFirst());
        store.archived.add(key);
        fresh.bucket.delete(fresh.segments().get(1));
        var address =
                new PeerAddress("127.0.0.1", fresh.broker.endpoints().getFirst().port());

        try (var client = new CommandClient(new Connector(ClientSecurity.NONE), List.of(address))) {
            for (boolean isDryRun : List.of(true, false)) {
                var restore = new RemoteRestore(
                        new Bucket(store, fresh.bucket.keys()),
                        client,
                        ClientClock.REAL,
                        new SplittableRandom(1),
                        line -> {});
                assertThat(restore.run(new RemoteRestore.Order(List.of("orders"), false, isDryRun, Set.of()))
                                .toString())
                        .contains("lacks the offsets 1 to 1", key + " is archived");
            }
        }
    }

    @Test
    void aDroppedSegmentThatStillExistsIsNoGap() throws Exception {
        start(settings -> settings.set("auto.create.topics.enable", "false"));
        RemoteSegment second = fresh.segments().get(1);
        fresh.bucket.noteDropped(second.partition(), second.id(), new RemoteCatalog(List.of(second)));

        assertThat(fresh.restore(EMPTY_TABLE).err()).isEmpty();
    }

    @Test
    void brokersWithAnotherPrefixAreNoticed() throws Exception {
        start(settings -> settings.set("rsm.config.key.prefix", "other/"));

        assertThat(fresh.restore("--take-over", EMPTY_TABLE).err()).contains("another bucket or prefix");
        assertThat(fresh.committed("early")).isNull();
        assertThat(fresh.bucket.owner()).contains(LOST_CLUSTER);
    }

    @Test
    void aDeletedTopicAndWrongNamesAreRefused() throws Exception {
        start(settings -> settings);
        fresh.bucket.noteDeleted(fresh.bucket.topics().firstKey());

        assertThat(fresh.restore("--topic", "orders,../x").err().lines())
                .hasSize(2)
                .allMatch(line -> line.contains("no such topic"));
        assertThat(fresh.restore("--topic", ",").exitCode()).isEqualTo(2);
        assertThat(fresh.admin.listTopics().names().get()).isEmpty();

        fresh.admin
                .createTopics(List.of(new NewTopic("table", 1, (short) 1)))
                .all()
                .get();
        assertThat(fresh.restore("--topic", "table").err()).contains("exists already");
    }

    @Test
    void theRightToCreateTopicsIsNotEnough() throws Exception {
        start(settings -> settings.set(
                        "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .set("allow.everyone.if.no.acl.found", "true"));
        var cluster = new ResourcePattern(ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL);
        var rights = Stream.of(AclOperation.CREATE, AclOperation.DESCRIBE, AclOperation.DESCRIBE_CONFIGS)
                .map(right ->
                        new AclBinding(cluster, new AccessControlEntry("User:*", "*", right, AclPermissionType.ALLOW)));
        fresh.admin.createAcls(rights.toList()).all().get();

        assertThat(fresh.restore("--take-over", EMPTY_TABLE).err()).contains("no right to alter the cluster");

        var request = new RestoreField(new RestoreTopic.Origin(new Uuid(7, 7), 1, 0), 1)
                .requestFor(new CreatableTopic().name("t").replicationFactor((short) 1));
        assertThat(create(request)).isEqualTo(ErrorCode.CLUSTER_AUTHORIZATION_FAILED);
    }

    private ErrorCode create(CreateTopicsRequest request) throws IOException {
        var endpoint = fresh.broker.endpoints().getFirst();
        return new Connector(ClientSecurity.NONE)
                .askAny(
                        List.of(new PeerAddress(endpoint.host(), endpoint.port())),
                        broker -> Topics.create(broker, request))
                .error();
    }
}

package io.ottla.compat.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.ToolResult;
import io.ottla.testkit.Await;
import io.ottla.testkit.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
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
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.Stores;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Applications go on where they were at a Kafka that shows the brokers' user only what it has rights to. */
@Tag("long")
class ApplicationStateTest {
    private static final String[] PROMOTE = {"promote", "old", "--quiet-seconds", "0"};
    private static final String INPUT = "input";

    @TempDir
    Path folder;

    private Target source;
    private Target mirror;
    private Admin admin;

    @BeforeEach
    void start() {
        TargetSettings plain = TargetSettings.in(folder.resolve("source"));
        String login = plain.host() + ":" + FreePorts.pick();
        String forClients = "PLAINTEXT://" + plain.host() + ":" + plain.port() + ",SASL_PLAINTEXT://" + login;
        String module = PlainLoginModule.class.getName() + " required ";
        source = TargetKind.REFERENCE.create(
                plain.with("listeners", forClients + ",CONTROLLER://" + plain.host() + ":" + plain.controllerPort())
                        .with("advertised.listeners", forClients)
                        .with(
                                "listener.security.protocol.map",
                                "PLAINTEXT:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT")
                        .with("sasl.enabled.mechanisms", "PLAIN")
                        .with("listener.name.sasl_plaintext.plain.sasl.jaas.config", module + "user_mirror=\"secret\";")
                        .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                        .with("super.users", "User:ANONYMOUS")
                        .with("share.coordinator.state.topic.replication.factor", "1")
                        .with("share.coordinator.state.topic.min.isr", "1")
                        .with("share.coordinator.state.topic.num.partitions", "1"));
        mirror = TargetKind.OTTLA.create(TargetSettings.in(folder.resolve("mirror"))
                .with("authorizer.class.name", "")
                .with("ottla.mirror.old.bootstrap.servers", login)
                .with("ottla.mirror.old.security.protocol", "SASL_PLAINTEXT")
                .with("ottla.mirror.old.sasl.mechanism", "PLAIN")
                .with("ottla.mirror.old.sasl.jaas.config", module + "username=\"mirror\" password=\"secret\";"));
        mirror.launch();
        source.start();
        mirror.awaitReady();
        admin = Clients.admin(source);
        Clients.createTopic(source, INPUT, 1, Map.of());
        allow(ResourceType.TOPIC, INPUT);
    }

    @AfterEach
    void end() {
        admin.close();
        mirror.close();
        source.close();
    }

    /** Gives the brokers' user all rights to the names with this beginning, or to all for a star. */
    private void allow(ResourceType type, String prefix) {
        var names = new ResourcePattern(type, prefix, prefix.equals("*") ? PatternType.LITERAL : PatternType.PREFIXED);
        var acl = new AclBinding(
                names, new AccessControlEntry("User:mirror", "*", AclOperation.ALL, AclPermissionType.ALLOW));
        Clients.get(admin.createAcls(List.of(acl)).all());
        Await.until(() -> !admin.describeAcls(acl.toFilter()).values().get().isEmpty());
    }

    private static void send(Target to, int count, String value) {
        try (var producer = Clients.producer(to, Map.of("batch.size", 200))) {
            IntStream.range(0, count).forEach(any -> producer.send(new ProducerRecord<>(INPUT, value)));
        }
    }

    private String refusal() {
        ToolResult result = MirrorCommand.run(mirror, PROMOTE);
        assertThat(result.exitCode()).as(result::toString).isEqualTo(1);
        return result.text();
    }

    @Test
    void aStreamsApplicationCountsOn() {
        send(source, 200, "word");
        assertThat(count(source, 200)).isEqualTo(200);
        send(source, 100, "word");
        String started = MirrorCommand.succeed(mirror, "start", "old", "--topics", INPUT);

        assertThat(refusal()).contains("[hidden-groups]");
        assertThat(started).contains("may hide groups");
        allow(ResourceType.GROUP, "*");
        assertThat(refusal()).contains("[hidden-changelogs:app]");
        allow(ResourceType.TOPIC, "app-");
        String advised = refusal().replaceFirst("(?s).*Run: ottla mirror ([^\\n]*).*", "$1");
        MirrorCommand.succeed(mirror, advised.replace("'", "").split(" "));
        MirrorCommand.succeed(mirror, PROMOTE);

        assertThat(count(mirror, 100)).isEqualTo(300);
    }

    /** Runs the application with an empty disk until it has counted so many more records, and returns its count. */
    private long count(Target on, int records) {
        AtomicLong seen = new AtomicLong();
        AtomicLong count = new AtomicLong();
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(INPUT, Consumed.with(Serdes.String(), Serdes.String()))
                .groupBy((key, word) -> word, Grouped.with(Serdes.String(), Serdes.String()))
                .count(Materialized.as(Stores.inMemoryKeyValueStore("counts")))
                .toStream()
                .foreach((word, sum) -> {
                    count.set(sum);
                    seen.incrementAndGet();
                });
        Properties settings = new Properties();
        settings.putAll(Map.of(
                "application.id",
                "app",
                "bootstrap.servers",
                on.bootstrap(),
                "state.dir",
                folder.resolve("state-" + records).toString(),
                "statestore.cache.max.bytes",
                0));
        try (KafkaStreams streams = new KafkaStreams(builder.build(), settings)) {
            streams.start();
            Await.until(() -> seen.get() >= records);
        }
        return count.get();
    }

    /** Kafka's start offset stays behind the records that a worker has accepted while closing. */
    @Test
    void finishedJobsDoNotComeAgain() {
        var queue = new ConfigResource(ConfigResource.Type.GROUP, "queue");
        var fromStart = new ConfigEntry("share.auto.offset.reset", "earliest");
        Clients.get(admin.incrementalAlterConfigs(
                        Map.of(queue, List.of(new AlterConfigOp(fromStart, AlterConfigOp.OpType.SET))))
                .all());
        allow(ResourceType.GROUP, "*");
        send(source, 1_000, "finished");
        work(source, 1_000);
        var told = Clients.get(admin.listShareGroupOffsets(Map.of(queue.name(), new ListShareGroupOffsetsSpec()))
                        .all())
                .get(queue.name())
                .get(new TopicPartition(INPUT, 0));
        assertThat(told.lag()).contains(0L);
        assertThat(told.startOffset()).isLessThan(1_000);

        MirrorCommand.succeed(mirror, "start", "old", "--topics", INPUT);
        String promoted = MirrorCommand.succeed(mirror, PROMOTE);
        send(mirror, 1, "new");

        assertThat(work(mirror, 1)).containsExactly("new");
        assertThat(promoted).contains("the settings of 1 group").doesNotContain("again");
    }

    private static List<String> work(Target on, int jobs) {
        List<String> values = new ArrayList<>();
        Map<String, Object> settings = Map.of("bootstrap.servers", on.bootstrap(), "group.id", "queue");
        try (var worker = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            worker.subscribe(List.of(INPUT));
            Await.until(() -> {
                worker.poll(Duration.ofMillis(50)).forEach(record -> values.add(record.value()));
                return values.size() >= jobs;
            });
            worker.commitSync();
        }
        return values;
    }
}

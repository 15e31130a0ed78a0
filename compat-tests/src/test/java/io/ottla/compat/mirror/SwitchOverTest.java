package io.ottla.compat.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.process.ZooKeeperKafka;
import io.ottla.compat.tool.ReferenceJvm;
import io.ottla.testkit.Await;
import io.ottla.testkit.FreePorts;
import io.ottla.testkit.Guarantee;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Moves applications to a mirror while they run. Each acknowledged record is there once, at its offset, and the group
 * skips none. Kafka then takes over the mirror's folder.
 */
@Tag("long")
@Guarantee("planned-promotion")
class SwitchOverTest {
    private static final List<TopicPartition> PARTITIONS = IntStream.range(0, Applications.PARTITIONS)
            .mapToObj(index -> new TopicPartition(Applications.TOPIC, index))
            .toList();

    enum Source {
        KAFKA,
        KAFKA_WITH_ZOOKEEPER,
        OTTLA
    }

    @TempDir
    Path folder;

    private final Applications applications = new Applications();
    private final List<Integer> frontPorts = FreePorts.pick(2);
    private OneAddress front;
    private Target source;
    private Target mirror;

    @AfterEach
    void end() throws IOException {
        Stream.of(mirror, source).filter(Objects::nonNull).forEach(Target::close);
        if (source instanceof ZooKeeperKafka old) {
            old.end();
        }
        front.close();
    }

    @ParameterizedTest
    @EnumSource
    void withRestartedClients(Source kind) throws Exception {
        begin(kind, false);

        applications.stop();
        MirrorCommand.succeed(mirror, "promote", "old", "--quiet-seconds", "2");
        applications.start(mirror.bootstrap());

        finish();
        assertThat(applications.consumed).doesNotHaveDuplicates();
        handOverToKafka(kind == Source.OTTLA);
    }

    @ParameterizedTest
    @CsvSource({"KAFKA, true", "KAFKA_WITH_ZOOKEEPER, true", "OTTLA, true", "KAFKA, false"})
    void behindOneAddress(Source kind, boolean checksCluster) throws Exception {
        if (!checksCluster) {
            applications.turnOffClusterCheck();
        }
        begin(kind, true);

        MirrorCommand.succeed(mirror, "promote", "old", "--prepare");
        front.leadTo(frontPorts.get(1));
        MirrorCommand.succeed(mirror, "promote", "old", "--quiet-seconds", "2");

        finish();
    }

    private void begin(Source kind, boolean hasOneAddress) throws IOException {
        front = new OneAddress();
        front.leadTo(frontPorts.get(0));
        TargetSettings old = behindFront("source", frontPorts.get(0), kind == Source.KAFKA);
        source = switch (kind) {
            case KAFKA -> TargetKind.REFERENCE.create(old);
            case KAFKA_WITH_ZOOKEEPER -> new ZooKeeperKafka(ReferenceJvm.KAFKA_2_8, old);
            case OTTLA -> TargetKind.OTTLA.create(old);
        };
        mirror = TargetKind.OTTLA.create(behindFront("mirror", frontPorts.get(1), false)
                .with("ottla.mirror.old.bootstrap.servers", source.bootstrap()));
        mirror.launch();
        source.start();
        mirror.awaitReady();
        Clients.createTopic(source, Applications.TOPIC, Applications.PARTITIONS, Map.of());
        try (Admin admin = Clients.admin(source)) {
            var first = PARTITIONS.stream().collect(Collectors.toMap(name -> name, name -> new OffsetAndMetadata(0)));
            Clients.ask(() ->
                    admin.alterConsumerGroupOffsets(Applications.GROUP, first).all());
        }
        applications.start(hasOneAddress ? front.address() : source.bootstrap());
        applications.awaitProgress();
        MirrorCommand.succeed(mirror, "start", "old", "--topics", Applications.TOPIC);
        Await.until(Duration.ofMinutes(2), () -> "the group's offsets", this::hasOffsets);
        applications.awaitProgress();
    }

    /** A broker with a second listener, which it advertises at the shared address. */
    private TargetSettings behindFront(String name, int frontPort, boolean hasController) {
        TargetSettings plain = TargetSettings.in(folder.resolve(name));
        String direct = "PLAINTEXT://" + plain.host() + ":" + plain.port();
        String controller = hasController ? ",CONTROLLER://" + plain.host() + ":" + plain.controllerPort() : "";
        return plain.with("listeners", direct + ",FRONT://" + plain.host() + ":" + frontPort + controller)
                .with("advertised.listeners", direct + ",FRONT://" + front.address())
                .with("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,FRONT:PLAINTEXT,CONTROLLER:PLAINTEXT")
                .with("inter.broker.listener.name", "PLAINTEXT")
                .with("auto.create.topics.enable", "false");
    }

    private boolean hasOffsets() {
        try (Admin admin = Clients.admin(mirror)) {
            var offsets = Clients.ask(
                    () -> admin.listConsumerGroupOffsets(Applications.GROUP).partitionsToOffsetAndMetadata());
            return offsets.keySet().containsAll(PARTITIONS);
        }
    }

    private void finish() throws InterruptedException {
        applications.awaitProgress();
        Set<String> sent = Set.copyOf(applications.acknowledged.keySet());
        Await.until(
                Duration.ofMinutes(2),
                () -> "the group to get each record",
                () -> Set.copyOf(applications.consumed).containsAll(sent));
        applications.stop();
        assertThat(applications.failures).isEmpty();
        assertThat(Collections.disjoint(applications.consumed, applications.aborted))
                .as("no aborted record was consumed")
                .isTrue();
        checkLog(mirror);
    }

    private void checkLog(Target broker) {
        Map<String, String> places = new HashMap<>();
        try (var consumer = Clients.consumer(broker, Map.of("isolation.level", "read_committed"))) {
            consumer.assign(PARTITIONS);
            consumer.seekToBeginning(PARTITIONS);
            Map<TopicPartition, Long> ends;
            try (Admin admin = Clients.admin(broker)) {
                var latest = PARTITIONS.stream().collect(Collectors.toMap(name -> name, name -> OffsetSpec.latest()));
                ends = Clients.ask(() -> admin.listOffsets(latest).all()).entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, each -> each.getValue().offset()));
            }
            while (PARTITIONS.stream().anyMatch(name -> consumer.position(name) < ends.get(name))) {
                for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(100))) {
                    assertThat(places.put(record.value(), Applications.place(record.partition(), record.offset())))
                            .as("an earlier place of %s", record.value())
                            .isNull();
                }
            }
        }
        applications.acknowledged.forEach(
                (value, place) -> assertThat(places.get(value)).as(value).isEqualTo(place));
        assertThat(Collections.disjoint(places.keySet(), applications.aborted))
                .as("no aborted record is read")
                .isTrue();
    }

    private void handOverToKafka(boolean isKilled) throws InterruptedException {
        source.close();
        if (isKilled) {
            mirror.kill();
        } else {
            assertThat(mirror.stop()).isZero();
        }
        mirror = TargetKind.REFERENCE.create(
                TargetSettings.in(folder.resolve("kafka")).withDataFolder(mirror.dataFolder()));
        mirror.start();
        applications.start(mirror.bootstrap());
        finish();
    }
}

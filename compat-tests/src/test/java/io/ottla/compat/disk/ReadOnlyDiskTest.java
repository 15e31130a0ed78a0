package io.ottla.compat.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.Await;
import io.ottla.testkit.SmallDisk;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * One of two data folders is on a disk that becomes read-only under load. An ext4 disk can do so after an I/O error.
 * The folder goes offline, its partition loses its leader, and the broker serves the other folder. A restart changes
 * nothing about that. After a repair and a restart, both folders have their acknowledged records. Only records that the
 * failing disk took after the error may be missing.
 */
class ReadOnlyDiskTest {
    private static final int PARTITIONS = 2;
    private static final int BEFORE = 20;

    private final Acknowledged acknowledged = new Acknowledged();

    @TempDir
    private Path temporary;

    @ParameterizedTest
    @MethodSource("io.ottla.compat.OwnTarget#kinds")
    void theFolderGoesOfflineAndKeepsItsRecords(TargetKind kind) throws Exception {
        Optional<SmallDisk> mounted = SmallDisk.mount(temporary, 48 << 20);
        assumeTrue(mounted.isPresent(), SmallDisk.MISSING);
        try (SmallDisk disk = mounted.get()) {
            assumeTrue(disk.canFail(), "this machine cannot make a disk read-only by force");
            TargetSettings settings = TargetSettings.in(temporary.resolve("work"));
            Path failing = disk.folder().resolve("data");
            try (Target target = kind.create(settings.with("log.dirs", settings.dataFolder() + "," + failing)
                    .with("metadata.log.dir", settings.dataFolder().toString()))) {
                target.start();
                // With an fsync for each record, every acknowledged record is on the disk before it fails.
                Clients.createTopic(target, "spread", PARTITIONS, Map.of("flush.messages", "1"));
                TopicPartition onFailing = Folders.partitionsIn(target, failing, "spread", PARTITIONS)
                        .getFirst();
                TopicPartition onGood = Folders.partitionsIn(target, settings.dataFolder(), "spread", PARTITIONS)
                        .getFirst();
                failUnderLoad(target, disk, onFailing);
                Await.until(
                        Duration.ofSeconds(30),
                        () -> failing + " to be offline",
                        () -> Folders.of(target, failing).error() instanceof KafkaStorageException);
                expectOnlyOneLeader(target, onGood);

                target.stop();
                target.start();
                expectOnlyOneLeader(target, onGood);

                target.stop();
                disk.mountAgain();
                target.start();
                for (TopicPartition partition : List.of(onFailing, onGood)) {
                    acknowledged.verify(target, partition);
                }
                try (Producer<String, String> producer = Clients.producer(target, Map.of())) {
                    acknowledged.send(producer, onFailing);
                }
            }
        }
    }

    /** Waits until {@code served} is the only partition of its topic with a leader, and writes to it. */
    private void expectOnlyOneLeader(Target target, TopicPartition served) throws Exception {
        try (Admin admin = Clients.admin(target)) {
            Await.until(
                    Duration.ofSeconds(30),
                    () -> "only " + served + " to have a leader",
                    () -> withLeader(admin, served.topic()).equals(List.of(served.partition())));
        }
        try (Producer<String, String> producer = Clients.producer(target, Map.of())) {
            acknowledged.send(producer, served);
        }
    }

    private static List<Integer> withLeader(Admin admin, String topic) {
        return Clients.get(admin.describeTopics(List.of(topic)).allTopicNames()).get(topic).partitions().stream()
                .filter(partition ->
                        partition.leader() != null && !partition.leader().isEmpty())
                .map(TopicPartitionInfo::partition)
                .toList();
    }

    /**
     * Makes the disk fail while records are written. Records that are acknowledged after the failure may be lost,
     * because an fsync on ext4 may then succeed without writing anything. This comes from the kernel, not from the
     * broker. It was seen with Linux 6.18.
     */
    private void failUnderLoad(Target target, SmallDisk disk, TopicPartition partition) throws Exception {
        AtomicReference<Throwable> refusal = new AtomicReference<>();
        try (Producer<String, String> producer =
                Clients.producer(target, Map.of("retries", 0, "enable.idempotence", false))) {
            for (int i = 0; i < BEFORE; i++) {
                acknowledged.send(producer, partition);
            }
            Thread load = new Thread(() -> {
                try {
                    refusal.set(acknowledged.sendUntilRefused(producer, partition));
                } catch (InterruptedException | AssertionError e) {
                    refusal.set(e);
                }
            });
            load.start();
            int before = acknowledged.count(partition);
            disk.fail();
            load.join();
            acknowledged.expectOnly(partition, before);
        }
        if (target.kind() == TargetKind.REFERENCE) {
            // Kafka's error differs from run to run.
            assertThat(refusal.get()).isInstanceOfAny(KafkaStorageException.class, UnknownServerException.class);
        } else {
            assertThat(refusal.get()).isInstanceOf(KafkaStorageException.class);
        }
    }
}

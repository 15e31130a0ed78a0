package io.ottla.compat.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.Await;
import io.ottla.testkit.SmallDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * One of two data folders is on a disk that fills up. The broker refuses records for the partitions in that folder, and
 * serves everything else. When the disk has room again, these partitions accept records without a restart. Kafka gives
 * the same error, but takes the folder offline until a restart.
 */
class FullDiskTest {
    private static final int PARTITIONS = 4;
    private static final int FILLER_BYTES = 12 << 20;
    private static final Map<String, Object> WITHOUT_RETRIES = Map.of("retries", 0, "enable.idempotence", false);

    private final Acknowledged acknowledged = new Acknowledged();

    @TempDir
    private Path temporary;

    @ParameterizedTest
    @MethodSource("io.ottla.compat.OwnTarget#kinds")
    void recordsAreRefusedUntilThereIsRoomAgain(TargetKind kind) throws Exception {
        Optional<SmallDisk> mounted = SmallDisk.mount(temporary, 32 << 20);
        assumeTrue(mounted.isPresent(), SmallDisk.MISSING);
        try (SmallDisk disk = mounted.get()) {
            TargetSettings settings = TargetSettings.in(temporary.resolve("work"));
            Path small = disk.folder().resolve("data");
            Path filler = disk.folder().resolve("filler");
            Files.write(filler, new byte[FILLER_BYTES]);
            try (Target target = kind.create(settings.with("log.dirs", settings.dataFolder() + "," + small)
                    .with("metadata.log.dir", settings.dataFolder().toString()))) {
                target.start();
                Clients.createTopic(target, "spread", PARTITIONS, Map.of());
                List<TopicPartition> onSmall = Folders.partitionsIn(target, small, "spread", PARTITIONS);
                fillUp(target, onSmall);
                if (kind == TargetKind.OTTLA) {
                    sendUntilRefused(target, onSmall.getLast());
                    assertThat(Folders.of(target, small).error()).isNull();
                    verify(target, onSmall);
                    writeToTheLargeDisk(target, settings.dataFolder());
                    Files.delete(filler);
                    writeToTheSmallDisk(target, onSmall);
                } else {
                    Await.until(
                            Duration.ofMinutes(1),
                            () -> small + " to be offline",
                            () -> Folders.of(target, small).error() instanceof KafkaStorageException);
                    Files.delete(filler);
                }

                target.stop();
                target.start();
                verify(target, onSmall);
            }
        }
    }

    private void fillUp(Target target, List<TopicPartition> onSmall) throws Exception {
        assertThat(onSmall).hasSize(PARTITIONS / 2);
        try (Producer<String, String> producer = Clients.producer(target, WITHOUT_RETRIES)) {
            for (TopicPartition partition : onSmall) {
                acknowledged.send(producer, partition);
            }
        }
        sendUntilRefused(target, onSmall.getFirst());
    }

    private void sendUntilRefused(Target target, TopicPartition partition) throws Exception {
        try (Producer<String, String> producer = Clients.producer(target, WITHOUT_RETRIES)) {
            assertThat(acknowledged.sendUntilRefused(producer, partition)).isInstanceOf(KafkaStorageException.class);
        }
    }

    private void writeToTheLargeDisk(Target target, Path large) throws Exception {
        List<TopicPartition> onLarge = Folders.partitionsIn(target, large, "spread", PARTITIONS);
        assertThat(onLarge).hasSize(PARTITIONS / 2);
        // A broker that ignores full disks would put half of these partitions on the small disk.
        Clients.createTopic(target, "after", PARTITIONS, Map.of());
        try (Producer<String, String> producer = Clients.producer(target, WITHOUT_RETRIES)) {
            for (int i = 0; i < 20; i++) {
                acknowledged.send(producer, onLarge.getFirst());
            }
            for (int partition = 0; partition < PARTITIONS; partition++) {
                acknowledged.send(producer, new TopicPartition("after", partition));
            }
        }
        acknowledged.verify(target, onLarge.getFirst());
    }

    /** Writes with a default producer, which is idempotent and retries. */
    private void writeToTheSmallDisk(Target target, List<TopicPartition> onSmall) throws Exception {
        try (Producer<String, String> producer = Clients.producer(target, Map.of())) {
            for (int i = 0; i < 20; i++) {
                for (TopicPartition partition : onSmall) {
                    acknowledged.send(producer, partition);
                }
            }
        }
        verify(target, onSmall);
    }

    private void verify(Target target, List<TopicPartition> partitions) throws Exception {
        for (TopicPartition partition : partitions) {
            acknowledged.verify(target, partition);
        }
    }
}

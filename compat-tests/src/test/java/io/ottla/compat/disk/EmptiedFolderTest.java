package io.ottla.compat.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.OwnTarget;
import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartitionReplica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that a broker with a small heap can move all replicas of a data folder to another folder at once. Together,
 * their records are far larger than the heap.
 */
@Tag("long")
class EmptiedFolderTest {
    private static final String TOPIC = "topic";
    private static final int PARTITIONS = 100;
    private static final int RECORDS = 3;
    private static final String VALUE = "x".repeat(500_000);

    @TempDir
    private Path temporary;

    static Stream<TargetKind> kinds() {
        return OwnTarget.kinds().filter(kind -> kind == TargetKind.OTTLA);
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void allReplicasMoveWithTheSmallestHeap(TargetKind kind) {
        TwoFolders folders = TwoFolders.in(temporary);
        try (Target target = kind.create(folders.settings().withOttlaHeap("48m"));
                Admin admin = startedWithAdmin(target)) {
            Clients.createTopic(target, TOPIC, PARTITIONS, Map.of());
            try (Producer<String, String> producer = Clients.producer(target, Map.of())) {
                for (int i = 0; i < RECORDS * PARTITIONS; i++) {
                    producer.send(new ProducerRecord<>(TOPIC, i % PARTITIONS, "key", VALUE));
                }
            }
            moveAll(target, admin, folders.first());
            moveAll(target, admin, folders.second());
            assertThat(target.isRunning()).isTrue();
        }
    }

    private static Admin startedWithAdmin(Target target) {
        target.start();
        return Clients.admin(target);
    }

    private static void moveAll(Target target, Admin admin, Path folder) {
        Clients.get(admin.alterReplicaLogDirs(IntStream.range(0, PARTITIONS)
                        .boxed()
                        .collect(Collectors.toMap(
                                partition -> new TopicPartitionReplica(TOPIC, partition, 1),
                                partition -> folder.toString())))
                .all());
        Await.until(
                Duration.ofMinutes(3),
                () -> "all replicas to be in " + folder,
                () -> Folders.of(target, folder).replicaInfos().entrySet().stream()
                                .filter(replica -> replica.getKey().topic().equals(TOPIC)
                                        && !replica.getValue().isFuture())
                                .count()
                        == PARTITIONS);
    }
}

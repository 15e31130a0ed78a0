package io.ottla.compat.badinput;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.OwnTarget;
import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** With the smallest heap that the docs allow, huge records and requests do not stop the broker. */
class SmallHeapTest {
    private static final String SMALLEST_HEAP = "48m";
    private static final Duration PATIENCE = Duration.ofMinutes(4);
    private static final int LARGE_BYTES = 29_500_000;
    private static final int OFFSET_FETCH_OF_GROUPS = 9;

    @TempDir
    private Path temporary;

    static Stream<TargetKind> kinds() {
        return OwnTarget.kinds().filter(kind -> kind == TargetKind.OTTLA);
    }

    private Target start(TargetKind kind) {
        Target target = kind.create(TargetSettings.in(temporary)
                .with("log.cleaner.backoff.ms", "100")
                .withOttlaHeap(SMALLEST_HEAP));
        target.start();
        return target;
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void recordsOfMoreThanHalfTheHeapAreStoredAndCompacted(TargetKind kind) {
        try (Target target = start(kind)) {
            Map<String, String> configs = Map.of(
                    "cleanup.policy", "compact",
                    "max.message.bytes", "30000000",
                    "segment.bytes", "31000000",
                    "min.cleanable.dirty.ratio", "0.01");
            Clients.createTopic(target, "large", 1, configs);
            Map<String, Object> roomy = Map.of("max.request.size", 30_000_000, "buffer.memory", 64_000_000L);
            try (Producer<String, String> producer = Clients.producer(target, roomy)) {
                for (String key : List.of("a", "a", "b")) {
                    producer.send(new ProducerRecord<>("large", key, "x".repeat(LARGE_BYTES)));
                    producer.flush();
                }
            }
            Await.until(
                    PATIENCE,
                    () -> "the first record to be compacted away",
                    () -> offsets(target).equals(List.of(1L, 2L)));
            assertThat(target.isRunning()).isTrue();
        }
    }

    private static List<Long> offsets(Target target) {
        TopicPartition partition = new TopicPartition("large", 0);
        try (Consumer<String, String> consumer =
                Clients.consumer(target, Map.of("max.partition.fetch.bytes", 1_000_000))) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            return Clients.poll(consumer, 2).stream()
                    .map(ConsumerRecord::offset)
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void aRequestAboutAMillionGroupsIsRefused(TargetKind kind) throws Exception {
        try (Target target = start(kind);
                Bystander bystander = new Bystander(target, "others")) {
            List<OffsetFetchRequestGroup> groups = IntStream.range(0, 1_000_000)
                    .mapToObj(group -> new OffsetFetchRequestGroup()
                            .setGroupId("g" + group)
                            .setTopics(List.of()))
                    .toList();
            try (RawConnection connection = new RawConnection(target)) {
                connection.sendFrame(Requests.frame(
                        ApiKeys.OFFSET_FETCH, OFFSET_FETCH_OF_GROUPS, new OffsetFetchRequestData().setGroups(groups)));
                assertThat(connection.receiveFrame()).isEmpty();
            }
            bystander.work();
        }
    }
}

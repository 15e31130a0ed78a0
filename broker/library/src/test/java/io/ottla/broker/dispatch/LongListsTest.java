package io.ottla.broker.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests lists that the coordinators make in several rounds. */
@Tag("full")
@Timeout(300)
class LongListsTest {
    /** Some names begin with others, such as n1 and n10. */
    private static final List<String> NAMES =
            IntStream.range(0, 4_300).mapToObj(index -> "n" + index).toList();

    @Test
    void eachGroupAndEachTransactionalIdIsListedOnce() throws ExecutionException, InterruptedException {
        Settings settings = Settings.builder()
                .temporaryData()
                .set("listeners", "PLAINTEXT://localhost:0")
                .set("offsets.topic.num.partitions", "50")
                .set("transaction.state.log.num.partitions", "1")
                .build();
        try (Ottla broker = Ottla.start(settings);
                Admin admin = Admin.create(
                        Map.of("bootstrap.servers", broker.bootstrapServers(), "default.api.timeout.ms", 240_000))) {
            admin.createTopics(List.of(new NewTopic("t", 1, (short) 1))).all().get();
            var offsets = Map.of(new TopicPartition("t", 0), new OffsetAndMetadata(0));
            for (int first = 0; first < NAMES.size(); first += 100) {
                List<String> some = NAMES.subList(first, first + 100);
                KafkaFuture.allOf(some.stream()
                                .map(name -> admin.alterConsumerGroupOffsets(name, offsets)
                                        .all())
                                .toArray(KafkaFuture<?>[]::new))
                        .get();
                admin.fenceProducers(some).all().get();
            }

            assertThat(admin.listGroups().all().get().stream()
                            .map(GroupListing::groupId)
                            .sorted())
                    .containsExactlyElementsOf(NAMES.stream().sorted().toList());
            assertThat(admin.listTransactions().all().get().stream()
                            .map(TransactionListing::transactionalId)
                            .sorted())
                    .containsExactlyElementsOf(NAMES.stream().sorted().toList());
        }
    }
}

package io.ottla.compat.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;

/**
 * The work of a {@link ConfirmedLoad} that a cluster has acknowledged.
 *
 * @param records their keys
 * @param offset the group's last commit
 * @param transactions the keys of the committed ones
 */
record Confirmed(Set<String> records, long offset, Set<String> transactions) {

    void assertAllAreKept(String bootstrap) {
        assertThat(lostRecords(bootstrap)).as("lost records").isEmpty();
        assertThat(lostCommits(bootstrap)).as("lost commits of offsets").isZero();
        assertThat(lostTransactions(bootstrap)).as("lost transactions").isEmpty();
    }

    @Override
    public String toString() {
        return records.size() + " records, " + offset + " commits of offsets, " + transactions.size() + " transactions";
    }

    List<String> lostRecords(String bootstrap) {
        return missing(records, keys(bootstrap, ConfirmedLoad.RECORDS));
    }

    private long lostCommits(String bootstrap) {
        try (Admin admin = Clients.admin(bootstrap)) {
            OffsetAndMetadata found = Clients.ask(() ->
                            admin.listConsumerGroupOffsets(ConfirmedLoad.GROUP).partitionsToOffsetAndMetadata())
                    .get(ConfirmedLoad.RECORDS.getFirst());
            return Math.max(0, offset - (found == null ? 0 : found.offset()));
        }
    }

    /** Ends the open transaction. Fails if an aborted one shows, or only a part of one. */
    private List<String> lostTransactions(String bootstrap) {
        try (Producer<String, String> successor = Clients.producer(bootstrap, ConfirmedLoad.TRANSACTIONAL)) {
            successor.initTransactions();
        }
        List<String> first = keys(bootstrap, List.of(ConfirmedLoad.PAIR.getFirst()));
        assertThat(keys(bootstrap, List.of(ConfirmedLoad.PAIR.getLast())))
                .isEqualTo(first)
                .doesNotContain(ConfirmedLoad.ABORTED);
        return missing(transactions, first);
    }

    private static List<String> missing(Set<String> expected, List<String> found) {
        Set<String> distinct = new HashSet<>(found);
        assertThat(found.size() - distinct.size()).as("doubled records").isZero();
        return expected.stream().filter(key -> !distinct.contains(key)).sorted().toList();
    }

    private static List<String> keys(String bootstrap, List<TopicPartition> partitions) {
        List<String> keys = new ArrayList<>();
        try (Consumer<String, String> uncommitted = Clients.consumer(bootstrap, Map.of());
                Consumer<String, String> reader = Clients.consumer(
                        bootstrap, Map.of("isolation.level", "read_committed", "fetch.max.wait.ms", 50))) {
            Map<TopicPartition, Long> ends = uncommitted.endOffsets(partitions, ConfirmedLoad.PATIENCE);
            reader.assign(partitions);
            partitions.forEach(partition -> reader.seek(partition, 0));
            Await.until(ConfirmedLoad.PATIENCE, () -> "the records up to " + ends, () -> {
                reader.poll(Duration.ofMillis(100)).forEach(record -> keys.add(record.key()));
                return partitions.stream().allMatch(one -> reader.position(one) >= ends.get(one));
            });
        }
        return keys;
    }
}

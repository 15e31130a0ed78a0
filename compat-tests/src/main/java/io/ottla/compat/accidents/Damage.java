package io.ottla.compat.accidents;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;

/** Accidents in which the files of one node are damaged, and that node then leads. */
final class Damage {

    private static final TopicPartition FIRST = Numbers.PARTITIONS.getFirst();
    private static final List<TopicPartition> INTERNAL =
            List.of(new TopicPartition("__consumer_offsets", 0), new TopicPartition("__transaction_state", 0));
    private static final String GROUP = "readers";
    private static final long LAST_COMMIT = 90;

    private Damage() {}

    /** Returns the time that a consumer needs for all records. */
    static Optional<Duration> deletedSegment(ThreeNodes nodes, int number) throws Exception {
        nodes.numbers().write(2_500);
        nodes.stop(2);
        nodes.log(2, FIRST).deleteSegment(number);
        nodes.start(2);
        nodes.awaitInSync();
        nodes.stop(1);
        nodes.start(1);
        return nodes.numbers().read().pause();
    }

    /** Returns the time that a consumer needs for all records. */
    static Optional<Duration> flippedRecord(ThreeNodes nodes) throws Exception {
        flipAtLeader(nodes, StoredLog.RECORDS_AT);
        return nodes.numbers().read().pause();
    }

    /** Returns the time until an empty follower has copied the log. */
    static Optional<Duration> flippedBeforeCopy(ThreeNodes nodes, int place) throws Exception {
        flipAtLeader(nodes, place);
        nodes.stop(2);
        nodes.lose(nodes.log(2, FIRST).folder());
        nodes.start(2);
        return nodes.patience().time(nodes::areInSync);
    }

    private static void flipAtLeader(ThreeNodes nodes, int place) throws IOException, InterruptedException {
        nodes.stop(1);
        nodes.log(1, FIRST).flipBit(place);
        nodes.start(1);
        nodes.awaitInSync();
        nodes.letFirstLead(FIRST);
    }

    /** Returns the time until both coordinators answer. It is empty if the group was ever told an older offset. */
    static Optional<Duration> flippedCoordinators(ThreeNodes nodes) throws Exception {
        for (long offset : List.of(10L, LAST_COMMIT)) {
            nodes.patience().await("a commit", () -> commit(nodes, offset));
        }
        nodes.patience().await("a transaction", () -> transact(nodes));
        for (TopicPartition partition : INTERNAL) {
            nodes.letFirstLead(partition);
        }
        nodes.stop(2);
        for (TopicPartition partition : INTERNAL) {
            nodes.log(2, partition).flipBit(StoredLog.RECORDS_AT);
        }
        nodes.start(2);
        nodes.awaitInSync();
        nodes.stop(1);

        Set<Long> told = new HashSet<>();
        Optional<Duration> time = nodes.patience().time(() -> {
            OffsetAndMetadata committed = nodes.admin()
                    .listConsumerGroupOffsets(GROUP)
                    .partitionsToOffsetAndMetadata()
                    .get()
                    .get(FIRST);
            told.add(committed == null ? -1 : committed.offset());
            return transact(nodes);
        });
        nodes.operator().finds("broker-down", 1);
        nodes.start(1);
        return told.equals(Set.of(LAST_COMMIT)) ? time : Optional.empty();
    }

    private static boolean commit(ThreeNodes nodes, long offset) throws ExecutionException, InterruptedException {
        nodes.admin()
                .alterConsumerGroupOffsets(GROUP, Map.of(FIRST, new OffsetAndMetadata(offset)))
                .all()
                .get();
        return true;
    }

    private static boolean transact(ThreeNodes nodes) throws InterruptedException {
        Producer<Long, byte[]> producer =
                nodes.numbers().producer(Map.of("transactional.id", "writer", "max.block.ms", 10_000));
        try {
            producer.initTransactions();
            producer.beginTransaction();
            boolean isSent = nodes.numbers().send(producer, 1);
            producer.commitTransaction();
            return isSent;
        } finally {
            producer.close(Duration.ZERO);
        }
    }
}

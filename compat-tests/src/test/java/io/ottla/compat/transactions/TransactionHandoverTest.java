package io.ottla.compat.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.FolderOwner;
import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that Ottla and Kafka can take over each other's transactions. Brokers of both use one data folder in turn. Each
 * broker leaves committed, aborted and open transactions there. The next broker must find them unchanged. The producer
 * of an open transaction then ends it on the next broker.
 */
@Tag("long")
class TransactionHandoverTest {
    private static final int WIDE_PARTITIONS = 30;
    private static final TopicPartition OFFSET = new TopicPartition("topic", 0);

    @TempDir
    private Path folder;

    private final List<String> expected = new ArrayList<>();
    private final List<String> wideExpected = new ArrayList<>();

    @ParameterizedTest
    @MethodSource("io.ottla.compat.FolderOwner#handovers")
    void eachBrokerEndsTheOpenTransactionsOfThePreviousOne(List<FolderOwner> chain, boolean killed) throws Exception {
        TargetSettings settings = TargetSettings.in(folder).with("offsets.topic.num.partitions", "2");
        Producer<String, String> left = null;
        try {
            for (int step = 0; step < chain.size(); step++) {
                try (Target target = chain.get(step).create(settings)) {
                    target.start();
                    if (step == 0) {
                        Clients.createTopic(target, "topic", 1, Map.of());
                        Clients.createTopic(target, "wide", WIDE_PARTITIONS, Map.of());
                    } else {
                        takeOver(target, left, step);
                    }
                    left = leave(target, step, killed);
                    if (killed) {
                        target.kill();
                    } else {
                        target.stop();
                    }
                }
            }
        } finally {
            if (left != null) {
                left.close(Duration.ZERO);
            }
        }
    }

    /**
     * Leaves a committed, an aborted and an open transaction. Before a kill, also leaves a transaction that is still
     * ending on many partitions.
     */
    private Producer<String, String> leave(Target target, int step, boolean killed) throws Exception {
        try (Producer<String, String> producer = Transactional.ready(target, "ended")) {
            producer.beginTransaction();
            producer.send(Transactional.record("topic", 0, "committed-" + step)).get();
            producer.commitTransaction();
            expected.add("committed-" + step);
            producer.beginTransaction();
            producer.send(Transactional.record("topic", 0, "aborted-" + step)).get();
            producer.abortTransaction();
        }
        Producer<String, String> open = Transactional.producer(
                target, "open", Map.of("transaction.timeout.ms", 600_000, "max.block.ms", 60_000));
        open.initTransactions();
        open.beginTransaction();
        open.send(Transactional.record("topic", 0, "open-" + step)).get();
        try (Consumer<String, String> withoutMember = Clients.consumer(target, Map.of("group.id", "group"))) {
            open.sendOffsetsToTransaction(
                    Map.of(OFFSET, new OffsetAndMetadata(100 + step)), withoutMember.groupMetadata());
        }
        if (killed) {
            try (Producer<String, String> wide = Transactional.ready(target, "wide")) {
                wide.beginTransaction();
                for (int partition = 0; partition < WIDE_PARTITIONS; partition++) {
                    Transactional.send(wide, "wide", partition, "wide-" + step);
                }
                wide.commitTransaction();
                wideExpected.add("wide-" + step);
                target.kill();
                wide.close(Duration.ZERO);
            }
        }
        return open;
    }

    /** The producer of the open transaction continues it on the next broker. */
    private void takeOver(Target target, Producer<String, String> open, int step) {
        try (Admin admin = Clients.admin(target)) {
            awaitState(admin, "open", TransactionState.ONGOING);
            awaitState(admin, "ended", TransactionState.COMPLETE_ABORT);
            assertThat(Transactional.committed(target, "topic")).containsExactlyElementsOf(expected);
            if (step % 2 == 1) {
                open.commitTransaction();
                expected.add("open-" + (step - 1));
            } else {
                open.abortTransaction();
            }
            open.close();
            awaitDecided(admin, OFFSET);
            assertThat(Transactional.committed(target, "topic")).containsExactlyElementsOf(expected);
            // After an abort, the offset from the previous transaction still counts.
            assertThat(committedOffset(admin)).isEqualTo(step % 2 == 1 ? 100L + step - 1 : 100L + step - 2);
        }
        assertWide(target);
    }

    private static void awaitState(Admin admin, String transactionalId, TransactionState state) {
        TransactionState[] found = new TransactionState[1];
        Await.until(Transactional.SOON, () -> transactionalId + " to be " + state + "; it is " + found[0], () -> {
            found[0] = Clients.get(
                            admin.describeTransactions(List.of(transactionalId)).description(transactionalId))
                    .state();
            return found[0] == state;
        });
    }

    private static void awaitDecided(Admin admin, TopicPartition partition) {
        Await.until(
                Transactional.SOON,
                () -> partition + " to be decided",
                () -> Transactional.end(admin, partition, IsolationLevel.READ_COMMITTED)
                        == Transactional.end(admin, partition, IsolationLevel.READ_UNCOMMITTED));
    }

    private static long committedOffset(Admin admin) {
        var stable = new ListConsumerGroupOffsetsOptions().requireStable(true);
        Supplier<OffsetAndMetadata> committed = () -> Clients.get(
                        admin.listConsumerGroupOffsets("group", stable).partitionsToOffsetAndMetadata())
                .get(OFFSET);
        // The admin client leaves the partition out until the marker has arrived.
        Await.until(Transactional.SOON, () -> "a stable offset", () -> committed.get() != null);
        return committed.get().offset();
    }

    private void assertWide(Target target) {
        try (Admin admin = Clients.admin(target);
                Consumer<String, String> consumer = Transactional.consumer(target, "read_committed")) {
            for (int partition = 0; partition < WIDE_PARTITIONS; partition++) {
                TopicPartition name = new TopicPartition("wide", partition);
                awaitDecided(admin, name);
                assertThat(Transactional.read(consumer, name)).containsExactlyElementsOf(wideExpected);
            }
        }
    }
}

package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.producer.ProducerView;
import io.ottla.storage.segment.AbortedTransaction;
import io.ottla.testkit.Guarantee;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.RecordBatch;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The operator gives up batches that all replicas have lost. The transactions around them keep their outcomes. */
@Tag("full")
@Guarantee("given-up-range")
class GivenUpMarkerTest {
    private static final long FIRST_PRODUCER_ID = 1L << 41;
    private static final OffsetRange ALL_OFFSETS = new OffsetRange(0, 100);

    /**
     * A script has one word for each offset of the first segment. {@code a} is a record of the producer a, {@code a+} and
     * {@code a-} are its markers that commit and abort, and {@code .} is a plain record. A word with {@code !} is damaged.
     *
     * @param aborted the first offsets of the aborted transactions
     * @param open the first offsets of the open transactions
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a a-! a a+ .                | 3 | 0   | ''
            a a-!                       | 3 | 0   | ''
            a a+! a a- .                | 3 | 2   | ''
            a a+! a a- .                | 1 | 2   | ''
            a a+! .                     | 3 | ''  | ''
            a a+!                       | 3 | ''  | ''
            a a+!                       | 1 | ''  | ''
            a b b+! a-!                 | 3 | 0   | ''
            a .!                        | 3 | ''  | 0
            a a+! a .                   | 3 | ''  | 2
            a .! a a- .                 | 3 | 0   | ''
            a .! a .                    | 3 | ''  | 0
            a b b+! a+ b b- a a- .      | 3 | 4 6 | ''
            a b c b-! c+! a+! a c a- .  | 3 | 1 6 | 7
            a a+! a! a a- a a-! a a+ .  | 3 | 3 5 | ''
            a .! a a+! a a- .           | 3 | 4   | ''
            a .! a a-! a a+ .           | 3 | 0   | ''
            """)
    void eachTransactionKeepsItsOutcome(String script, int replicaCount, String aborted, String open) {
        try (ScriptedPartition partition = new ScriptedPartition(1)) {
            List<Integer> replicas = ScriptedPartition.ALL.subList(0, replicaCount);
            List<String> words = List.of(script.split(" "));
            partition.create(replicas);
            partition.configure("min.insync.replicas", "1");
            append(partition, words);
            closeSegment(partition);
            replicas.forEach(node -> damage(partition, node, words));
            replicas.forEach(partition::awaitDamage);

            giveUp(partition, replicas);

            for (int node : replicas) {
                assertOutcomes(partition, node, aborted, open);
                partition.restart(node, () -> {});
                assertOutcomes(partition, node, aborted, open);
            }
        }
    }

    /** The starts read the producers from the damaged segment, and so take two transactions for one. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a a+! a a- .                | 2   | ''
            a a+! a .                   | ''  | 2
            a a-! a a+ .                | 0   | ''
            a .! a a- .                 | 0   | ''
            a .! a .                    | ''  | 0
            """)
    void eachTransactionKeepsItsOutcomeAfterACrash(String script, String aborted, String open) {
        try (ScriptedPartition partition = new ScriptedPartition(1)) {
            List<String> words = List.of(script.split(" "));
            append(partition, words);
            partition.cluster.hosts().forEach(SimulatedHost::kill);
            ScriptedPartition.ALL.forEach(node -> damage(partition, node, words));
            partition.cluster.hosts().forEach(SimulatedHost::start);
            ScriptedPartition.ALL.forEach(partition::start);
            ScriptedPartition.ALL.forEach(partition::awaitDamage);

            giveUp(partition, ScriptedPartition.ALL);

            ScriptedPartition.ALL.forEach(node -> assertOutcomes(partition, node, aborted, open));
        }
    }

    /**
     * Node 2 is down from {@code stop} on, and later delivers the first record to the repair. After a crash, node 1 starts
     * without that record, so its index and its snapshot do not show where the transaction began.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a! stop .! a- .             | true  | 0   | ''
            a! stop .! a a- .           | true  | 0   | ''
            a! stop .! .                | true  | ''  | 0
            a! stop .! a .              | true  | ''  | 0
            a! stop .! a+ .             | true  | ''  | ''
            a! stop a-! a a+ .          | true  | 0   | ''
            a! stop a+! a a- .          | true  | 2   | ''
            a! stop a+! a! a- .         | true  | ''  | ''
            a! stop a+! .               | false | ''  | ''
            a! stop .! a- .             | false | 0   | ''
            """)
    void aTransactionThatAStartHasMissedKeepsItsOutcome(String script, boolean crashes, String aborted, String open) {
        try (ScriptedPartition partition = new ScriptedPartition(1)) {
            List<Integer> replicas = List.of(1, 2);
            List<String> words = List.of(script.split(" "));
            partition.create(replicas);
            partition.configure("min.insync.replicas", "1");
            append(partition, words);
            if (crashes) {
                partition.cluster.host(1).kill();
                damage(partition, 1, words);
                partition.start(1);
                partition.awaitDamage(1);
            } else {
                closeSegment(partition);
                damage(partition, 1, words);
                partition.awaitDamage(1);
                partition.restart(1, () -> {});
            }
            partition.start(2);
            partition.cluster.run(1_000);

            giveUp(partition, replicas);

            assertThat(partition.offsets(1)).contains(0L);
            assertOutcomes(partition, 1, aborted, open);
        }
    }

    /** The abort was in the second segment, so the first segment's index cannot tell that the transaction has committed. */
    @Test
    void aTransactionThatEndedInALostSegmentIsNotTakenForCommitted() {
        try (ScriptedPartition partition = new ScriptedPartition(1)) {
            partition.create(List.of(1, 2));
            append(partition, List.of("a", "roll", "a-"));
            closeSegment(partition);
            partition.cluster.host(2).kill();
            partition.restart(1, () -> partition.lose(1, 1));
            partition.awaitDamage(1);

            giveUp(partition, List.of(1));

            assertThat(partition.offsets(1)).contains(0L, 2L).doesNotContain(1L);
        }
    }

    private static void giveUp(ScriptedPartition partition, List<Integer> replicas) {
        partition.await("all logs are sound", () -> {
            partition.giveUp(ALL_OFFSETS);
            return replicas.stream()
                    .allMatch(node -> partition.log(node).repairs().due().isEmpty());
        });
    }

    private static void append(ScriptedPartition partition, List<String> words) {
        Map<Long, Integer> epochs = new HashMap<>();
        Map<Long, Integer> sequences = new HashMap<>();
        for (String word : words) {
            long producerId = FIRST_PRODUCER_ID + word.charAt(0);
            BatchBuilder record = new BatchBuilder().append(partition.nowMs(), new byte[] {1}, new byte[] {1});
            if (word.equals("roll")) {
                partition.onLeader(log -> log.roll(partition.nowMs()));
            } else if (word.equals("stop")) {
                partition.cluster.run(1_000);
                partition.node(2).stop();
                partition.await(
                        "node 2 has stopped", () -> partition.cluster.running(2).isEmpty());
            } else if (word.startsWith(".")) {
                partition.append(record);
            } else if (word.contains("+") || word.contains("-")) {
                sequences.remove(producerId);
                int epoch = epochs.merge(producerId, 1, Integer::sum);
                partition.append(partition.marker(producerId, epoch, word.contains("+")));
            } else {
                short epoch = epochs.getOrDefault(producerId, 0).shortValue();
                int sequence = sequences.merge(producerId, 1, Integer::sum) - 1;
                partition.append(record.producer(producerId, epoch, sequence).transactional());
            }
        }
    }

    private static void closeSegment(ScriptedPartition partition) {
        partition.onLeader(log -> log.roll(partition.nowMs()));
        partition.fill(4);
    }

    /** Changes three bytes of each batch, which is more than a repair can correct. */
    private static void damage(ScriptedPartition partition, int node, List<String> words) {
        partition.cluster.log().expectFindings();
        Path segment = partition.segments(node).getFirst();
        List<RecordBatch> batches = partition.files(node).batches(segment);
        List<String> ofBatches =
                words.stream().filter(word -> !word.equals("stop")).toList();
        int[] lost = IntStream.range(0, ofBatches.size())
                .filter(offset -> ofBatches.get(offset).endsWith("!"))
                .toArray();
        for (int offset : lost) {
            for (int inBatch : List.of(22, 50, 65)) {
                partition.files(node).flipBit(segment, 8L * (batches.get(offset).position() + inBatch) + 5);
            }
        }
    }

    private static void assertOutcomes(ScriptedPartition partition, int node, String aborted, String open) {
        assertThat(partition.log(node).abortedTransactions(0, ALL_OFFSETS.toOffset()))
                .as("the aborted transactions of node %d, with %s", node, partition.offsets(node))
                .extracting(AbortedTransaction::firstOffset)
                .containsExactlyElementsOf(offsetsIn(aborted));
        assertThat(partition.log(node).producers().inTransaction())
                .as("the open transactions of node %d, with %s", node, partition.offsets(node))
                .map(ProducerView::transactionFirstOffset)
                .map(first -> first.orElseThrow())
                .containsExactlyElementsOf(offsetsIn(open));
    }

    private static List<Long> offsetsIn(String text) {
        return Stream.of(text.split(" "))
                .filter(word -> !word.isEmpty())
                .map(Long::valueOf)
                .toList();
    }
}

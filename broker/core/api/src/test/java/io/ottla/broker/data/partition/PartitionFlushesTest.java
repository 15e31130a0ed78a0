package io.ottla.broker.data.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.SimulatedBroker;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * When many partitions roll their segments at the same time, their flushes take turns and hold few files open. A flush
 * that a producer waits for begins at once.
 */
class PartitionFlushesTest {
    private static final int PARTITIONS = 200;
    private static final int FILES_OF_A_FLUSH = 3;
    private static final int SAFE_PARTITIONS = 10;

    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final Requests requests = new Requests(broker);

    @BeforeEach
    void rollManySegmentsAtOnce() {
        broker.createTopic("many", PARTITIONS, "segment.ms", "60000");
        broker.createTopic("safe", SAFE_PARTITIONS, "flush.messages", "1");
        appendToEach();
        broker.settle();
        broker.advance(61_000);
        appendToEach();
        broker.turnShards();
    }

    private void appendToEach() {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            produce("many", partition);
        }
    }

    private void produce(String topic, int partition) {
        broker.send(
                requests.produce,
                Requests.PRODUCE,
                Requests.produceRequest(1, topic, partition, Records.batch(broker.nowMs(), "x")));
    }

    @Test
    void flushesHoldFewFilesOpen() {
        assertThat(broker.disk.openFiles())
                .isLessThanOrEqualTo(SimulatedBroker.OPEN_FILES + PartitionFlushes.AT_A_TIME * FILES_OF_A_FLUSH);
    }

    @Test
    void logsWithManyUnflushedSegmentsAreFlushedInStepsThatFitTheBudget() {
        for (int segment = 0; segment < 10; segment++) {
            broker.advanceShardsOnly(61_000);
            for (int partition = 0; partition < 2 * PartitionFlushes.AT_A_TIME; partition++) {
                produce("many", PARTITIONS - 1 - partition);
            }
            broker.turnShards();
        }

        broker.settle();

        assertThat(broker.partition("many", PARTITIONS - 1).log().recoveryPoint())
                .isEqualTo(11);
        assertThat(broker.disk.mostOpenFiles()).isLessThan(3 * SimulatedBroker.OPEN_FILES);
    }

    @Test
    void consumersGetRecordsWhileFlushesWaitForTheDisk() {
        for (int partition = 0; partition < SAFE_PARTITIONS; partition++) {
            produce("safe", partition);
        }
        broker.turnShards();

        var fetch = requests.sendFetch(Requests.fetchRequest("many", Requests.at(0, 1), Requests.at(1, 1)));
        broker.advanceShardsOnly(1_000);

        assertThat(fetch.response().responses().getFirst().partitions())
                .extracting(partition -> Records.values(partition.records()))
                .containsExactly(List.of("1:x"), List.of("1:x"));
    }

    @Test
    void allPartitionsAreFlushedInTheEnd() {
        broker.settle();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            assertThat(broker.partition("many", partition).log().recoveryPoint())
                    .isEqualTo(1);
        }
    }

    @Test
    void aFlushThatAProducerWaitsForJumpsTheQueue() {
        produce("safe", 0);
        broker.turnShards();
        assertThat(broker.flushesDue()).isEqualTo(PartitionFlushes.AT_A_TIME + 1);
    }
}

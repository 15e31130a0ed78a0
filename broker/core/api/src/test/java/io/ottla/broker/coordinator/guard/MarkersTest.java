package io.ottla.broker.coordinator.guard;

import static io.ottla.broker.coordinator.guard.Transactions.NEW_CLIENT;
import static io.ottla.broker.coordinator.guard.Transactions.OLD_CLIENT;
import static io.ottla.broker.coordinator.guard.Transactions.partition;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.coordinator.guard.Transactions.Producer;
import io.ottla.broker.coordinator.runtime.DiaryTopic;
import io.ottla.broker.coordinator.transaction.MarkerWriter.Marker;
import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.shard.Shard;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.FetchResponse.PartitionData;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the effect of markers on partitions and on consumers of committed records. The number in {@code commit(ONE, 1)}
 * is the level of {@code transaction.version}. From level 2 on, the epoch of a marker is one higher than that of the
 * records.
 */
class MarkersTest {
    private static final Producer ONE = new Producer(9, 0);
    private static final Producer OTHER = new Producer(7, 0);

    private final SimulatedBroker broker = SimulatedBroker.start(2);
    private final Requests requests = new Requests(broker);
    private final Markers markers =
            new Markers(broker.service.partitions(), DiaryTopic.coordinators(broker), new LostMarkers());
    private final Transactions transactions = new Transactions(requests, markers);

    @BeforeEach
    void createTopic() {
        broker.createTopic("topic", 3);
    }

    @Test
    void aMarkerIsATransactionalControlBatchOfItsProducer() {
        produce(ONE, 0);
        assertThat(transactions.end(Transactions.commit(ONE, 1), partition(0)))
                .isEqualTo(Map.of(partition(0), ErrorCode.NONE));

        RecordBatch marker =
                Records.batches(requests.read("topic", 0, 0).records()).getLast();
        assertThat(marker.isControl()).isTrue();
        assertThat(marker.isTransactional()).isTrue();
        assertThat(marker.producerId()).isEqualTo(9);
        assertThat(marker.baseSequence()).isEqualTo(-1);
        assertThat(marker.baseOffset()).isEqualTo(1);
        assertThat(marker.isCrcValid()).isTrue();
    }

    @Test
    void eachPartitionGetsItsOwnAnswer() {
        TopicPartition nowhere = new TopicPartition("nowhere", 0);
        assertThat(transactions.end(Transactions.abort(ONE, 1), partition(0), partition(1), partition(2), nowhere))
                .containsEntry(partition(0), ErrorCode.NONE)
                .containsEntry(partition(1), ErrorCode.NONE)
                .containsEntry(partition(2), ErrorCode.NONE)
                .containsEntry(nowhere, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
    }

    @Test
    void aShardHandlesOtherMessagesBetweenTheMarkersOfAWideTransaction() {
        broker.createTopic("wide", 500);
        List<TopicPartition> wide = IntStream.range(0, 500)
                .mapToObj(index -> new TopicPartition("wide", index))
                .toList();
        Shard shard = broker.service.partitions().ownerOf(wide.getFirst());
        List<TopicPartition> ofShard = wide.stream()
                .filter(name -> broker.service.partitions().ownerOf(name) == shard)
                .toList();
        List<ErrorCode> answers = new ArrayList<>();
        List<Integer> answersBeforeOtherWork = new ArrayList<>();

        markers.write(Transactions.commit(ONE, 1), ofShard, (name, error) -> answers.add(error));
        shard.send(turn -> turn.atEndOfBurst(end -> shard.send(next -> answersBeforeOtherWork.add(answers.size()))));
        broker.settle();

        assertThat(answersBeforeOtherWork.getFirst()).isLessThanOrEqualTo(100);
        assertThat(answers).hasSameSizeAs(ofShard).containsOnly(ErrorCode.NONE);
    }

    /**
     * The coordinator repeats its request until it succeeds. If the requests waited for the log, each would write a
     * marker when the log opens.
     */
    @Test
    void markersDoNotWaitForALogThatIsBeingOpened() {
        broker.createTopicWithoutSettling("later", 1);
        TopicPartition later = new TopicPartition("later", 0);

        assertThat(transactions.end(Transactions.commit(ONE, 1), later))
                .containsEntry(later, ErrorCode.NOT_LEADER_OR_FOLLOWER);

        assertThat(broker.partition("later", 0).log().logEndOffset()).isZero();
        assertThat(transactions.end(Transactions.commit(ONE, 1), later)).containsEntry(later, ErrorCode.NONE);
    }

    @Test
    void aPartitionAcceptsTheMarkerOfAnUnknownProducer() {
        assertThat(transactions.end(Transactions.commit(ONE, 2), partition(0)))
                .containsEntry(partition(0), ErrorCode.NONE);
        assertThat(broker.partition("topic", 0).log().lastStableOffset()).isEqualTo(1);
    }

    /** The first marker comes from a coordinator with epoch 8, and the second from one with epoch 7. */
    @Test
    void aMarkerOfAReplacedCoordinatorIsRefused() {
        produce(ONE, 0);
        transactions.end(new Marker(9, (short) 0, true, 8, (short) 1), partition(0));
        produce(ONE, 1);

        assertThat(transactions.end(new Marker(9, (short) 0, false, 7, (short) 1), partition(0)))
                .containsEntry(partition(0), ErrorCode.TRANSACTION_COORDINATOR_FENCED);
    }

    @Test
    void aLateMarkerDoesNotEndTheNextTransaction() {
        Producer next = new Producer(9, 1);
        transactions.produce(NEW_CLIENT, 0, ONE, 0, "first");
        transactions.end(Transactions.commit(next, 2), partition(0));
        transactions.produce(NEW_CLIENT, 0, next, 0, "second");

        assertThat(transactions.end(Transactions.abort(next, 2), partition(0)))
                .containsEntry(partition(0), ErrorCode.INVALID_PRODUCER_EPOCH);

        assertThat(broker.partition("topic", 0).log().lastStableOffset()).isEqualTo(2);
    }

    @Test
    void aRepeatedMarkerIsAccepted() {
        Producer next = new Producer(9, 1);
        transactions.produce(NEW_CLIENT, 0, ONE, 0, "first");
        transactions.end(Transactions.commit(next, 2), partition(0));
        assertThat(transactions.end(Transactions.commit(next, 2), partition(0)))
                .containsEntry(partition(0), ErrorCode.NONE);
        assertThat(committed(0).abortedTransactions()).isEmpty();
    }

    @Test
    void aMarkerWakesFetchesOfCommittedRecords() {
        produce(ONE, 0);
        Answered<FetchResponse> fetch = requests.sendFetch(reading(0).maxWaitMs(500));
        broker.settle();
        produce(ONE, 1);
        assertThat(fetch.isAnswered()).isFalse();

        transactions.end(Transactions.commit(ONE, 1), partition(0));

        assertThat(fetch.isAnswered()).isTrue();
        PartitionData read = Requests.only(fetch.response());
        assertThat(Records.batches(read.records())).hasSize(3);
        assertThat(read.lastStableOffset()).isEqualTo(3);
    }

    @Test
    void abortedTransactionsAreListedByTheirFirstOffset() {
        produce(ONE, 0);
        produce(OTHER, 0);
        transactions.end(Transactions.abort(OTHER, 1), partition(0));
        transactions.end(Transactions.abort(ONE, 1), partition(0));

        assertThat(committed(0).abortedTransactions())
                .extracting(one -> one.producerId() + " from " + one.firstOffset())
                .containsExactly("9 from 0", "7 from 1");
    }

    @Test
    void anOpenTransactionStopsOnlyConsumersOfCommittedRecords() {
        requests.append("topic", 0, Records.batch(broker.nowMs(), "before"));
        produce(ONE, 0);
        requests.append("topic", 0, Records.batch(broker.nowMs(), "after"));

        assertThat(Records.values(committed(0).records())).containsExactly("0:before");
        assertThat(Records.values(requests.read("topic", 0, 0).records())).hasSize(3);
    }

    private void produce(Producer producer, int sequence) {
        transactions.produce(OLD_CLIENT, 0, producer, sequence, "value");
    }

    private PartitionData committed(long offset) {
        return Requests.only(broker.call(requests.fetch, Requests.FETCH, reading(offset)));
    }

    private static FetchRequest reading(long offset) {
        return Requests.fetchRequest("topic", Requests.at(0, offset)).isolationLevel((byte) 1);
    }
}

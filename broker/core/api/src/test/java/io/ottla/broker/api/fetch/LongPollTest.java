package io.ottla.broker.api.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.shard.FullInbox;
import io.ottla.broker.shard.Shard;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A fetch waits for enough records, or until its time is up. The records may be on several shards. */
class LongPollTest {
    private final SimulatedBroker broker = SimulatedBroker.start(3);
    private final Requests requests = new Requests(broker);
    private Uuid topicId;

    @BeforeEach
    void createTopic() {
        topicId = broker.createTopic("topic", 6);
    }

    @Test
    void aFetchIsAnsweredByTheAppendItWaitedFor() {
        Answered<FetchResponse> fetch = waiting(1, 0);
        assertThat(fetch.isAnswered()).isFalse();

        requests.append("topic", 0, Records.batch(broker.nowMs(), "a"));

        assertThat(Records.values(Requests.only(fetch.response()).records())).containsExactly("0:a");
    }

    @Test
    void aFetchWithoutRecordsIsAnsweredWhenItsTimeIsUp() {
        Answered<FetchResponse> fetch = waiting(1, 0);

        broker.advance(499);
        assertThat(fetch.isAnswered()).isFalse();
        broker.advance(1);

        FetchResponse.PartitionData partition = Requests.only(fetch.response());
        assertThat(partition.errorCode()).isZero();
        assertThat(partition.highWatermark()).isZero();
        assertThat(partition.records().sizeInBytes()).isZero();
    }

    @Test
    void settingTheClockBackDoesNotProlongTheWait() {
        int oneBatch = Records.batch(broker.nowMs(), "a").sizeInBytes();
        Answered<FetchResponse> fetch = waiting(3 * oneBatch, 0, 1, 2, 3, 4, 5);
        broker.setClocksBack(600_000);
        // This wakes the fetch, which then waits for more.
        requests.append("topic", 0, Records.batch(broker.nowMs(), "a"));
        broker.advance(499);
        assertThat(fetch.isAnswered()).isFalse();
        broker.advance(1);
        assertThat(fetch.isAnswered()).isTrue();
    }

    @Test
    void minBytesAreCountedOverPartitionsOfSeveralShards() {
        int oneBatch = Records.batch(broker.nowMs(), "a").sizeInBytes();
        Answered<FetchResponse> fetch = waiting(3 * oneBatch, 0, 1, 2, 3, 4, 5);

        requests.append("topic", 0, Records.batch(broker.nowMs(), "a"));
        requests.append("topic", 1, Records.batch(broker.nowMs(), "b"));
        assertThat(fetch.isAnswered()).isFalse();
        requests.append("topic", 2, Records.batch(broker.nowMs(), "c"));

        assertThat(fetch.response().responses().getFirst().partitions())
                .extracting(partition -> partition.records().sizeInBytes())
                .containsExactly(oneBatch, oneBatch, oneBatch, 0, 0, 0);
    }

    @Test
    void anAppendWhileTheFetchIsBeingParkedIsNotMissed() {
        Answered<FetchResponse> fetch =
                requests.sendFetch(request(Records.batch(0, "a").sizeInBytes() * 2, 0, 1, 2));
        broker.send(
                requests.produce,
                Requests.PRODUCE,
                Requests.produceRequest(1, "topic", 1, Records.batch(broker.nowMs(), "a")));
        broker.send(
                requests.produce,
                Requests.PRODUCE,
                Requests.produceRequest(1, "topic", 2, Records.batch(broker.nowMs(), "b")));
        broker.settle();

        assertThat(fetch.isAnswered()).isTrue();
    }

    /**
     * The shard of the first partition is the home of the fetch, and asks the other shards for their records. The home
     * shard's own partitions may change meanwhile.
     */
    @Test
    void anAppendToTheHomeShardWhileOthersAreAskedIsNotMissed() {
        Answered<FetchResponse> fetch = requests.sendFetch(request(1, 0, 1, 2));
        broker.send(
                requests.produce,
                Requests.PRODUCE,
                Requests.produceRequest(1, "topic", 0, Records.batch(broker.nowMs(), "a")));
        broker.settle();

        assertThat(fetch.isAnswered()).isTrue();
    }

    @Test
    void anAppendAnswersAFetchWhoseHomeShardHasAFullInbox() {
        Answered<FetchResponse> fetch = waiting(1, 0, 1, 2, 3, 4, 5);

        appendWhileFull(partitionOfAnotherShard(), ownerOf(0));

        assertThat(fetch.isAnswered()).isTrue();
    }

    @Test
    void anAppendAnswersAFetchThatAlsoWaitsOnAShardWithAFullInbox() {
        Answered<FetchResponse> fetch = waiting(1, 0, 1, 2, 3, 4, 5);

        appendWhileFull(0, ownerOf(partitionOfAnotherShard()));

        assertThat(fetch.isAnswered()).isTrue();
    }

    private Shard ownerOf(int partition) {
        return broker.service.partitions().ownerOf(new TopicPartition("topic", partition));
    }

    /** A partition that is not on the home shard of the fetches. Their home is the shard of partition 0. */
    private int partitionOfAnotherShard() {
        return IntStream.range(1, 6)
                .filter(partition -> ownerOf(partition) != ownerOf(0))
                .findFirst()
                .orElseThrow();
    }

    private void appendWhileFull(int partition, Shard full) {
        broker.send(
                requests.produce,
                Requests.PRODUCE,
                Requests.produceRequest(1, "topic", partition, Records.batch(broker.nowMs(), "a")));
        FullInbox.fill(full);
        ownerOf(partition).turn(broker.nowMs());
        broker.settle();
    }

    /** A read ends at the end of a segment. A closed segment does not grow, so waiting would add no records. */
    @Test
    void recordsAtTheEndOfAClosedSegmentAreSentAtOnce() {
        broker.createTopic("rolled", 1, "segment.bytes", "1048576");
        requests.appendAll("rolled", 0, "x".repeat(600_000), "y".repeat(600_000));

        Answered<FetchResponse> fetch = requests.sendFetch(Requests.fetchRequest("rolled", Requests.at(0, 0))
                .minBytes(1_000_000)
                .maxWaitMs(500));
        broker.settle();

        assertThat(Requests.only(fetch.response()).records().sizeInBytes()).isBetween(600_000, 700_000);
    }

    @Test
    void aStoppingBrokerAnswersWithTheRecordsThatThereAre() {
        Answered<FetchResponse> parked = waiting(1 << 20, 0, 1, 2);
        requests.append("topic", 1, Records.batch(broker.nowMs(), "a"));
        assertThat(parked.isAnswered()).isFalse();

        var ended = broker.service.endWaits();
        broker.settle();

        assertThat(ended).isDone();
        assertThat(parked.response().responses().getFirst().partitions())
                .extracting(partition -> partition.records().sizeInBytes() > 0)
                .containsExactly(false, true, false);
    }

    @Test
    void noFetchWaitsOnAStoppingBroker() {
        var _ = broker.service.endWaits();
        broker.settle();

        assertThat(waiting(1, 0, 1, 2).isAnswered()).isTrue();
    }

    @Test
    void anErrorIsReportedAtOnce() {
        FetchRequest request = request(1, 0, 1);
        request.topics().getFirst().partitions().getLast().fetchOffset(10);

        Answered<FetchResponse> fetch = requests.sendFetch(request);
        broker.settle();

        assertThat(fetch.response()
                        .responses()
                        .getFirst()
                        .partitions()
                        .getLast()
                        .errorCode())
                .isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE.code());
    }

    @Test
    void aWaitingFetchIsToldThatItsTopicWasDeleted() {
        Answered<FetchResponse> fetch = waiting(1, 0);

        broker.deleteTopic(topicId);

        assertThat(Requests.only(fetch.response()).errorCode()).isEqualTo(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code());
    }

    @Test
    void aWaitingFetchIsToldThatTheLeaderHasChanged() {
        Answered<FetchResponse> fetch = waiting(1, 0);

        broker.elect(topicId, 0, 2);

        assertThat(Requests.only(fetch.response()).errorCode()).isEqualTo(ErrorCode.FENCED_LEADER_EPOCH.code());
    }

    @Test
    void finishedFetchesLeaveNoWaitersBehind() {
        for (int i = 0; i < 10; i++) {
            waiting(1, 0, 1, 2);
        }
        requests.append("topic", 1, Records.batch(broker.nowMs(), "a"));
        broker.advance(1_000);

        broker.shards
                .all()
                .forEach(shard -> assertThat(broker.service
                                .partitions()
                                .wiringOf(shard)
                                .waits()
                                .size())
                        .isZero());
    }

    private Answered<FetchResponse> waiting(int minBytes, int... partitions) {
        Answered<FetchResponse> fetch = requests.sendFetch(request(minBytes, partitions));
        broker.settle();
        return fetch;
    }

    private static FetchRequest request(int minBytes, int... partitions) {
        FetchRequest.FetchPartition[] wanted = new FetchRequest.FetchPartition[partitions.length];
        for (int i = 0; i < partitions.length; i++) {
            wanted[i] = Requests.at(partitions[i], 0).currentLeaderEpoch(0);
        }
        return Requests.fetchRequest("topic", wanted).minBytes(minBytes).maxWaitMs(500);
    }
}

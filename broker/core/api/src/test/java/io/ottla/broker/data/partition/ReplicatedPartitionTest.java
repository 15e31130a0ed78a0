package io.ottla.broker.data.partition;

import static io.ottla.broker.api.ReplicatedTopic.THREE;
import static io.ottla.broker.api.ReplicatedTopic.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.ReplicatedTopic;
import io.ottla.broker.api.log.ListOffsetsHandler;
import io.ottla.broker.data.follow.lane.FetchChecksum;
import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.replica.InSyncChange;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.testkit.Guarantee;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.ListOffsetsRequest;
import io.ottla.wire.message.ListOffsetsResponse;
import io.ottla.wire.message.ProduceResponse;
import io.ottla.wire.record.metadata.ConfigRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests writes to a partition that other brokers copy, and the changes of its in-sync replicas. Broker 1 leads, and
 * brokers 2 and 3 follow.
 *
 * <p>For example, {@code new ReplicatedTopic(broker, 2, 1, 3)} has {@code min.insync.replicas=2}, and brokers 1 and 3
 * are in sync. A follower that fetches from offset 1 has the record at offset 0.
 */
class ReplicatedPartitionTest {
    private final SimulatedBroker broker = SimulatedBroker.start(2);

    @Test
    @Guarantee("acks-all")
    void aWriteIsAcknowledgedWhenAllInSyncReplicasHaveIt() {
        ReplicatedTopic topic = new ReplicatedTopic(broker, 2, 1, 2, 3);
        Answered<ProduceResponse> written = topic.produce("a");
        broker.settle();
        topic.fetch(TWO, 1);
        assertThat(written.isAnswered()).isFalse();

        topic.fetch(THREE, 1);

        assertThat(errorOf(written)).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void aFetchWithAWrongChecksumIsRefused() {
        ReplicatedTopic topic = new ReplicatedTopic(broker, 2, 1, 2);
        FetchRequest request = topic.fetchRequest(TWO, 0);
        FetchChecksum.addTo(request);
        request.topics().getFirst().partitions().getFirst().fetchOffset(1);

        assertThat(topic.requests.fetch.refusal(request)).isEqualTo(ErrorCode.CORRUPT_MESSAGE);
    }

    /** The follower asks for offset 0, and the network flips the lowest bit. */
    @Test
    void anOffsetBeyondTheRecordsThatAFollowerWasOfferedCommitsOnlyWhenItIsRepeated() {
        ReplicatedTopic topic = new ReplicatedTopic(broker, 2, 1, 2);
        topic.fetch(TWO, 0);
        Answered<ProduceResponse> written = topic.produce("a");
        broker.settle();

        topic.fetch(TWO, 1);
        assertThat(written.isAnswered()).isFalse();

        topic.fetch(TWO, 1);
        assertThat(errorOf(written)).isEqualTo(ErrorCode.NONE);
    }

    @Test
    @Guarantee("acks-all")
    void nothingIsWrittenWhileTooFewReplicasAreInSync() {
        ReplicatedTopic topic = new ReplicatedTopic(broker, 2, 1);
        Answered<ProduceResponse> refused = topic.produce("a");
        broker.settle();

        assertThat(errorOf(refused)).isEqualTo(ErrorCode.NOT_ENOUGH_REPLICAS);
        assertThat(topic.partition().log().logEndOffset()).isZero();
    }

    @Test
    void aWriteWaitsWhenTooFewReplicasAreLeft() {
        ReplicatedTopic topic = new ReplicatedTopic(broker, 2, 1, 2);
        Answered<ProduceResponse> written = topic.produce("a");
        topic.decide(1);
        assertThat(written.isAnswered()).isFalse();

        topic.decide(1, 2);
        topic.fetch(TWO, 1);

        assertThat(errorOf(written)).isEqualTo(ErrorCode.NONE);
    }

    /**
     * The broker was cut off for a while. So it learns of a lower {@code min.insync.replicas} and of a new leader at
     * the same time. The new leader is broker 2, which lacks the record.
     */
    @Test
    void aReplacedLeaderDoesNotCommitByALowerMinInsyncReplicas() {
        ReplicatedTopic topic = new ReplicatedTopic(broker, 2, 1, 2);
        Answered<ProduceResponse> written = topic.produce("a");
        topic.decide(1);
        broker.apply(new ConfigRecord()
                .resourceType((byte) 2)
                .resourceName(ReplicatedTopic.NAME)
                .name("min.insync.replicas")
                .value("1"));

        topic.elect(2);

        assertThat(errorOf(written)).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void aSilentFollowerLeavesAfterTheConfiguredLag() {
        SimulatedBroker strict = SimulatedBroker.start(1, Map.of("replica.lag.time.max.ms", "4000"));
        ReplicatedTopic topic = new ReplicatedTopic(strict, 1, 1, 2);
        topic.produce("a");

        strict.advance(3_000);
        assertThat(topic.changes).isEmpty();

        strict.advance(4_000);
        assertThat(topic.changes).hasSize(1);
    }

    @Test
    void aWriteCommittedByTooFewReplicasIsInDoubt() {
        SimulatedBroker oneShard = SimulatedBroker.start(1);
        ReplicatedTopic topic = new ReplicatedTopic(oneShard, 2, 1, 2);
        topic.produce("a");
        // Broker 2 fetches nothing for 46 s. So the leader asks the controller to remove it from the in-sync replicas.
        oneShard.advance(46_000);
        Answered<ProduceResponse> written = topic.produce("b");
        oneShard.settle();

        topic.sendFetch(TWO, 2, 0);
        topic.applied(1, 1);

        assertThat(errorOf(written)).isEqualTo(ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND);
    }

    /**
     * Followers get no more records from a stopping broker. The error tells the producers to look for another leader.
     */
    @Test
    void aStoppingBrokerRefusesWritesThatWaitForFollowers() {
        ReplicatedTopic topic = new ReplicatedTopic(broker, 1, 1, 2);
        Answered<ProduceResponse> waiting = topic.produce("a");
        broker.settle();

        var unused = broker.service.endWaits();
        broker.settle();
        Answered<ProduceResponse> late = topic.produce("b");
        broker.settle();

        assertThat(errorOf(waiting)).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        assertThat(errorOf(late)).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void aWriteThatWaitsForFollowersGivesBackItsMemory() {
        ReplicatedTopic topic = new ReplicatedTopic(broker, 1, 1, 2);
        Answered<ProduceResponse> written = topic.produce("a");
        assertThat(written.isReleased()).isFalse();

        broker.settle();

        assertThat(written.isReleased()).isTrue();
        assertThat(written.isAnswered()).isFalse();
    }

    /**
     * The reply to the second batch appends a third batch. Once {@code written} is called for the third batch, its
     * memory may be released. So the log must write the third batch before that call.
     */
    @Test
    void aBatchAppendedDuringAReplyIsWrittenBeforeItWaits() {
        ReplicatedTopic topic = new ReplicatedTopic(broker, 1, 1, 2);
        ShardWiring wiring =
                broker.service.partitions().wiringOf(topic.partition().name());
        List<Boolean> unwritten = new ArrayList<>();
        wiring.shard().send(turn -> {
            append(wiring, topic, -1, turn, new Waiting(() -> {}, () -> {}));
            Runnable next = () -> append(
                    wiring,
                    topic,
                    -1,
                    turn,
                    new Waiting(
                            () -> {},
                            () -> unwritten.add(topic.partition().log().hasStaged())));
            append(wiring, topic, 1, turn, new Waiting(next, () -> {}));
        });
        broker.settle();

        assertThat(unwritten).containsExactly(false);
    }

    private void append(ShardWiring wiring, ReplicatedTopic topic, int acks, ShardTurn turn, AppendReply.Receiver to) {
        ByteBuffer batch = Records.batch(broker.nowMs(), "a").buffer();
        wiring.appends().append(topic.partition().name(), topic.partition().topicId(), batch, (short) acks, turn, to);
    }

    private record Waiting(Runnable whenAnswered, Runnable whenWritten) implements AppendReply.Receiver {
        @Override
        public void accept(AppendReply reply) {
            whenAnswered.run();
        }

        @Override
        public boolean isAnswered() {
            return false;
        }

        @Override
        public void written() {
            whenWritten.run();
        }
    }

    @Test
    void aWriteThatFollowersDoNotGetInTimeTimesOut() {
        ReplicatedTopic topic = new ReplicatedTopic(broker, 1, 1, 2);
        Answered<ProduceResponse> written = topic.produce("a");
        broker.settle();
        broker.advance(29_000);
        topic.fetch(TWO, 0);
        assertThat(written.isAnswered()).isFalse();

        broker.advance(1_000);

        assertThat(errorOf(written)).isEqualTo(ErrorCode.REQUEST_TIMED_OUT);
        assertThat(topic.partition().log().logEndOffset()).isEqualTo(1);
    }

    @Test
    void aFollowerThatHasCaughtUpJoinsTheInSyncReplicas() {
        ReplicatedTopic topic = new ReplicatedTopic(broker, 1, 1);
        topic.fetch(TWO, 0);
        topic.fetch(THREE, 0);
        assertThat(topic.changes).hasSize(1);
        topic.applied(1, 1, 2);

        topic.fetch(THREE, 0);

        assertThat(topic.changes.getLast().inSync())
                .extracting(InSyncChange.Member::brokerId)
                .containsExactly(1, 2, 3);
    }

    @Test
    void writesGoOnAfterAFollowerStopsFetching() {
        ReplicatedTopic topic = new ReplicatedTopic(broker, 1, 1, 2);
        topic.produce("a");
        broker.advance(20_000);
        assertThat(topic.changes).isEmpty();

        broker.advance(26_000);
        assertThat(topic.changes).hasSize(1);
        Answered<ProduceResponse> written = topic.produce("b");
        broker.settle();
        assertThat(written.isAnswered()).isFalse();
        topic.applied(1, 1);

        assertThat(errorOf(written)).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void aNewLeaderReportsNoLatestOffsetUntilItKnowsWhatIsCommitted() {
        ReplicatedTopic topic = new ReplicatedTopic(broker, 1, 1, 2);
        topic.produce("a");
        topic.leadAgain();
        assertThat(latest().errorCode()).isEqualTo(ErrorCode.OFFSET_NOT_AVAILABLE.code());

        topic.fetch(TWO, 1, 1);

        assertThat(latest().offset()).isEqualTo(1);
    }

    private ListOffsetsResponse.ListOffsetsPartitionResponse latest() {
        ListOffsetsRequest request = new ListOffsetsRequest()
                .replicaId(-1)
                .topics(List.of(new ListOffsetsRequest.ListOffsetsTopic()
                        .name(ReplicatedTopic.NAME)
                        .partitions(List.of(new ListOffsetsRequest.ListOffsetsPartition().timestamp(-1)))));
        return broker.call(new ListOffsetsHandler(broker.service.partitions()), 11, request)
                .topics()
                .getFirst()
                .partitions()
                .getFirst();
    }

    private static ErrorCode errorOf(Answered<ProduceResponse> answered) {
        return ErrorCode.forCode(answered.response()
                .responses()
                .getFirst()
                .partitionResponses()
                .getFirst()
                .errorCode());
    }
}

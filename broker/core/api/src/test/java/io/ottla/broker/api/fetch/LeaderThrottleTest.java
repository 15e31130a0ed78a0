package io.ottla.broker.api.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.ReplicatedTopic;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.replica.FollowerId;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.record.metadata.ConfigRecord;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code leader.replication.throttled.rate}. Broker 2 is in sync, and brokers 3 to 5 are new replicas. */
class LeaderThrottleTest {
    private static final int RATE = 10_000;
    private static final int BATCHES = 100;

    private final SimulatedBroker broker = SimulatedBroker.start(2);
    private final ReplicatedTopic topic = new ReplicatedTopic(broker, 1, 1, 2);
    private long sentBytes;
    private int fetches;

    @BeforeEach
    void fill() {
        broker.apply(new PartitionChangeRecord()
                .topicId(topic.partition().topicId())
                .partitionId(0)
                .replicas(List.of(1, 2, 3, 4, 5))
                .directories(Collections.nCopies(
                        5,
                        broker.service
                                .views()
                                .current()
                                .image()
                                .topics()
                                .partition(ReplicatedTopic.NAME, 0)
                                .directoryOf(1))));
        broker.apply(new ConfigRecord()
                .resourceType((byte) 4)
                .resourceName("1")
                .name("leader.replication.throttled.rate")
                .value(Integer.toString(RATE)));
        throttle("0:1,0:2");
        for (int i = 0; i < BATCHES; i++) {
            topic.produce("x".repeat(3_000));
        }
        broker.settle();
        topic.fetch(ReplicatedTopic.TWO, BATCHES);
    }

    private void throttle(String replicas) {
        broker.setConfig(ReplicatedTopic.NAME, "leader.replication.throttled.replicas", replicas);
    }

    @ParameterizedTest
    @CsvSource({"500, true", "500, false", "5000, true"})
    void threeNewReplicasShareTheRate(int waitMs, boolean hasSession) {
        List<Copier> copiers =
                Stream.of(3, 4, 5).map(id -> new Copier(id, waitMs, hasSession)).toList();
        for (int ms = 0; ms < 20_000; ms += 50) {
            copiers.forEach(Copier::step);
            broker.advance(50);
        }

        assertThat(sentBytes / 20.0).isBetween(0.85 * RATE, 1.15 * RATE);
        assertThat(fetches).as("throttled fetches wait").isLessThan(300);
        assertThat(copiers)
                .extracting(copier -> copier.position.fetchOffset())
                .as("batches of each")
                .allMatch(batches -> batches >= 8);
    }

    /** A replica that checks its leader before a repair sends such fetches, and gives up after 10 s without records. */
    @Test
    void fetchesThatDoNotWaitGetTheirTurn() {
        Copier eager = new Copier(4, 50, true);
        int delivered = 0;
        for (int ms = 0; ms < 9_000; ms += 50) {
            eager.step();
            delivered += ms >= 1_000 && ms % 250 == 0 ? bytesFor(ReplicatedTopic.THREE) : 0;
            broker.advance(50);
        }
        assertThat(delivered).isPositive();
    }

    @Test
    void anInSyncFollowerUsesUpTheRateButIsNeverHeldBack() {
        assertThat(bytesFor(ReplicatedTopic.TWO)).isGreaterThan(20 * RATE);
        assertThat(bytesFor(ReplicatedTopic.THREE)).isZero();
        assertThat(bytesFor(ReplicatedTopic.TWO)).isPositive();
        broker.advance(11_000);
        assertThat(bytesFor(ReplicatedTopic.THREE)).isPositive();
    }

    @ParameterizedTest
    @CsvSource({"*, true", "0:1, true", "'0:3,1:1', false"})
    void onlyTheNamedLeadersAreThrottled(String replicas, boolean isThrottled) {
        throttle(replicas);
        assertThat(bytesFor(ReplicatedTopic.THREE)).isPositive();
        assertThat(bytesFor(ReplicatedTopic.THREE) == 0).isEqualTo(isThrottled);
    }

    private int bytesFor(FollowerId follower) {
        return topic.fetch(follower, 0).records().sizeInBytes();
    }

    /** Fetches one batch at a time. In a session, it names the partition only after its offset has changed. */
    private final class Copier {
        private final FetchRequest request;
        private final List<FetchRequest.FetchTopic> topics;
        private final FetchRequest.FetchPartition position;
        private Answered<FetchResponse> answer;

        Copier(int id, int waitMs, boolean hasSession) {
            request = topic.fetchRequest(new FollowerId(id, -1), 0)
                    .maxWaitMs(waitMs)
                    .sessionEpoch(hasSession ? 0 : -1);
            topics = request.topics();
            position = topics.getFirst().partitions().getFirst().partitionMaxBytes(4_000);
            send();
        }

        void step() {
            if (!answer.isAnswered()) {
                return;
            }
            FetchResponse response = answer.response();
            int bytes = response.responses().isEmpty()
                    ? 0
                    : Requests.only(response).records().sizeInBytes();
            sentBytes += bytes;
            position.fetchOffset(position.fetchOffset() + Integer.signum(bytes));
            if (response.sessionId() != 0) {
                request.sessionId(response.sessionId())
                        .sessionEpoch(request.sessionEpoch() + 1)
                        .topics(bytes > 0 ? topics : List.of());
            }
            send();
        }

        private void send() {
            fetches++;
            answer = broker.send(topic.requests.fetch, ReplicatedTopic.FETCH, request);
            broker.settle();
        }
    }
}

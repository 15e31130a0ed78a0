package io.ottla.broker.api.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.share.SimulatedQueue.Worker;
import io.ottla.broker.security.acl.GivenRights;
import io.ottla.broker.shard.StaleBursts;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.RecordBatch;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The events that end the wait of a ShareFetch. */
class WaitingWorkersTest {
    private final SimulatedQueue queue = new SimulatedQueue();

    @Test
    void aNewRecordOnAnyShardGoesToTheWorkerThatCameFirst() {
        Worker first = queue.worker(0, 1).fetch();
        Worker second = queue.worker(0, 1).fetch();

        queue.append(1, "a");

        assertThat(first.acquired()).containsExactly("1:0-0 x1");
        assertThat(second.waits()).isTrue();
        queue.append(0, "b");
        assertThat(second.acquired()).containsExactly("0:0-0 x1");
    }

    /** A client keeps an entry for each acquired offset, so it could not hold the range. */
    @Test
    void aWorkerGetsOnlyTheRecordsAfterAMirrorsFiller() {
        Worker worker = queue.worker(0).fetch();
        var filler = new BatchBuilder().lastOffset(999_999_999).maxTimestamp(RecordBatch.NO_TIMESTAMP);

        queue.broker.partition(SimulatedQueue.TOPIC, 0).log().stage(filler.build(), AppendOrigin.MIRROR, 0, 0);
        queue.append(0, "a");

        assertThat(worker.acquired()).containsExactly("0:1000000000-1000000000 x1");
    }

    @Test
    void aReleaseALostConnectionAndTheEndOfALockEachWakeAWorker() {
        queue.append(0, "a");
        List<Worker> workers =
                Stream.generate(() -> queue.worker(0).fetch()).limit(4).toList();

        workers.get(0).acknowledge(0, SimulatedQueue.RELEASE);
        assertThat(workers.get(1).acquired()).containsExactly("0:0-0 x2");
        workers.get(1).disconnect();
        assertThat(workers.get(2).acquired()).containsExactly("0:0-0 x3");
        queue.broker.advance(29_999);
        assertThat(workers.get(3).waits()).isTrue();
        queue.broker.advance(2);
        assertThat(workers.get(3).acquired()).containsExactly("0:0-0 x4");
    }

    @Test
    void theWaitCountsFromTheExactTimeOfTheFetch() {
        StaleBursts.setExactTime(queue.broker.shards, () -> queue.broker.nowMs() + 300);
        assertThat(queue.worker(0, 1).fetch(request -> request.maxWaitMs(0)).waits())
                .isFalse();
        Worker worker = queue.worker(0, 1).fetch(request -> request.maxWaitMs(500));
        queue.broker.advance(799);
        assertThat(worker.waits()).isTrue();
        queue.broker.advance(2);
        assertThat(worker.waits()).isFalse();
    }

    @Test
    void theEndOfABackOffWakesAWorker() {
        queue.set("ottla.share.retry.backoff.ms", "1000");
        queue.append(0, "a");
        Worker worker =
                queue.worker(0).fetch().acknowledge(0, SimulatedQueue.RELEASE).fetch();

        queue.broker.advance(999);
        assertThat(worker.waits()).isTrue();
        queue.broker.advance(2);
        assertThat(worker.acquired()).containsExactly("0:0-0 x2");
    }

    @Test
    void theBytesOfAllShardsCountTowardsTheMinimum() {
        Worker worker = queue.worker(0, 1).fetch(request -> request.minBytes(1000));

        queue.append(0, "a".repeat(600));
        assertThat(worker.waits()).isTrue();
        queue.append(1, "b".repeat(600));
        assertThat(worker.acquired()).containsExactly("0:0-0 x1", "1:0-0 x1");
    }

    @Test
    void theFetchOfALostConnectionAcquiresNothing() {
        queue.worker(0).fetch().disconnect();
        Worker overtaken = queue.worker(0);
        overtaken.fetch(request -> request.maxRecords(0)).disconnect();
        overtaken.fetch(request -> request.shareSessionEpoch(0));

        queue.append(0, "a");

        assertThat(queue.worker(0).fetch().acquired()).containsExactly("0:0-0 x1");
        assertThat(queue.shares.sessionCount()).isEqualTo(1);
    }

    @Test
    void aWorkerThatLosesItsRightWhileItWaitsGetsNoRecords() {
        GivenRights rights = new GivenRights();
        Worker worker = queue.worker(0);
        worker.access = rights;
        worker.fetch();

        rights.deny(SimulatedQueue.TOPIC);
        queue.append(0, "a");

        assertThat(worker.fetchError()).isEqualTo(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
        assertThat(worker.acquired()).isEmpty();
    }

    @Test
    void aNewLeaderIsNamedAtOnce() {
        Worker worker = queue.worker(0).fetch();

        queue.broker.elect(queue.topicId, 0, 2);

        assertThat(worker.fetchError()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        assertThat(worker.answers().getFirst().currentLeader().leaderId()).isEqualTo(2);
    }

    @Test
    void aDeletedTopicIsAnErrorOfItsPartitions() {
        Worker worker = queue.worker(0).fetch();

        queue.broker.deleteTopic(queue.topicId);

        assertThat(worker.fetchError()).isEqualTo(ErrorCode.UNKNOWN_TOPIC_ID);
        assertThat(queue.figures()).isEmpty();
    }

    @Test
    void aStoppingBrokerEndsTheWait() {
        Worker worker = queue.worker(0, 1).fetch();

        var unused = queue.broker.service.endWaits();
        queue.broker.settle();

        assertThat(worker.acquired()).isEmpty();
    }
}

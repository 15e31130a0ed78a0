package io.ottla.broker.data.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.ReplicaList;
import org.junit.jupiter.api.Test;

/**
 * Tests how far the high watermark goes. Broker 1 leads, and brokers 2 and 3 follow. {@code new Leader(20, 5, 1, 2)}
 * has a log that ends at offset 20, the high watermark 5, and the in-sync replicas 1 and 2. {@code changed(0, 1, 1, 2)}
 * sets leader epoch 0, partition epoch 1, and the same in-sync replicas.
 */
class CommittedRecordsTest {
    @Test
    void theSlowestReplicaInSyncSetsTheHighWatermark() {
        Leader leader = new Leader(20, 5, 1, 2, 3);
        leader.fetched(2, 15);
        assertThat(leader.highWatermark).isEqualTo(5);
        leader.fetched(3, 12);
        assertThat(leader.highWatermark).isEqualTo(12);
    }

    @Test
    void theHighWatermarkNeverFalls() {
        Leader leader = new Leader(20, 5, 1, 2);
        leader.fetched(2, 15);
        leader.fetched(2, 9);
        assertThat(leader.highWatermark).isEqualTo(15);
    }

    @Test
    void aFollowerFarBehindIsNotWaitedFor() {
        Leader leader = new Leader(20, 5, 1, 2);
        leader.fetched(3, 7);
        leader.fetched(2, 20);
        assertThat(leader.highWatermark).isEqualTo(20);
    }

    /**
     * Broker 3 catches up while it is fenced, so the leader does not add it to the in-sync replicas. Later, broker 3 is
     * active, and lacks only the newest records. The high watermark then waits for broker 3, so that it can catch up
     * and join the in-sync replicas.
     */
    @Test
    void aFollowerThatHasNearlyCaughtUpIsWaitedFor() {
        Leader leader = new Leader(20, 10, 1, 2);
        leader.inactive.add(3);
        leader.fetched(3, 20);
        leader.inactive.clear();
        leader.logEndOffset = 30;
        leader.fetched(2, 30);
        assertThat(leader.highWatermark).isEqualTo(20);

        leader.nowMs += Leader.LAG_MAX_MS + 1;
        assertThat(leader.advance()).isEqualTo(30);
    }

    @Test
    void aFencedFollowerOutOfSyncIsNotWaitedFor() {
        Leader leader = new Leader(20, 10, 1, 2);
        leader.inactive.add(3);
        leader.fetched(3, 20);
        leader.logEndOffset = 30;
        leader.fetched(2, 30);
        assertThat(leader.highWatermark).isEqualTo(30);
    }

    /** The follower's broker stays active, as when only one of its data folders has failed. */
    @Test
    void aFollowerThatTheControllerTookOutOfSyncIsNotWaitedForUntilItHasCaughtUpAgain() {
        Leader leader = new Leader(20, 20, 1, 2, 3);
        leader.fetched(3, 20);
        leader.logEndOffset = 30;
        leader.fetched(2, 30);
        assertThat(leader.highWatermark).isEqualTo(20);

        leader.changed(0, 1, 1, 2);
        assertThat(leader.advance()).isEqualTo(30);

        leader.fetched(3, 30);
        leader.logEndOffset = 40;
        leader.fetched(2, 40);
        assertThat(leader.highWatermark).isEqualTo(30);
    }

    @Test
    void aJoiningReplicaIsWaitedForBeforeTheControllerAnswers() {
        Leader leader = new Leader(10, 10, 1, 2);
        leader.logEndOffset = 20;
        assertThat(leader.fetched(3, 12)).isPresent();
        leader.nowMs += Leader.LAG_MAX_MS + 1;
        leader.fetched(2, 20);
        assertThat(leader.highWatermark).isEqualTo(12);
    }

    @Test
    void aLeavingReplicaIsWaitedForUntilTheControllerAgrees() {
        Leader leader = new Leader(20, 10, 1, 2, 3);
        leader.fetched(3, 12);
        leader.nowMs += Leader.LAG_MAX_MS + 1;
        leader.fetched(2, 20);
        InSyncChange change = leader.lag().orElseThrow();
        assertThat(leader.advance()).isEqualTo(12);

        leader.replication.answered(change, new InSyncAnswer.Applied(0, 1, ReplicaList.of(1, 2)));
        assertThat(leader.advance()).isEqualTo(20);
    }

    @Test
    void theHighWatermarkStandsStillWhileTooFewReplicasAreInSync() {
        Leader leader = new Leader(20, 10, 1);
        leader.minInSync = 2;
        assertThat(leader.advance()).isEqualTo(10);
        leader.minInSync = 1;
        assertThat(leader.advance()).isEqualTo(20);
    }

    @Test
    void minInsyncReplicasIsLimitedToTheNumberOfReplicas() {
        Leader leader = new Leader(20, 10, 1, 2, 3);
        assertThat(leader.replication.isInSyncEnough(9)).isTrue();
        leader.changed(0, 1, 1, 2);
        assertThat(leader.replication.isInSyncEnough(9)).isFalse();
        assertThat(leader.replication.isInSyncEnough(2)).isTrue();
    }

    @Test
    void aNewLeaderEpochForgetsHowFarFollowersWere() {
        Leader leader = new Leader(20, 10, 1, 2);
        leader.fetched(2, 20);
        leader.logEndOffset = 30;
        leader.fetched(2, 25);
        leader.changed(2, 5, 1, 2);
        leader.highWatermark = 20;
        assertThat(leader.advance()).isEqualTo(20);
        leader.fetched(2, 24);
        assertThat(leader.highWatermark).isEqualTo(24);
    }
}

package io.ottla.broker.data.replica;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * Tests which followers can serve a consumer instead of the leader, and which of them comes first. The leader's log
 * ends at offset 10.
 */
class ReadableFollowersTest {
    private final Leader leader = new Leader(10, 0, 1, 2, 3);

    private void fetched(int broker, long offset) {
        leader.fetched(broker, offset);
        leader.nowMs += 1;
    }

    @Test
    void theFollowerWithTheMostRecordsComesFirst() {
        fetched(2, 7);
        fetched(3, 9);
        assertThat(leader.replication.followersWith(7)).containsExactly(3, 2);
        assertThat(leader.replication.followersWith(8)).containsExactly(3);
        assertThat(leader.replication.followersWith(10)).isEmpty();
    }

    @Test
    void ofEqualFollowersTheOneThatCaughtUpLastComesFirst() {
        fetched(3, 10);
        fetched(2, 10);
        assertThat(leader.replication.followersWith(10)).containsExactly(2, 3);
    }

    @Test
    void aFollowerNeedsTheRecordsFromTheOffsetOn() {
        fetched(2, 10);
        leader.replication.noteLogStart(new FollowerId(2, 20), 5);
        assertThat(leader.replication.followersWith(5)).containsExactly(2);
        assertThat(leader.replication.followersWith(4)).isEmpty();
    }

    @Test
    void aFollowerOutOfSyncDoesNotCount() {
        leader.changed(0, 1, 1, 3);
        leader.replication.fetched(new FollowerId(2, 20), 10, 10, leader.nowMs);
        fetched(3, 10);
        assertThat(leader.replication.followersWith(10)).containsExactly(3);
    }
}

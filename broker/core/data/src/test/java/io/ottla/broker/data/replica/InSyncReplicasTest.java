package io.ottla.broker.data.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.DirectoryIds;
import io.ottla.controller.image.ReplicaList;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests which followers may fetch from the leader, and how the leader changes the in-sync replicas.
 *
 * <p>In {@code new Leader(25, 20, 1, 2)}, the leader's epoch begins at offset 25, the high watermark is 20, and brokers
 * 1 and 2 are in sync. Broker 1 leads, and 2 and 3 follow. The broker epoch of each is ten times its id.
 *
 * <p>{@code counted()} lists the replicas in sync, and those that the leader has asked the controller to add.
 */
class InSyncReplicasTest {
    /** The leader has 30 records, of which 20 are committed, and its epoch began at offset 25. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "has all records,                             30, 30, true,  true",
        "has reached the start of the epoch,          25, 30, true,  true",
        "ends just before the start of the epoch,     24, 30, true,  false",
        "lacks committed records,                     19, 30, true,  false",
        "is fenced or shutting down,                  30, 30, false, false",
        "names no broker epoch,                       30, -1, true,  true",
        "has a newer epoch than in the metadata,      30, 31, true,  false",
    })
    void onlyAReadyFollowerJoins(String condition, long offset, long brokerEpoch, boolean active, boolean joins) {
        Leader leader = new Leader(25, 20, 1, 2);
        leader.logEndOffset = 30;
        if (!active) {
            leader.inactive.add(3);
        }

        assertThat(leader.fetched(new FollowerId(3, brokerEpoch), offset).isPresent())
                .as(condition)
                .isEqualTo(joins);
    }

    @Test
    void aFetchFromBeforeTheFollowersDataFolderFailedDoesNotCount() {
        Leader leader = new Leader(20, 20, 1, 2, 3);
        leader.offline.add(3);
        leader.changed(0, 1, 1, 2);

        assertThat(leader.fetched(3, 20)).isEmpty();

        leader.logEndOffset = 21;
        leader.fetched(2, 21);
        assertThat(leader.highWatermark).isEqualTo(21);
    }

    @Test
    void aFollowerJoinsByItsSecondFetchIfTheMetadataNamesAWrongDataFolder() {
        Leader leader = new Leader(20, 20, 1, 2, 3);
        leader.offline.add(3);
        leader.changed(0, 1, 1, 2);
        leader.fetched(3, 20);

        assertThat(leader.fetched(3, 20)).isPresent();
    }

    @Test
    void aLateFetchFromBeforeACutDoesNotBringAFollowerInSync() {
        Leader leader = new Leader(20, 20, 1, 2, 3);
        leader.fetched(3, 20);
        leader.changed(0, 1, 1, 2);
        leader.fetched(3, 5);

        assertThat(leader.fetched(3, 20)).as("the late fetch").isEmpty();
        assertThat(leader.fetched(3, 10)).isEmpty();
        assertThat(leader.fetched(3, 20)).isEmpty();
        assertThat(leader.fetched(3, 20)).isPresent();
    }

    @Test
    void aReplicaThatIsAddedWithinTheEpochJoinsByItsSecondFetch() {
        Leader leader = new Leader(20, 20, 1, 2, 3);
        leader.replication.changed(
                Leader.registration(0, 1, ReplicaList.of(1, 2, 3, 4), ReplicaList.of(1, 2, 3)), 20, leader.nowMs);

        assertThat(leader.fetched(4, 20)).isEmpty();
        assertThat(leader.fetched(4, 20)).isPresent();
    }

    @Test
    void aChangeContainsTheEpochOfEachBroker() {
        Leader leader = new Leader(20, 20, 1, 2);
        leader.fetched(2, 20);

        InSyncChange change = leader.fetched(3, 20).orElseThrow();

        assertThat(change)
                .isEqualTo(new InSyncChange(
                        0,
                        0,
                        List.of(
                                new InSyncChange.Member(1, 10),
                                new InSyncChange.Member(2, 20),
                                new InSyncChange.Member(3, 30)),
                        List.of()));
    }

    @ParameterizedTest
    @CsvSource({"3, 30, NONE", "3, 29, NOT_LEADER_OR_FOLLOWER", "3, -1, NONE", "4, 40, UNKNOWN_LEADER_EPOCH"})
    void onlyPresentReplicasMayFetch(int broker, long brokerEpoch, ErrorCode error) {
        Leader leader = new Leader(20, 20, 1, 2);
        assertThat(leader.replication.refusal(new FollowerId(broker, brokerEpoch)))
                .isEqualTo(error);
    }

    @Test
    void aFetchFromBeforeTheFollowersRestartIsRefused() {
        Leader leader = new Leader(20, 10, 1, 2, 3);
        leader.fetched(new FollowerId(3, 31), 5);
        assertThat(leader.replication.refusal(new FollowerId(3, 30))).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void oneChangeIsInFlight() {
        Leader leader = new Leader(20, 10, 1);
        InSyncChange first = leader.fetched(2, 20).orElseThrow();
        assertThat(leader.fetched(3, 20)).isEmpty();

        leader.replication.answered(first, new InSyncAnswer.Applied(0, 1, ReplicaList.of(1, 2)));

        assertThat(leader.fetched(3, 20))
                .hasValueSatisfying(next -> assertThat(next.partitionEpoch()).isEqualTo(1));
    }

    @Test
    void aFollowerThatWasBehindForTooLongLeaves() {
        Leader leader = new Leader(20, 10, 1, 2, 3);
        leader.fetched(2, 20);
        leader.fetched(3, 20);
        leader.logEndOffset = 30;
        leader.nowMs += 10_000;
        leader.fetched(3, 29);
        leader.nowMs += Leader.LAG_MAX_MS - 10_000;
        assertThat(leader.lag()).isEmpty();

        leader.nowMs++;
        assertThat(leader.lag()).isPresent();
        assertThat(leader.replication.counted()).isEqualTo(ReplicaList.of(1, 2, 3));
    }

    /** With steady writes, the leader has newer records whenever a follower fetches. */
    @Test
    void aFollowerOneFetchBehindSteadyWritesDoesNotLag() {
        Leader leader = new Leader(20, 10, 1, 2);
        leader.fetched(2, 15);
        for (int round = 0; round < 10; round++) {
            long end = leader.logEndOffset;
            leader.logEndOffset += 10;
            leader.nowMs += Leader.LAG_MAX_MS;
            leader.fetched(2, end);
            assertThat(leader.lag()).isEmpty();
        }
    }

    @Test
    void aFollowerWithAllRecordsDoesNotLag() {
        Leader leader = new Leader(20, 10, 1, 2);
        leader.fetched(2, 20);
        leader.nowMs += 10 * Leader.LAG_MAX_MS;
        assertThat(leader.lag()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(
            value = ErrorCode.class,
            names = {
                "NEW_LEADER_ELECTED",
                "FENCED_LEADER_EPOCH",
                "INVALID_UPDATE_VERSION",
                "INVALID_REQUEST",
                "UNKNOWN_TOPIC_ID"
            })
    void afterSomeRefusalsTheLeaderWaitsForMetadata(ErrorCode error) {
        Leader leader = new Leader(20, 10, 1, 2);
        InSyncChange change = leader.fetched(3, 20).orElseThrow();
        leader.replication.answered(change, new InSyncAnswer.Refused(error));
        assertThat(leader.fetched(3, 20)).isEmpty();
        assertThat(leader.replication.counted()).isEqualTo(ReplicaList.of(1, 2, 3));

        leader.changed(0, 1, 1, 2);
        assertThat(leader.replication.counted()).isEqualTo(ReplicaList.of(1, 2));
        assertThat(leader.fetched(3, 20)).isPresent();
    }

    @Test
    void aChangeWithAnIneligibleReplicaIsTakenBack() {
        Leader leader = new Leader(20, 10, 1, 2);
        InSyncChange change = leader.fetched(3, 20).orElseThrow();
        leader.replication.answered(change, new InSyncAnswer.Refused(ErrorCode.INELIGIBLE_REPLICA));
        assertThat(leader.replication.counted()).isEqualTo(ReplicaList.of(1, 2));
    }

    @Test
    void aChangeWithAnUnknownOutcomeIsRequestedAgain() {
        Leader leader = new Leader(20, 10, 1, 2);
        InSyncChange change = leader.fetched(3, 20).orElseThrow();
        leader.replication.answered(change, new InSyncAnswer.Refused(ErrorCode.NETWORK_EXCEPTION));
        assertThat(leader.replication.counted()).isEqualTo(ReplicaList.of(1, 2, 3));
        assertThat(leader.fetched(2, 20)).containsSame(change);

        leader.replication.answered(change, new InSyncAnswer.Unsent());
        assertThat(leader.replication.counted())
                .as("the controller may have applied the first request")
                .isEqualTo(ReplicaList.of(1, 2, 3));
    }

    @Test
    void aChangeThatWasNeverSentIsTakenBack() {
        Leader leader = new Leader(20, 10, 1, 2);
        InSyncChange change = leader.fetched(3, 20).orElseThrow();
        leader.replication.answered(change, new InSyncAnswer.Unsent());
        assertThat(leader.replication.counted()).isEqualTo(ReplicaList.of(1, 2));
    }

    @Test
    void metadataFromBeforeTheLastAnswerIsIgnored() {
        Leader leader = new Leader(20, 10, 1);
        InSyncChange change = leader.fetched(2, 20).orElseThrow();
        leader.replication.answered(change, new InSyncAnswer.Applied(0, 7, ReplicaList.of(1, 2)));
        InSyncChange next = leader.fetched(3, 20).orElseThrow();

        leader.changed(0, 6, 1);
        leader.changed(0, 7, 1, 2);

        assertThat(next.partitionEpoch()).isEqualTo(7);
        assertThat(leader.replication.counted()).isEqualTo(ReplicaList.of(1, 2, 3));
    }

    @Test
    void anAnswerThatMetadataHasOvertakenIsIgnored() {
        Leader leader = new Leader(20, 10, 1);
        InSyncChange change = leader.fetched(2, 20).orElseThrow();
        leader.changed(0, 5, 1, 2, 3);
        leader.replication.answered(change, new InSyncAnswer.Applied(0, 1, ReplicaList.of(1, 2)));
        assertThat(leader.replication.counted()).isEqualTo(ReplicaList.of(1, 2, 3));
    }

    @Test
    void aReplicaThatReturnsFromALostFolderIsNotAwaited() {
        Leader leader = new Leader(20, 10, 1, 2);
        leader.fetched(3, 20);
        PartitionChangeRecord lost = new PartitionChangeRecord()
                .directories(List.of(DirectoryIds.UNASSIGNED, DirectoryIds.UNASSIGNED, DirectoryIds.LOST));
        leader.replication.changed(
                Leader.registration(0, 0, ReplicaList.of(1, 2, 3), ReplicaList.of(1, 2))
                        .merge(lost),
                20,
                leader.nowMs);
        leader.changed(0, 2, 1, 2);

        leader.fetched(3, 0);
        leader.fetched(2, 20);

        assertThat(leader.highWatermark).isEqualTo(20);
    }

    @Test
    void aDeletionOfRecordsDoesNotWaitForAnOfflineReplica() {
        Leader leader = new Leader(20, 20, 1, 2);
        leader.offline.add(3);
        leader.replication.noteLogStart(new FollowerId(2, 20), 7);

        assertThat(leader.replication.lowWatermark(7)).isEqualTo(7);
    }

    @Test
    void aReplicaThatWasRemovedNoLongerCounts() {
        Leader leader = new Leader(20, 10, 1, 2, 3);
        leader.fetched(2, 20);
        leader.replication.changed(
                Leader.registration(0, 1, ReplicaList.of(1, 2), ReplicaList.of(1, 2)), 20, leader.nowMs);
        assertThat(leader.advance()).isEqualTo(20);
        assertThat(leader.replication.refusal(new FollowerId(3, 30))).isEqualTo(ErrorCode.UNKNOWN_LEADER_EPOCH);
    }
}

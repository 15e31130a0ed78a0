package io.ottla.broker.api.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.dispatch.Calls;
import io.ottla.controller.QuorumInfo;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.DescribeQuorumRequest;
import io.ottla.wire.message.DescribeQuorumResponse;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Tests DescribeQuorum, which lists the voters and observers of the metadata log. */
class DescribeQuorumHandlerTest {
    private static final int VERSION = 2;

    private static QuorumInfo.Replica replica(int id, long logEndOffset) {
        return new QuorumInfo.Replica(id, new Uuid(id, id), List.of(), logEndOffset, 1_000 + id, 2_000 + id);
    }

    private static DescribeQuorumResponse.PartitionData describe(
            List<QuorumInfo.Replica> voters, List<QuorumInfo.Replica> observers) {
        QuorumInfo quorum = new QuorumInfo(OptionalInt.of(1), 7, OptionalLong.of(40), voters, observers);
        DescribeQuorumRequest request = new DescribeQuorumRequest()
                .topics(List.of(new DescribeQuorumRequest.TopicData()
                        .topicName("__cluster_metadata")
                        .partitions(List.of(new DescribeQuorumRequest.PartitionData()))));
        return Calls.call(
                        new DescribeQuorumHandler(() -> quorum, id -> Optional.empty()),
                        VERSION,
                        request,
                        DescribeQuorumResponse::read)
                .topics()
                .get(0)
                .partitions()
                .get(0);
    }

    @Test
    void theLeaderReportsHowFarAllReplicasAre() {
        DescribeQuorumResponse.PartitionData partition =
                describe(List.of(replica(1, 42), replica(2, -1)), List.of(replica(3, 41)));

        assertThat(partition.errorCode()).isEqualTo(ErrorCode.NONE.code());
        assertThat(partition.currentVoters())
                .extracting(DescribeQuorumResponse.ReplicaState::logEndOffset)
                .containsExactly(42L, -1L);
        assertThat(partition.observers()).singleElement().satisfies(observer -> {
            assertThat(observer.replicaId()).isEqualTo(3);
            assertThat(observer.replicaDirectoryId()).isEqualTo(new Uuid(3, 3));
            assertThat(observer.lastFetchTimestamp()).isEqualTo(1_003);
            assertThat(observer.lastCaughtUpTimestamp()).isEqualTo(2_003);
        });
    }

    @Test
    void aFollowerRefusesToDescribeTheQuorum() {
        DescribeQuorumResponse.PartitionData partition = describe(List.of(replica(1, -1), replica(2, -1)), List.of());

        assertThat(partition.errorCode()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER.code());
        assertThat(partition.currentVoters()).isEmpty();
    }
}

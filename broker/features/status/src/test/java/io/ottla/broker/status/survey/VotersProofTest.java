package io.ottla.broker.status.survey;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.status.Quorum;
import io.ottla.broker.status.Quorum.State;
import io.ottla.broker.status.Quorum.Voter;
import io.ottla.wire.message.DescribeQuorumResponse.PartitionData;
import io.ottla.wire.message.DescribeQuorumResponse.ReplicaState;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Before a node stops, each voter has to fetch again, and to have what was committed. */
class VotersProofTest implements ClientClock {
    private static final long COMMITTED = 100;
    private static final long PATIENCE_MS = 2_000;

    private long nowMs = 1_000;

    @Override
    public long nowMs() {
        return steadyMs();
    }

    @Override
    public long steadyMs() {
        return nowMs;
    }

    @Override
    public void sleep(long ms) {
        nowMs += ms;
    }

    private static ReplicaState voter(int id, long logEndOffset, long fetchedMs) {
        return new ReplicaState().replicaId(id).logEndOffset(logEndOffset).lastFetchTimestamp(fetchedMs);
    }

    private List<Voter> away(Supplier<ReplicaState> third) throws Exception {
        QuorumWatch.Source source = () -> Optional.of(new PartitionData()
                .leaderId(1)
                .highWatermark(COMMITTED)
                .currentVoters(List.of(voter(1, COMMITTED, nowMs), voter(2, COMMITTED, nowMs - 400), third.get())));
        return new QuorumWatch(source, this).await(PATIENCE_MS).away();
    }

    @Test
    void aVoterMayCatchUpMeanwhile() throws Exception {
        assertThat(away(() -> voter(3, nowMs < 2_000 ? 0 : COMMITTED, nowMs))).isEmpty();
    }

    @Test
    void aVoterThatHasJustDiedOrLagsIsFound() throws Exception {
        long diedMs = nowMs - 1;

        assertThat(away(() -> voter(3, COMMITTED, diedMs))).containsExactly(new Voter(3, State.SILENT));
        assertThat(away(() -> voter(3, COMMITTED - 1, nowMs))).containsExactly(new Voter(3, State.BEHIND));
    }

    @Test
    void aQuorumNeedsALeader() throws Exception {
        assertThat(new QuorumWatch(Optional::empty, this).await(PATIENCE_MS)).isEqualTo(Quorum.INACTIVE);
    }
}

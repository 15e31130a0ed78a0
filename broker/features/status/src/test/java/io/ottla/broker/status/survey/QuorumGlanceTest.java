package io.ottla.broker.status.survey;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.peer.client.ClientClock;
import io.ottla.wire.message.DescribeQuorumResponse.PartitionData;
import io.ottla.wire.message.DescribeQuorumResponse.ReplicaState;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A status waits only for a voter that may have just died. */
class QuorumGlanceTest implements ClientClock {
    private static final long START_MS = 100_000;

    private long nowMs = START_MS;

    @Override
    public long nowMs() {
        return nowMs;
    }

    @Override
    public long steadyMs() {
        return nowMs;
    }

    @Override
    public void sleep(long ms) {
        nowMs += ms;
    }

    private static ReplicaState voter(int id, long fetchedMs) {
        return new ReplicaState().replicaId(id).lastFetchTimestamp(fetchedMs).lastCaughtUpTimestamp(fetchedMs);
    }

    @ParameterizedTest
    @CsvSource({"400, 100, 0, 0", "1500, 400, 0, 400", "1500, 9000, 1, 2000", "6000, 9000, 1, 0"})
    void anOverdueVoterIsWatched(long silentMs, long fetchesAfterMs, int away, long waitedMs) throws Exception {
        QuorumWatch.Source source = () -> {
            long fetchedMs = nowMs - START_MS >= fetchesAfterMs ? nowMs : START_MS - silentMs;
            return Optional.of(
                    new PartitionData().leaderId(1).currentVoters(List.of(voter(1, nowMs), voter(2, fetchedMs))));
        };

        assertThat(new QuorumWatch(source, this).glance(2_000).away()).hasSize(away);
        assertThat(nowMs - START_MS).isEqualTo(waitedMs);
    }
}

package io.ottla.broker.cli.move;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.observe.status.survey.QuorumWatch;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DescribeLogDirsResponse.DescribeLogDirsResult;
import io.ottla.wire.message.DescribeQuorumResponse.PartitionData;
import io.ottla.wire.message.DescribeQuorumResponse.ReplicaState;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.MetadataResponse.MetadataResponseBroker;
import io.ottla.wire.message.MetadataResponse.MetadataResponsePartition;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** A cluster that cannot spare a node has obstacles. */
class ClusterHealthTest implements ClientClock {
    private static final long COMMITTED = 100;

    private final MetadataResponsePartition partition = new MetadataResponsePartition()
            .leaderId(1)
            .replicaNodes(List.of(1, 2))
            .isrNodes(List.of(2, 1));
    private final DescribeLogDirsResult folder =
            new DescribeLogDirsResult().logDir("/a").totalBytes(1 << 30).usableBytes(1 << 29);
    private final List<Integer> fenced = new ArrayList<>();
    private final SortedMap<Integer, String> silent = new TreeMap<>();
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

    private static List<String> obstacles(List<Finding> findings) {
        return findings.stream()
                .filter(finding -> finding.step().isPresent())
                .map(finding -> finding.subject() + ": " + finding.text())
                .toList();
    }

    private List<String> obstacles() {
        MetadataResponse metadata = new MetadataResponse()
                .brokers(List.of(new MetadataResponseBroker().nodeId(1), new MetadataResponseBroker().nodeId(2)))
                .topics(List.of(new MetadataResponseTopic().name("t").partitions(List.of(partition))));
        return obstacles(
                new ClusterHealth(metadata, fenced, silent, new TreeMap<>(Map.of(1, List.of(folder))), List.of())
                        .findings());
    }

    private static ReplicaState voter(int id, long logEndOffset, long fetchedMs) {
        return new ReplicaState().replicaId(id).logEndOffset(logEndOffset).lastFetchTimestamp(fetchedMs);
    }

    private List<String> ofQuorum(Supplier<ReplicaState> third) throws Exception {
        QuorumWatch.Source source = () -> Optional.of(new PartitionData()
                .leaderId(1)
                .highWatermark(COMMITTED)
                .currentVoters(List.of(voter(1, COMMITTED, nowMs), voter(2, COMMITTED, nowMs - 400), third.get())));
        return obstacles(new QuorumCheck(source, this).findings());
    }

    @Test
    void aSoundClusterHasNone() throws Exception {
        assertThat(obstacles()).isEmpty();
        assertThat(ofQuorum(() -> voter(3, nowMs < 3_000 ? 0 : COMMITTED, nowMs)))
                .isEmpty();
    }

    @Test
    void aBrokerIsMissedByItsReplicasItsRegistrationOrItsSilence() {
        partition.replicaNodes(List.of(1, 2, 3));
        fenced.add(4);
        silent.put(2, "refused");

        assertThat(obstacles())
                .containsExactly(
                        "broker 3: it is down or fenced",
                        "broker 4: it is down or fenced",
                        "broker 2: refused",
                        "partition t-0: it is under-replicated");
    }

    @Test
    void aPartitionNeedsALeader() {
        partition.leaderId(-1);

        assertThat(obstacles()).containsExactly("partition t-0: it has no leader");
    }

    @Test
    void aFolderMustBeOnlineAndHaveRoom() {
        folder.usableBytes(1 << 20);
        assertThat(obstacles()).singleElement().asString().contains("/a has less room");

        folder.errorCode(ErrorCode.KAFKA_STORAGE_ERROR.code());
        assertThat(obstacles()).containsExactly("broker 1: its data folder /a is offline");
    }

    @Test
    void aVoterThatHasJustDiedOrLagsIsFound() throws Exception {
        long diedMs = nowMs - 1;

        assertThat(ofQuorum(() -> voter(3, COMMITTED, diedMs)))
                .containsExactly("controller 3: it is a voter, but does not fetch the metadata log");
        assertThat(ofQuorum(() -> voter(3, COMMITTED - 1, nowMs)))
                .containsExactly("controller 3: it is a voter, but lags behind the metadata log");
    }

    @Test
    void aQuorumNeedsALeader() throws Exception {
        assertThat(obstacles(new QuorumCheck(Optional::empty, this).findings()))
                .containsExactly("the cluster: no active controller answers");
    }
}

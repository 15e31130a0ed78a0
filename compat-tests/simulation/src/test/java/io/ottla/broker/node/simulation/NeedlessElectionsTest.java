package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.storage.disk.sim.SimulatedDisk.Operation;
import io.ottla.testkit.Guarantee;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.message.ProduceResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A leader steps aside only for a replica that has shown that it is fitter. */
@Tag("full")
@Guarantee("false-alarms")
class NeedlessElectionsTest {
    private static final int BATCHES = 7;

    /** The first offset of the second segment. */
    private static final int SPOILT_OFFSET = 3;

    private final ScriptedPartition partition = new ScriptedPartition(
            Long.getLong("ottla.seed", 1),
            node -> "rsm.config.storage.s3.bucket.name=simulated\nremote.log.manager.task.interval.ms=500\n");
    private final SimulatedCluster cluster = partition.cluster;

    @AfterEach
    void close() {
        partition.close();
    }

    @Test
    void aBatchThatIsSpoiltOnAllReplicasCostsNoElectionAndNoNewRecord() {
        List<ScriptedPartition> all = createPartitions(12);
        all.forEach(each -> each.fill(BATCHES));
        all.forEach(each -> ScriptedPartition.ALL.forEach(node -> each.flip(node, 1)));
        all.forEach(each -> ScriptedPartition.ALL.forEach(each::awaitDamage));
        List<ErrorCode> responses = new ArrayList<>();
        int rounds = 30;

        for (int round = 0; round < rounds; round++) {
            for (ScriptedPartition each : all) {
                produce(each, 1, responses);
                assertThat(each.read(each.state().leader(), SPOILT_OFFSET).errorCode())
                        .isNotZero();
            }
            cluster.run(500);
        }

        assertThat(all).allMatch(each -> each.state().leaderEpoch() == 0, "has its first leader");
        assertThat(responses).hasSize(rounds * all.size()).containsOnly(ErrorCode.NONE);
        for (ScriptedPartition each : all) {
            for (int node : ScriptedPartition.ALL) {
                assertThat(each.offsets(node).stream().filter(offset -> offset >= BATCHES))
                        .hasSize(rounds);
            }
        }
    }

    @Test
    void theLeadGoesStraightToTheOnlyIntactReplica() {
        partition.configure("min.insync.replicas", "3");
        partition.fill(BATCHES);
        partition.blockRepairs(1);
        partition.blockRepairs(2);
        partition.flip(2, 1);
        partition.awaitDamage(2);
        partition.flip(1, 1);

        partition.await("node 3 leads", () -> partition.state().leader() == 3);

        assertThat(partition.state().leaderEpoch()).isEqualTo(1);
    }

    @Test
    void replicasThatLackDifferentRecordsDoNotTakeTurns() {
        partition.fill(BATCHES + 3);
        ScriptedPartition.ALL.forEach(partition::blockRepairs);
        ScriptedPartition.ALL.forEach(node -> partition.flip(node, node - 1));
        ScriptedPartition.ALL.forEach(partition::awaitDamage);
        cluster.elections().enforce();

        cluster.run(30_000);
    }

    @Test
    void theLeadGoesToAReplicaThatLacksFewerRecords() {
        partition.fill(BATCHES);
        ScriptedPartition.ALL.forEach(node -> partition.flip(node, 0));
        ScriptedPartition.ALL.forEach(partition::awaitDamage);
        int leader = partition.state().leader();

        partition.flip(leader, 1);

        partition.await("another node leads", () -> partition.state().leader() != leader);
        int epoch = partition.state().leaderEpoch();
        cluster.run(20_000);
        assertThat(partition.state().leaderEpoch()).isEqualTo(epoch);
        assertThat(partition.read(partition.state().leader(), SPOILT_OFFSET).errorCode())
                .isZero();
    }

    @Test
    void theLeaderStaysWhileAllDisksAreFull() {
        partition.configure("min.insync.replicas", "1");
        partition.fill(1);

        cluster.hosts().forEach(host -> host.disk().leaveRoomFor(0));
        cluster.run(1_000);

        assertLeaderStaysUnderWrites(60);
    }

    @Test
    void aLeaderWithAFullDiskLeavesForAFollowerWithSlowerFsyncs() {
        partition.fill(1);
        SickDisks disks = new SickDisks(cluster);
        for (int node : List.of(2, 3)) {
            cluster.plan().logDirs().forEach(dir -> disks.delay(partition.node(node), Operation.FORCE, dir, 600));
        }
        cluster.host(1).disk().leaveRoomFor(0);
        cluster.run(1_000);

        List<ErrorCode> responses = new ArrayList<>();
        for (int step = 0; step < 120 && !responses.contains(ErrorCode.NONE); step++) {
            produce(partition, -1, responses);
            cluster.run(500);
        }

        assertThat(responses).contains(ErrorCode.NONE);
    }

    @Test
    void theLeaderStaysWhileTheFsyncsOfAllNodesAreSlow() {
        partition.fill(1);
        SickDisks disks = new SickDisks(cluster);

        for (SimulatedProcess node : cluster.running()) {
            cluster.plan().logDirs().forEach(dir -> disks.delay(node, Operation.FORCE, dir, 1_200));
        }

        assertLeaderStaysUnderWrites(60);
    }

    @Test
    void theLeaderStaysWhileTheFsyncsOfAllNodesHang() {
        partition.fill(1);
        SickDisks disks = new SickDisks(cluster);

        for (SimulatedProcess node : cluster.running()) {
            cluster.plan().logDirs().forEach(dir -> disks.delay(node, Operation.FORCE, dir, SickDisks.HANG_MS));
        }

        assertLeaderStaysUnderWrites(30);
    }

    @Test
    void anEmptyLeaderStaysWhileAllNodesLackTheirTieredStore() {
        cluster.log().expectFindings();
        partition.configure("remote.storage.enable", "true");
        cluster.run(1_000);
        // A log of the partition's first epoch needs no look at the store.
        partition.restart(1, () -> {});
        partition.awaitSound();
        ScriptedPartition.ALL.forEach(cluster.bucket()::toggleMount);
        for (int follower : List.of(1, 3)) {
            partition.restart(follower, () -> {});
            partition.awaitSound();
        }

        partition.restart(2, () -> {});
        cluster.run(20_000);

        assertThat(partition.state().leaderEpoch()).isEqualTo(2);
    }

    private void assertLeaderStaysUnderWrites(int seconds) {
        int epoch = partition.state().leaderEpoch();
        for (int step = 0; step < 2 * seconds; step++) {
            produce(partition, -1, new ArrayList<>());
            cluster.run(500);
            assertThat(partition.state().leaderEpoch()).isEqualTo(epoch);
        }
    }

    private List<ScriptedPartition> createPartitions(int count) {
        cluster.operator().deleteTopic(KeyedWriter.TOPIC);
        cluster.operator().createTopic(KeyedWriter.TOPIC, count, 3, Map.of("internal.segment.bytes", "1500"));
        cluster.run(1_000);
        return IntStream.range(0, count).mapToObj(partition::sibling).toList();
    }

    /** Sends one record without idempotence. */
    private static void produce(ScriptedPartition to, int acks, List<ErrorCode> responses) {
        BatchBuilder batch = new BatchBuilder().append(to.nowMs(), null, Records.bytes("new"));
        to.node(to.state().leader())
                .<ProduceResponse>handle(
                        ApiKey.PRODUCE,
                        Requests.PRODUCE,
                        Requests.produceRequest(acks, KeyedWriter.TOPIC, to.id().partition(), Records.records(batch)),
                        response -> responses.add(ErrorCode.forCode(response.responses()
                                .getFirst()
                                .partitionResponses()
                                .getFirst()
                                .errorCode())));
    }
}

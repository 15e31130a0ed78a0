package io.ottla.controller.decide.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.decide.DecidingCluster;
import io.ottla.controller.decide.FenceStaleBroker;
import io.ottla.controller.decide.IncrementalAlterConfigs;
import io.ottla.controller.decide.RegisterBroker;
import io.ottla.controller.decide.UpdateFeatures;
import io.ottla.controller.decide.UpdateFeatures.Update;
import io.ottla.controller.decide.UpdateFeatures.UpgradeType;
import io.ottla.controller.decide.partition.AlterPartition.Member;
import io.ottla.controller.decide.partition.AlterPartition.Proposal;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.FeaturesImage;
import io.ottla.controller.image.LeaderRecoveryState;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/**
 * Tests the choice of a partition's leader while brokers stop, crash and return. The partition has replicas on brokers
 * 1, 2 and 3, and {@code min.insync.replicas} is 2. Broker 4 has no replica, and never stops. In the expected states,
 * {@code elr} are the eligible leader replicas (KIP-966).
 */
final class BrokerFailuresTest {
    private DecidingCluster cluster;
    private int starts;

    private void begin(DecidingCluster empty) {
        cluster = empty.withBrokers(1, 2, 3, 4).withTopic("t", List.of(List.of(1, 2, 3)));
        cluster.setTopicConfig("t", "min.insync.replicas", "2");
    }

    private void crash(int id) {
        cluster.sessions().expire(id);
        cluster.accept(new FenceStaleBroker(id, epoch(id)));
    }

    private void stop(int id) {
        cluster.accept(cluster.heartbeat(id, false, true));
        for (int other = 1; other <= 4; other++) {
            if (other != id && !cluster.image().nodes().broker(other).fenced()) {
                cluster.accept(cluster.heartbeat(other, false, false));
            }
        }
        assertThat(cluster.accept(cluster.heartbeat(id, false, true)).shouldShutDown())
                .isTrue();
        cluster.sessions().expire(id);
    }

    private void restart(int id, boolean stoppedCleanly) {
        restart(id, stoppedCleanly, DecidingCluster.directory(id));
    }

    private void restart(int id, boolean stoppedCleanly, Uuid directory) {
        starts++;
        RegisterBroker fresh = cluster.registration(id, new Uuid(50, starts));
        cluster.accept(new RegisterBroker(
                id,
                fresh.clusterId(),
                fresh.incarnationId(),
                fresh.listeners(),
                fresh.features(),
                fresh.rack(),
                List.of(directory),
                stoppedCleanly ? OptionalLong.of(epoch(id)) : OptionalLong.empty()));
        cluster.unfence(id);
    }

    /** The leader reports that the broker has all records again. */
    private void catchUp(int id) {
        PartitionRegistration now = cluster.partition("t", 0);
        List<Member> isr = new ArrayList<>();
        now.isr().union(ReplicaList.of(id)).toList().forEach(member -> isr.add(new Member(member, epoch(member))));
        Proposal proposal = new Proposal(
                cluster.image().topics().topic("t").id(),
                0,
                now.leaderEpoch(),
                now.partitionEpoch(),
                isr,
                LeaderRecoveryState.RECOVERED,
                List.of());
        assertThat(cluster.accept(new AlterPartition(now.leader(), epoch(now.leader()), List.of(proposal)))
                        .getFirst())
                .isInstanceOf(AlterPartition.Altered.class);
    }

    private long epoch(int id) {
        return cluster.image().nodes().broker(id).epoch();
    }

    private void expect(String state) {
        PartitionRegistration now = cluster.partition("t", 0);
        String leader = now.hasLeader() ? "leader " + now.leader() : "no leader";
        String recovery = now.leaderRecoveryState() == LeaderRecoveryState.RECOVERING ? ", recovering" : "";
        assertThat(leader + ", isr " + now.isr() + ", elr " + now.elr() + recovery)
                .isEqualTo(state);
    }

    @Test
    void replicasThatStopCleanlyStayEligible() {
        begin(DecidingCluster.latest());
        stop(1);
        expect("leader 2, isr [2, 3], elr []");
        stop(2);
        expect("leader 3, isr [3], elr [2]");
        stop(3);
        expect("no leader, isr [], elr [2, 3]");

        restart(1, true);
        expect("no leader, isr [], elr [2, 3]");
        restart(2, true);
        expect("leader 2, isr [2], elr [3]");
        restart(3, true);
        expect("leader 2, isr [2], elr [3]");
        catchUp(3);
        expect("leader 2, isr [2, 3], elr []");
    }

    /** The change of {@code min.insync.replicas} turns the eligible replicas into in-sync ones. */
    @Test
    void replicasThatStoppedCleanlyMayLeadAfterAChangeOfMinInsyncReplicas() {
        begin(DecidingCluster.latest());
        stop(1);
        stop(2);
        stop(3);
        cluster.accept(new IncrementalAlterConfigs(
                Map.of(ConfigResource.topic("t"), Map.of("min.insync.replicas", new IncrementalAlterConfigs.Set("1"))),
                false));
        expect("no leader, isr [2, 3], elr []");

        restart(2, true);
        expect("leader 2, isr [2], elr []");
    }

    /** The broker has stopped cleanly, but its replica may begin again with an empty log. */
    @Test
    void aReplicaIsNoLongerEligibleOnceItsBrokerReturnsWithoutADataFolder() {
        begin(DecidingCluster.latest());
        stop(1);
        stop(2);
        expect("leader 3, isr [3], elr [2]");

        restart(2, true, new Uuid(99, 50));
        expect("leader 3, isr [3], elr []");
    }

    @Test
    void aReplicaThatCrashedIsNoLongerEligibleOnceItReturns() {
        begin(DecidingCluster.latest());
        crash(1);
        crash(2);
        expect("leader 3, isr [3], elr [2]");

        restart(2, false);
        expect("leader 3, isr [3], elr []");
        crash(3);
        expect("no leader, isr [], elr [3]");
    }

    @Test
    void theLastLeaderLeadsAgainAfterAllReplicasHaveCrashed() {
        begin(DecidingCluster.latest());
        crash(1);
        crash(2);
        crash(3);
        expect("no leader, isr [], elr [2, 3]");

        restart(2, false);
        expect("no leader, isr [], elr [3]");
        restart(3, false);
        expect("leader 3, isr [3], elr [], recovering");
        catchUp(2);
        expect("leader 3, isr [3, 2], elr []");
    }

    @Test
    void withoutElrOnlyTheLastInSyncReplicaMayReturnAsLeader() {
        begin(DecidingCluster.withoutElr());
        crash(1);
        crash(2);
        crash(3);
        expect("no leader, isr [3], elr []");

        restart(1, true);
        restart(2, true);
        expect("no leader, isr [3], elr []");
        restart(3, false);
        expect("leader 3, isr [3], elr []");
    }

    private void switchElr(int level) {
        UpgradeType type = level == 0 ? UpgradeType.SAFE_DOWNGRADE : UpgradeType.UPGRADE;
        cluster.accept(new UpdateFeatures(
                List.of(new Update(FeaturesImage.ELIGIBLE_LEADER_REPLICAS_VERSION, (short) level, type)), false));
    }

    @Test
    void theLastLeaderLeadsAgainIfElrWasSwitchedOnAfterItsCrash() {
        begin(DecidingCluster.withoutElr());
        crash(1);
        crash(2);
        crash(3);
        switchElr(1);

        restart(1, false);
        expect("no leader, isr [3], elr []");
        restart(3, false);
        expect("leader 3, isr [3], elr [], recovering");
    }

    @Test
    void eligibleReplicasMayLeadAfterElrWasSwitchedOff() {
        begin(DecidingCluster.latest());
        stop(1);
        stop(2);
        stop(3);
        switchElr(0);

        restart(1, true);
        expect("no leader, isr [2, 3], elr []");
        restart(2, true);
        expect("leader 2, isr [2], elr []");
    }

    @Test
    void theLastKnownLeaderLeadsAgainAfterElrWasSwitchedOff() {
        begin(DecidingCluster.latest());
        crash(1);
        crash(2);
        crash(3);
        restart(2, false);
        restart(3, false, new Uuid(99, 50));
        expect("no leader, isr [], elr []");
        switchElr(0);

        crash(3);
        restart(3, false);
        expect("leader 3, isr [3], elr []");
    }

    @Test
    void theFirstReplicaToReturnLeadsIfLossIsPermitted() {
        begin(DecidingCluster.withoutElr());
        cluster.setTopicConfig("t", "unclean.leader.election.enable", "true");
        crash(1);
        crash(2);
        crash(3);
        expect("no leader, isr [3], elr []");

        restart(2, false);
        expect("leader 2, isr [2], elr [], recovering");
        restart(3, false);
        expect("leader 2, isr [2], elr [], recovering");
    }

    @Test
    void aLeaderThatRestartsBeforeItIsFencedHandsOver() {
        begin(DecidingCluster.latest());
        int before = cluster.partition("t", 0).leaderEpoch();
        cluster.sessions().expire(1);

        restart(1, false);

        expect("leader 2, isr [2, 3], elr []");
        assertThat(cluster.partition("t", 0).leaderEpoch()).isEqualTo(before + 1);
    }
}

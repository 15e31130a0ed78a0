package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.ConfigResource;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Node 3 copies a compacted log from node 1. It has passed the gap of a key's old value, and lacks the new value. */
@Tag("full")
class UnfinishedCopyTest {
    private static final String KEY = "replaced";
    private static final String RATE = "follower.replication.throttled.rate";
    private static final ConfigResource COPIER = new ConfigResource(ConfigResource.Type.BROKER, "3");

    private final ScriptedPartition partition = new ScriptedPartition(1);
    private final SimulatedCluster cluster = partition.cluster;

    @AfterEach
    void close() {
        partition.close();
    }

    private void configure() {
        KeyedWriter.COMPACTED.forEach(partition::configure);
        partition.configure("delete.retention.ms", "1200000");
        partition.configure("min.insync.replicas", "1");
        partition.configure("follower.replication.throttled.replicas", "*");
        cluster.operator().configure(COPIER, RATE, "200");
    }

    private void writeOldValue() {
        configure();
        partition.fill(1);
        leave(3);
        partition.append(partition.batch(KEY));
        partition.fill(20);
    }

    private void leave(int node) {
        cluster.host(node).kill();
        partition.await(
                "the node is out of sync", () -> !partition.state().isr().contains(node));
    }

    /** The quorum needs node 3 meanwhile, so only its fetches are blocked. */
    private void leaveSecondBehind() {
        cluster.network().block(3, 1);
        partition.start(3);
        leave(2);
    }

    private void copyPastGap() {
        partition.append(partition.batch(KEY));
        partition.await("the old value is gone", () -> {
            partition.fill(3);
            cluster.run(500);
            return !partition.offsets(1).contains(1L);
        });
        cluster.network().mend();
        partition.start(3);
        partition.await(
                "the copy has passed the gap", () -> partition.offsets(3).contains(4L));
        assertThat(partition.keys(3)).doesNotContain(KEY);
    }

    private void loseDisk(int node) {
        cluster.host(node).kill();
        new DiskFaults(cluster).empty(cluster.host(node));
    }

    private void loseSourceAndElect(int leader) {
        loseDisk(1);
        cluster.hosts().forEach(SimulatedHost::start);
        partition.await("the longest log leads", () -> partition.state().leader() == leader);
        cluster.operator().unset(COPIER, RATE);
        partition.awaitSound();
    }

    @Test
    void anElectedCopyWarnsAndAShorterReplicaKeepsTheOldValue() {
        configure();
        partition.fill(1);
        leave(3);
        partition.append(partition.batch(KEY));
        leaveSecondBehind();
        partition.fill(20);
        copyPastGap();
        List<String> warnings = cluster.log().collectWarnings();

        loseSourceAndElect(3);

        assertThat(warnings)
                .filteredOn(line -> line.contains("leads with an unfinished copy"))
                .hasSize(1);
        assertThat(partition.keys(3)).doesNotContain(KEY);
        assertThat(partition.keys(2)).contains(KEY);
    }

    @Test
    void theCopyGetsTheOldValueIfTheNewOneIsLost() {
        writeOldValue();
        leaveSecondBehind();
        copyPastGap();

        loseSourceAndElect(2);

        assertThat(partition.keys(3)).contains(KEY).isEqualTo(partition.keys(2));
        assertThat(partition.log(3).cuts().gaps().source()).isEmpty();
    }

    @Test
    void theCopyRepairsANewLeaderThatIsDamagedInTheCopiedPart() {
        writeOldValue();
        leaveSecondBehind();
        copyPastGap();
        partition.flip(2, 1);

        loseSourceAndElect(2);

        assertThat(ScriptedPartition.ALL)
                .allMatch(node -> partition.offsets(node).containsAll(List.of(1L, 3L)));
        assertThat(partition.log(3).truncations()).isZero();
    }

    @Test
    void aCopyThatLeadsBeforeItHasTheOldValueServesNoReader() {
        writeOldValue();
        leaveSecondBehind();
        copyPastGap();
        partition.blockRepairs(3);
        loseDisk(1);
        cluster.hosts().forEach(SimulatedHost::start);
        cluster.operator().unset(COPIER, RATE);
        partition.await(
                "the copy is in sync",
                () -> partition.state().leader() == 2 && partition.state().isr().contains(3));

        leave(2);
        partition.await("another node leads", () -> partition.state().hasLeader());
        cluster.operator().prefer(partition.id(), 3);
        cluster.run(3_000);
        assertThat(partition.read(3, 0).errorCode()).isNotZero();

        cluster.host(3).disk().heal();
        partition.start(2);
        partition.awaitSound();
        assertThat(partition.keys(3)).contains(KEY);
    }

    @Test
    void theCopyStaysUnfinishedThroughAMoveAndAKill() {
        writeOldValue();
        leaveSecondBehind();
        copyPastGap();
        Path target = partition.move(3);
        partition.await("the log has moved", () -> partition.log(3).folder().startsWith(target));
        cluster.host(3).kill();

        loseSourceAndElect(2);

        assertThat(partition.keys(3)).contains(KEY).isEqualTo(partition.keys(2));
    }

    @Test
    void theCopyGoesOnAfterACleanElection() {
        writeOldValue();
        copyPastGap();

        leave(1);
        assertThat(partition.log(3).cuts().gaps().unfinishedSource()).isPresent();
        cluster.operator().unset(COPIER, RATE);
        partition.await("it is in sync", () -> partition.state().isr().contains(3));

        assertThat(partition.keys(3)).contains(KEY);
        assertThat(partition.log(3).cuts().files()).isEmpty();
    }
}

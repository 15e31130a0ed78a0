package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.ConfigResource;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.testkit.Guarantee;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** The brokers' defaults for topics differ. One broker's default deletes nothing, and those of most brokers do. */
@Tag("full")
@Guarantee("wrong-clock")
class WrongDefaultsTest {
    /** The checks of the cluster allow retention in this topic. */
    private static final String TOPIC = TieredPlan.TOPIC;

    private static final String SHORT = "log.retention.ms=168";
    private static final int ROUNDS_MS = 3_000;

    private final SimulatedCluster cluster =
            new SimulatedCluster(new ClusterPlan(Pace.HURRIED, 3, 2, Set.of()), new SplittableRandom(1));
    private PartitionId id;

    @BeforeEach
    void fill() {
        cluster.start();
        cluster.clients().useKeys(1);
        cluster.operator().createTopic(TOPIC, 1, 3, Map.of("internal.segment.bytes", "1500"));
        cluster.run(500);
        id = cluster.create(TOPIC, 1).getFirst();
        letLead(1);
        SimulatedWriter writer = new SimulatedWriter(cluster, id);
        while (log(1).segmentCount() < 4) {
            writer.step();
            cluster.step(20);
        }
        writer.end();
        cluster.run(500);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @ParameterizedTest
    @FieldSource("io.ottla.broker.node.simulation.WrongDefaults#TYPOS")
    void oneBrokersDefaultDeletesNothingWhetherItFollowsOrLeads(String typo) {
        long bytes = log(1).sizeBytes();

        restart(3, typo);
        assertThat(sizes()).containsOnly(bytes);
        letLead(3);
        cluster.run(ROUNDS_MS);

        assertThat(sizes()).containsOnly(bytes);
    }

    @Test
    void aDefaultThatIsSetForOneRunningBrokerDeletesNothing() {
        long bytes = log(1).sizeBytes();

        cluster.operator().configure(ConfigResource.broker(1), "log.retention.ms", "168");
        cluster.run(ROUNDS_MS);

        assertThat(sizes()).containsOnly(bytes);
    }

    @Test
    void aBrokerThatIsDownStillCounts() {
        long bytes = log(1).sizeBytes();
        cluster.host(2).kill();

        restart(3, SHORT);
        letLead(3);
        cluster.run(ROUNDS_MS);

        assertThat(log(3).sizeBytes()).isEqualTo(bytes);
    }

    @Test
    void aRetiredBrokerDoesNotCount() {
        cluster.grow();
        restart(2, SHORT);
        restart(3, SHORT);
        letLead(2);
        cluster.run(ROUNDS_MS);
        assertThat(log(2).sizeBytes()).isPositive();

        cluster.host(4).kill();
        cluster.run(ROUNDS_MS);

        assertThat(log(2).sizeBytes()).isZero();
    }

    @Test
    void followersKeepWhatTheirLeaderKeeps() {
        long bytes = log(1).sizeBytes();

        restart(2, SHORT);
        restart(3, SHORT);

        assertThat(sizes()).containsOnly(bytes);
    }

    @Test
    void aDefaultOfMostBrokersDeletesOnAllReplicas() {
        restart(2, SHORT);
        restart(3, SHORT);

        letLead(2);
        cluster.run(ROUNDS_MS);

        assertThat(sizes()).containsOnly(0L);
    }

    @Test
    void aDefaultThatIsSetForAllBrokersDeletesAtOnce() {
        restart(3, "log.retention.ms=-1");

        cluster.operator().configure(ConfigResource.CLUSTER_DEFAULT, "log.retention.ms", "168");
        cluster.run(ROUNDS_MS);

        assertThat(sizes()).containsOnly(0L);
    }

    @Test
    void aFollowerFreesItsDiskWithoutWaitingForItsOwnCheck() {
        restart(3, "log.retention.check.interval.ms=3600000");

        cluster.operator().configure(TOPIC, "retention.ms", "168");
        cluster.run(ROUNDS_MS);

        assertThat(log(3).segmentCount()).isOne();
    }

    @Test
    void aLowerRetentionFreesTheFullDiskOfAFollower() {
        cluster.host(3).disk().leaveRoomFor(0);
        SimulatedWriter writer = new SimulatedWriter(cluster, id);
        cluster.runUntil("the replica has stepped aside", 20_000, () -> {
            writer.step();
            return !cluster.metadata().of(id).isr().contains(3);
        });
        writer.end();

        cluster.operator().configure(TOPIC, "retention.ms", "168");

        cluster.runUntil("the disk is free", 20_000, () -> log(3).sizeBytes() == 0);
    }

    private void restart(int node, String line) {
        WrongDefaults.restart(cluster.host(node), line);
        cluster.run(ROUNDS_MS);
    }

    private void letLead(int node) {
        cluster.runUntil("node " + node + " leads", 20_000, () -> {
            cluster.operator().prefer(id, node);
            return cluster.metadata().of(id).leader() == node;
        });
        cluster.run(200);
    }

    private List<Long> sizes() {
        return cluster.brokers().stream().map(node -> log(node).sizeBytes()).toList();
    }

    private PartitionLog log(int node) {
        return cluster.running(node).orElseThrow().partition(id).log();
    }
}

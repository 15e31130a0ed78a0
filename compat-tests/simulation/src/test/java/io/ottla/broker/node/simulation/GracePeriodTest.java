package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.InitProducerIdRequest;
import io.ottla.wire.message.InitProducerIdResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A broker that gets a signal serves on after the hand-over, so that its clients learn where to go. */
class GracePeriodTest {
    private static final int PATIENCE_MS = 20_000;

    /** Half of the grace period. */
    private static final int SOON_MS = 1_000;

    @AutoClose
    private SimulatedCluster cluster;

    /** Node 1 leads the only partition, and so coordinates all transactions. */
    private void start(int nodes) {
        cluster = new SimulatedCluster(new ClusterPlan(Pace.USUAL, nodes, 1, Set.of()), new SplittableRandom(1));
        cluster.start();
        cluster.operator().createTopic("__transaction_state", cluster.brokers());
        cluster.run(1_000);
    }

    private SimulatedProcess node(int id) {
        return cluster.running(id).orElseThrow();
    }

    @Test
    void aProducerHearsThatItsCoordinatorHasMoved() {
        start(3);
        PartitionId states = cluster.metadata().partitions().getFirst();
        SimulatedProcess former = node(1);
        former.stopGracefully();
        cluster.runUntil(
                "the hand-over",
                PATIENCE_MS,
                () -> cluster.metadata().of(states).leader() != 1);
        cluster.run(SOON_MS);

        List<ErrorCode> errors = new ArrayList<>();
        var request = new InitProducerIdRequest().transactionalId("payments").transactionTimeoutMs(60_000);
        former.<InitProducerIdResponse>handle(
                ApiKey.INIT_PRODUCER_ID, 5, request, response -> errors.add(ErrorCode.forCode(response.errorCode())));
        cluster.runUntil(
                "the end of the process", PATIENCE_MS, () -> cluster.running(1).isEmpty());

        assertThat(errors).containsExactly(ErrorCode.NOT_COORDINATOR);
    }

    @Test
    void anEmbeddedBrokerStopsAtOnce() {
        start(3);

        node(1).stop();

        cluster.runUntil(
                "the end of the process", SOON_MS, () -> cluster.running(1).isEmpty());
    }

    @Test
    void aBrokerThatLeadsNothingStopsAtOnce() {
        start(3);

        node(2).stopGracefully();

        cluster.runUntil(
                "the end of the process", SOON_MS, () -> cluster.running(2).isEmpty());
    }

    @Test
    void aSingleNodeStopsAtOnce() {
        start(1);

        node(1).stopGracefully();

        cluster.runUntil(
                "the end of the process", SOON_MS, () -> cluster.running().isEmpty());
    }

    @Test
    void aWholeClusterStopsAtOnce() {
        start(3);

        cluster.running().forEach(SimulatedProcess::stopGracefully);

        cluster.runUntil(
                "the end of all processes", SOON_MS, () -> cluster.running().isEmpty());
    }
}

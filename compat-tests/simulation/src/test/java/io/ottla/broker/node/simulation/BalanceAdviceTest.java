package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cli.balance.Goal;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.api.ApiKey;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The advice of {@code ottla balance} and {@code ottla drain} works, and neither undoes the other. */
@Tag("full")
class BalanceAdviceTest {
    private static final Goal EVEN = new Goal.Even();
    private static final String CORDON = "cordoned.log.dirs";

    @AutoClose
    private final GrownCluster grown = new GrownCluster(4, id -> "");

    private final SimulatedCluster cluster = grown.cluster;

    private Map<String, String> settingsOf(int brokerId) {
        return cluster.metadata().image().configs().ofBroker(brokerId);
    }

    @Test
    void aDrainedBrokerStaysEmptyUntilItIsTakenBack() {
        String advice = "ottla configs --bootstrap-server " + SimulatedCommand.BOOTSTRAP.getFirst()
                + " --alter --broker 2 --delete-config " + CORDON;
        assertThat(grown.run(new Goal.Drain(2)).result()).contains(advice);
        cluster.operator().createTopic("new", 8, 3, Map.of());
        grown.kill(2);
        grown.start(2);

        SimulatedCommand balance = grown.run(EVEN);
        assertThat(balance.result()).isIn("Done.", "Nothing to do.");
        assertThat(balance.output()).contains(advice);
        assertThat(grown.replicas()).containsExactly(12, 0, 12, 12);

        cluster.operator().unset(ConfigResource.broker(2), CORDON);
        cluster.run(200);
        assertThat(grown.run(EVEN).result()).isEqualTo("Done.");
        assertThat(grown.replicas()).containsOnly(9);
    }

    @Test
    void onlyTheCordonOfADrainEndsWithTheRegistration() {
        grown.configure(3, CORDON, "*");
        grown.run(new Goal.Drain(4)).result();
        assertThat(settingsOf(4)).containsKey(CORDON);

        for (int id : List.of(3, 4)) {
            cluster.operator().unregister(id);
        }
        cluster.run(200);

        assertThat(settingsOf(3)).containsKey(CORDON);
        assertThat(settingsOf(4)).isEmpty();
    }

    @Test
    void aRefusedDrainCordonsNothing() {
        grown.kill(4);

        assertThat(grown.run(new Goal.Drain(2)).result()).contains("too few brokers", "[4]");
        assertThat(settingsOf(2)).isEmpty();
    }

    @Test
    void aDrainThatCannotCordonSaysSo() {
        SimulatedCommand drain = grown.run(new Goal.Drain(2)).withoutRightTo(ApiKey.INCREMENTAL_ALTER_CONFIGS);

        assertThat(drain.result()).startsWith("Broker 2 has no replicas").contains("not cordoned");
        assertThat(drain.output()).contains("no right");
    }

    @Test
    void aDrainOfADeadBrokerIsAdvisedOnlyWhereItWorks() {
        grown.kill(4);
        grown.kill(3);
        assertThat(grown.run(EVEN).result()).contains("too few brokers").doesNotContain("ottla drain");

        grown.start(4);
        assertThat(grown.run(EVEN).result()).contains("'ottla drain 3 --apply --bootstrap-server ");
        assertThat(grown.run(new Goal.Drain(3)).result()).startsWith("Broker 3 has no replicas");
        assertThat(grown.run(EVEN).result()).isIn("Done.", "Nothing to do.");
    }

    @Test
    void deadBrokersWithAllReplicasOfAPartitionMustStart() {
        cluster.operator().deleteTopic(ClusterClients.PLAIN);
        cluster.operator().createTopic("lost", List.of(3, 4));
        cluster.run(200);
        grown.kill(4);
        grown.kill(3);

        assertThat(grown.run(EVEN).result()).contains("lost-0 has no leader").doesNotContain("ottla drain");
    }
}

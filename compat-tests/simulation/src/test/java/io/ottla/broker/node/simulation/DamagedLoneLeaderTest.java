package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Guarantee;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A leader that is alone in sync has lost records which no follower has copied. */
@Tag("full")
@Guarantee("lone-leader-handover")
class DamagedLoneLeaderTest {
    private final ScriptedPartition partition = new ScriptedPartition(Long.getLong("ottla.seed", 1));

    @AfterEach
    void close() {
        partition.close();
    }

    private void loseRecordsOfLeaderAlone(Runnable endFollower) {
        partition.create(List.of(1, 2));
        partition.fill(3);
        endFollower.run();
        partition.await(
                "the leader is alone",
                () -> partition.state().isr().size() == 1
                        && partition.cluster.running(2).isEmpty());
        partition.fill(5);
        partition.restart(1, () -> partition.lose(1, 1));
        partition.await("it leads again", () -> partition.state().leader() == 1);
        partition.start(2);
    }

    private void assertWritesGoOn() {
        partition.await("both are in sync", () -> partition.state().isr().size() == 2);
        partition.fill(1);
        partition.await("a new record is committed", () -> partition.log(2).highWatermark() == 4);
        assertThat(partition.offsets(1)).containsExactly(0L, 1L, 2L, 3L);
        assertThat(partition.log(1).health().isDamaged()).isFalse();
        assertThat(partition.log(1).cuts().files()).isNotEmpty();
    }

    @Test
    void anEligibleFollowerTakesOver() {
        loseRecordsOfLeaderAlone(() -> partition.node(2).stop());
        assertWritesGoOn();
    }

    @Test
    void aKilledFollowerTakesOver() {
        loseRecordsOfLeaderAlone(() -> partition.cluster.host(2).kill());
        assertWritesGoOn();
    }

    @Test
    void aFollowerPassesGivenUpRecordsAtTheEndOfTheLog() {
        partition.create(List.of(1, 2));
        partition.fill(3);
        partition.cluster.host(2).losePower();
        partition.await("the leader is alone", () -> partition.state().isr().size() == 1);
        partition.fill(1);
        // A follower must reach the start of the new epoch to get in sync.
        partition.restart(1, () -> {});
        partition.await("it leads again", () -> partition.state().leader() == 1);
        partition.flip(1, 1);
        partition.awaitDamage(1);
        partition.start(2);

        partition.configure("unclean.leader.election.enable", "true");

        partition.await("both are in sync", () -> partition.state().isr().size() == 2);
        assertThat(partition.offsets(2)).containsExactly(0L, 1L, 2L);
    }

    @Test
    void theLeaderStaysIfItHasCommittedRecordsAlone() {
        loseRecordsOfLeaderAlone(() -> {
            partition.configure("min.insync.replicas", "1");
            partition.node(2).stop();
        });
        partition.configure("min.insync.replicas", "2");
        partition.cluster.run(20_000);
        assertThat(partition.state().leader()).isEqualTo(1);
        assertThat(partition.offsets(1)).endsWith(6L, 7L);
    }
}

package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.ControllerSettings;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.decide.partition.AlterPartition;
import io.ottla.controller.decide.partition.AlterPartition.Member;
import io.ottla.controller.decide.partition.AlterPartition.Proposal;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicImage;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests how often the controller gives partitions back to their preferred leader. The preferred leader is broker 2,
 * which was down for a while.
 */
final class ElectionIntervalsTest {
    private static final int OTHER = 2;
    private static final Uuid OTHER_DIRECTORY = new Uuid(8, 8);
    /** The default interval at which the controller gives partitions back. */
    private static final int INTERVAL_MS = 300_000;

    /** More than the 1000 partitions that the controller gives back at once. */
    private static final int PARTITIONS = 1500;

    private final Harness harness = new Harness(1);
    private long otherEpoch;

    private void startWithOtherInSyncAgain() throws IOException {
        harness.open();
        long ownEpoch = harness.startBroker();
        startOther();
        List<CreateTopics.Assignment> assignments = new ArrayList<>();
        for (int id = 0; id < PARTITIONS; id++) {
            assignments.add(new CreateTopics.Assignment(id, List.of(OTHER, Harness.NODE)));
        }
        harness.call(new CreateTopics(
                List.of(new CreateTopics.NewTopic("t", -1, (short) -1, assignments, Map.of())), false));
        harness.nowMs += Harness.SESSION_TIMEOUT_MS + 1;
        harness.turn();
        startOther();
        assertThat(ledByOther()).isZero();
        List<Proposal> proposals = new ArrayList<>();
        topic().partitions().forEach((id, partition) -> proposals.add(inSync(id, partition)));
        harness.call(new AlterPartition(Harness.NODE, ownEpoch, proposals));
    }

    private void startOther() throws IOException {
        otherEpoch = harness.call(harness.registration(OTHER, OTHER_DIRECTORY));
        beat();
    }

    private void beat() throws IOException {
        harness.call(harness.heartbeat(OTHER, otherEpoch, false));
    }

    private TopicImage topic() {
        return harness.image().topics().topic("t");
    }

    private Proposal inSync(int id, PartitionRegistration partition) {
        return new Proposal(
                topic().id(),
                id,
                partition.leaderEpoch(),
                partition.partitionEpoch(),
                List.of(new Member(Harness.NODE, Member.ANY_EPOCH), new Member(OTHER, otherEpoch)),
                partition.leaderRecoveryState(),
                List.of());
    }

    private long ledByOther() {
        return topic().partitions().values().stream()
                .filter(partition -> partition.leader() == OTHER)
                .count();
    }

    @Test
    void partitionsReturnToTheirPreferredLeaderAfterTheInterval() throws IOException {
        startWithOtherInSyncAgain();

        harness.nowMs += INTERVAL_MS / 2;
        beat();
        assertThat(ledByOther()).isZero();

        harness.nowMs += INTERVAL_MS / 2;
        beat();
        assertThat(ledByOther()).isEqualTo(1000);
        assertThat(harness.loop().nextDeadlineMs()).isLessThanOrEqualTo(harness.nowMs);
        harness.turn();
        assertThat(ledByOther()).isEqualTo(PARTITIONS);
        assertThat(harness.loop().nextDeadlineMs()).isGreaterThan(harness.nowMs);
    }

    @Test
    void partitionsKeepTheirLeaderWithoutAnInterval() throws IOException {
        harness.elections = new ControllerSettings.Elections(0, INTERVAL_MS);
        startWithOtherInSyncAgain();

        harness.nowMs += 2 * INTERVAL_MS;
        beat();

        assertThat(ledByOther()).isZero();
    }
}

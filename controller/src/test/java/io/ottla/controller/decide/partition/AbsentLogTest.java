package io.ottla.controller.decide.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.decide.DecidingCluster;
import io.ottla.controller.decide.election.LogSummary;
import io.ottla.controller.decide.election.Logs;
import io.ottla.controller.decide.partition.AlterPartition.Member;
import io.ottla.controller.decide.partition.AlterPartition.Proposal;
import io.ottla.controller.image.AbsentLog;
import io.ottla.controller.image.MetadataVersion;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Broker 1 notes that broker 3 has at most the records "001". {@link Logs} explains the notation. */
final class AbsentLogTest {
    private static final AbsentLog NOTE =
            AbsentLog.atEnd(3, 3, Logs.of(1, "0012").epochs());

    private final DecidingCluster cluster = DecidingCluster.latest().healing(true);

    @Test
    void theNoteOutlastsOtherChangesAndASnapshot() {
        takeNote(true);
        cluster.accept(cluster.heartbeat(1, true, false));
        cluster.apply(partition().toRecord(topic(), 0, MetadataVersion.LATEST));
        assertThat(partition().leader()).isEqualTo(2);
        assertThat(partition().absentLogs()).containsExactly(NOTE);
    }

    @Test
    void theLeaderRemovesTheNote() {
        takeNote(true);
        propose(List.of());
        assertThat(partition().absentLogs()).isEmpty();
    }

    @Test
    void theNoteEndsWhenAControllerOfKafkaAddsTheReplicaToTheIsr() {
        takeNote(true);
        cluster.apply(
                new PartitionChangeRecord().topicId(topic()).partitionId(0).isr(List.of(1, 2, 3)));
        assertThat(partition().absentLogs()).isEmpty();
    }

    @Test
    void theNoteEndsWhenMostControllersHaveLostTheirDisks() {
        takeNote(true);
        cluster.accept(new SkipLostDecisions());
        assertThat(partition().absentLogs()).isEmpty();
    }

    @Test
    void theNoteIsDroppedIfTheNextLeaderWouldNotObeyIt() {
        takeNote(false);
        assertThat(partition().absentLogs()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"001!, true", "00112, true", "____2, true", "00, false", "0000, false", "0022, false"})
    void aLogCoversTheNoteIfItHasTheLastRecord(String text, boolean isCovered) {
        LogSummary log = Logs.of(1, text);
        assertThat(NOTE.isCoveredBy(log.logEndOffset(), log.epochs())).isEqualTo(isCovered);
    }

    private void takeNote(boolean doesSecondObey) {
        cluster.withBrokers(1).healing(doesSecondObey).withBrokers(2, 3);
        cluster.withTopic("t", List.of(List.of(1, 2, 3)));
        propose(List.of(NOTE));
    }

    private void propose(List<AbsentLog> notes) {
        PartitionRegistration now = partition();
        List<Member> isr = List.of(new Member(1, Member.ANY_EPOCH), new Member(2, Member.ANY_EPOCH));
        Proposal proposal = new Proposal(
                topic(), 0, now.leaderEpoch(), now.partitionEpoch(), isr, now.leaderRecoveryState(), notes);
        cluster.accept(new AlterPartition(1, cluster.image().nodes().broker(1).epoch(), List.of(proposal)));
    }

    private Uuid topic() {
        return cluster.image().topics().topic("t").id();
    }

    private PartitionRegistration partition() {
        return cluster.partition("t", 0);
    }
}

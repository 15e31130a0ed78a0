package io.ottla.controller.decide.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.decide.DecidingCluster;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.image.ReplicaList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A leader in epoch 1 has noted that broker 3 has at most three records. {@link Logs} explains the notation. */
final class AbsentLogTest {
    private final DecidingCluster cluster = DecidingCluster.latest().withBrokers(1, 2, 3);
    private AbsentLog note;

    @BeforeEach
    void takeNote() {
        fence();
        note = new AbsentLog(absent().epoch(), absent().departures(), new OffsetAndEpoch(3, 1));
    }

    @Test
    void theNoteEndsForGoodWhenTheBrokerIsUnfenced() {
        assertThat(note.holdsFor(absent())).isTrue();

        cluster.unfence(3);
        assertThat(note.holdsFor(absent())).isFalse();
        fence();
        assertThat(note.holdsFor(absent())).isFalse();
    }

    @Test
    void theNoteEndsForGoodWhenTheBrokerRestarts() {
        cluster.sessions().expire(3);
        cluster.withBrokers(3);
        fence();

        assertThat(note.holdsFor(absent())).isFalse();
    }

    @Test
    void brokersOfKafkaOrAnEarlierReleaseUpholdNoNote() {
        assertThat(AbsentLog.isUpheldBy(ReplicaList.of(1, 2), cluster.image().nodes()))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({"001!, true", "000, true", "00112, true", "____2, true", "00, false", "0022, false"})
    void aLogCoversTheNoteIfItHasItsEnd(String log, boolean isCovered) {
        assertThat(note.isCoveredBy(Logs.of(1, log))).isEqualTo(isCovered);
    }

    private void fence() {
        cluster.accept(cluster.heartbeat(3, true, false));
    }

    private BrokerRegistration absent() {
        return cluster.image().nodes().broker(3);
    }
}

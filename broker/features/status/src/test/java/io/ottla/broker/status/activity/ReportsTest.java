package io.ottla.broker.status.activity;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.metrics.TopicTraffic.Sums;
import io.ottla.broker.peer.client.Groups;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the rates and the choice of groups in a broker's reports. */
class ReportsTest {
    private static final Uuid FIRST = new Uuid(1, 1);
    private static final Uuid SECOND = new Uuid(1, 2);

    private final TopicRates rates = new TopicRates();

    private double recordsPerS(long atS, Uuid id, long records) {
        return rates.next(1_000 * atS, Map.of("orders", new Sums(records, 10 * records, 0)), name -> id)
                .byTopic()
                .get(id)
                .recordsPerS();
    }

    @Test
    void aRateNeedsARecentReadingBeforeIt() {
        assertThat(recordsPerS(0, FIRST, 9_000)).isNaN();
        assertThat(recordsPerS(30, FIRST, 9_600)).isEqualTo(20);
        assertThat(recordsPerS(3_600, FIRST, 99_000)).isNaN();
        assertThat(recordsPerS(3_630, FIRST, 99_000)).isZero();
    }

    @Test
    void theCountsOfADeletedTopicAreNoSpikeOfItsSuccessor() {
        recordsPerS(0, FIRST, 9_000);

        assertThat(recordsPerS(30, SECOND, 9_600)).isNaN();
        assertThat(recordsPerS(60, SECOND, 30)).isNaN();
        assertThat(recordsPerS(90, SECOND, 60)).isEqualTo(1);
    }

    @Test
    void aGroupThatHasJustLostItsMembersStaysAheadOfIdleGroups() {
        ChosenGroups chosen = new ChosenGroups();
        Groups.Listed idle = new Groups.Listed("a", "classic", "Empty");
        Groups.Listed failed = new Groups.Listed("b", "classic", "Empty");
        chosen.choose(List.of(idle, new Groups.Listed("b", "classic", "Stable")), 1);

        assertThat(chosen.choose(List.of(idle, failed), 1)).containsExactly(failed);
        assertThat(chosen.hasAll()).isFalse();
    }
}

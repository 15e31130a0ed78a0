package io.ottla.broker.data.share.flight;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.BrokenInvariantException;
import org.junit.jupiter.api.Test;

class AcquisitionTest extends OnSharePartition {
    @Test
    void onlyAStrictFetchCutsABatch() {
        log.append(10, 10, 10);
        assertThat(fetch("a", new Demand(3, 500, false))).isEqualTo("0-9#1");
        assertThat(fetch("b", new Demand(13, 1, true))).isEqualTo("10-22#1");
        assertThat(fetch("c")).isEqualTo("23-29#1");
    }

    @Test
    void theBatchSizeSplitsRangesBetweenBatchesAlsoWhenTheyComeAgain() {
        log.append(3, 3, 7, 2);
        assertThat(fetch("a", new Demand(500, 5, false))).isEqualTo("0-5#1 6-12#1 13-14#1");
        acknowledge("a", range(0, 1, RELEASE), range(2, 14, RELEASE));
        log.append(1);
        assertThat(fetch("b")).isEqualTo("0-5#2 6-12#2 13-14#2 15-15#1");
    }

    @Test
    void aFullWindowGivesOutOnlyReleasedRecordsUntilItsStartMoves() {
        log.append(60, 60, 60);
        assertThat(fetch("a")).isEqualTo("0-119#1");
        acknowledge("a", range(1, 119, ACCEPT));
        assertThat(partition.nextFetchOffset()).isEqualTo(SharePartition.NO_OFFSET);
        assertThat(partition.backlog(log.endOffset())).isEqualTo(61);
        acknowledge("a", range(0, 0, RELEASE));
        assertThat(fetch("b")).isEqualTo("0-0#2");
        acknowledge("b", range(0, 0, ACCEPT));
        assertThat(fetch("b")).isEqualTo("120-179#1");
    }

    @Test
    void anOutdatedSelectionCannotTakeRecordsFromAnotherMember() {
        log.append(5);
        Selection outdated = select(new Demand(5, 5, false));
        assertThat(fetch("a")).isEqualTo("0-4#1");
        assertThatThrownBy(() -> partition.acquire("b", outdated, nowMs)).isInstanceOf(BrokenInvariantException.class);
    }
}

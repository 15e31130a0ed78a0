package io.ottla.broker.data.share.flight;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.api.ErrorCode;
import org.junit.jupiter.api.Test;

class MissingRecordsTest extends OnSharePartition {
    @Test
    void abortedAndCompactedRecordsAreArchivedWithoutLetters() {
        log.append(2, 2);
        fetch("a");
        acknowledge("a", range(0, 3, RELEASE));
        log.remove(0);
        log.add(3, true);
        log.append(2);
        assertThat(fetch("a")).isEqualTo("2-3#2 7-8#1");
        acknowledge("a", range(2, 3, ACCEPT), range(7, 8, ACCEPT, GAP));
        assertThat(store.read().startOffset()).isEqualTo(9);
        assertThat(letters).isEmpty();
    }

    @Test
    void aGapOfBillionsIsPassedAtOnce() {
        log.append(1, 4_999_999_999L, 1);
        log.remove(1);
        assertThat(fetch("a")).isEqualTo("0-0#1");
        assertThat(partition.takeEffects().write().orElseThrow().deliveryCompleteCount())
                .isEqualTo(Integer.MAX_VALUE);
        send("a", range(0, 0, ACCEPT));
        assertThat(fetch("a")).isEqualTo("5000000000-5000000000#1");
    }

    @Test
    void theStartFollowsTheLogIntoAnAcquiredBatch() {
        log.append(10);
        fetch("a");
        partition.logStartsAt(4);
        assertThat(acknowledge("a", range(0, 9, RELEASE))).isEqualTo(ErrorCode.NONE);
        assertThat(fetch("a")).isEqualTo("4-9#2");
    }

    @Test
    void aDeletedRecordKeepsItsClaimToALetter() {
        log.append(2, 20);
        fetch("a", new Demand(2, 2, false));
        acknowledge("a", range(0, 0, REJECT));
        partition.logStartsAt(10);
        assertThat(fetch("a")).isEqualTo("10-21#1");
        assertThat(partition.startOffset()).isZero();
        partition.deadLettersWritten(letters);
        assertThat(partition.startOffset()).isEqualTo(10);
    }
}

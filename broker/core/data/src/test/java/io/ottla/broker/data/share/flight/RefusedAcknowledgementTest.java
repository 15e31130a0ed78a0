package io.ottla.broker.data.share.flight;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.api.ErrorCode;
import java.util.List;
import org.junit.jupiter.api.Test;

class RefusedAcknowledgementTest extends OnSharePartition {
    @Test
    void oneRecordOfAnotherMemberRefusesAll() {
        log.append(2);
        fetch("a");
        log.append(2);
        fetch("b");
        assertThat(acknowledge("a", range(0, 1, ACCEPT), range(2, 2, ACCEPT)))
                .isEqualTo(ErrorCode.INVALID_RECORD_STATE);
        assertThat(partition.count(RecordState.ACQUIRED)).isEqualTo(4);
    }

    @Test
    void theErrorForUndeliveredOffsetsDependsOnRecordsInFlight() {
        log.append(2);
        assertThat(acknowledge("a", range(0, 1, ACCEPT))).isEqualTo(ErrorCode.INVALID_RECORD_STATE);
        fetch("a");
        assertThat(acknowledge("a", range(0, Long.MAX_VALUE, ACCEPT))).isEqualTo(ErrorCode.INVALID_REQUEST);
    }

    @Test
    void malformedRangesAreInvalidRequests() {
        log.append(9);
        fetch("a");
        assertThat(List.of(
                        acknowledge("a", range(0, 2)),
                        acknowledge("a", range(0, 2, ACCEPT, ACCEPT)),
                        acknowledge("a", range(0, 2, 5)),
                        acknowledge("a", range(0, 2, -1)),
                        acknowledge("a", range(2, 1, ACCEPT)),
                        acknowledge("a", range(-2, 1, ACCEPT)),
                        acknowledge("a", range(1, 2, ACCEPT), range(1, 3, RELEASE))))
                .containsOnly(ErrorCode.INVALID_REQUEST);
    }

    @Test
    void oneRequestCannotEndALockTwice() {
        log.append(4);
        fetch("a");

        assertThat(acknowledge("a", range(1, 2, ACCEPT), range(2, 3, RELEASE)))
                .isEqualTo(ErrorCode.INVALID_RECORD_STATE);
        assertThat(partition.count(RecordState.ACQUIRED)).isEqualTo(4);
    }

    @Test
    void aGroupCanForbidRenewals() {
        partition.limits(new ShareLimits(LOCK_MS, 5, 100, false, true, AT_ONCE, false, Lookahead.NONE));
        log.append(1);
        fetch("a");
        assertThat(acknowledge("a", range(0, 0, RENEW))).isEqualTo(ErrorCode.INVALID_RECORD_STATE);
    }
}

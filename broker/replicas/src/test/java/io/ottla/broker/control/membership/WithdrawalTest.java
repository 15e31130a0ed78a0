package io.ottla.broker.control.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.control.membership.Withdrawal.Others;
import io.ottla.broker.control.membership.Withdrawal.Standing;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when a broker with a hanging disk leaves the service, and when it returns. */
class WithdrawalTest {
    private final Withdrawal withdrawal = new Withdrawal();
    private long nowMs;

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "others can take over, ACTIVE, SOME, true, false",
        "others have taken over, FENCED, ALL, true, true",
        "no controller answers, UNKNOWN, ALL, false, true",
        "the only broker, ACTIVE, NONE, false, false",
        "a single node whose controller hangs too, UNKNOWN, NONE, false, false"
    })
    void aHangLeadsToAFenceOnlyWhereThatHelps(
            String name, Standing standing, Others others, boolean wantsFence, boolean refuses) {
        withdrawal.step(true, standing, others, 0);
        assertThat(withdrawal.wantsFence()).isEqualTo(wantsFence);
        assertThat(withdrawal.refusesRequests()).isEqualTo(refuses);

        withdrawal.step(false, standing, others, 500);
        assertThat(withdrawal.wantsFence()).isFalse();
        assertThat(withdrawal.refusesRequests()).isFalse();
    }

    @Test
    void theWishStaysWhenTheOthersAreFencedToo() {
        withdrawal.step(true, Standing.ACTIVE, Others.ALL, 0);
        withdrawal.step(true, Standing.FENCED, Others.NONE, 500);

        assertThat(withdrawal.wantsFence()).isTrue();
    }

    @Test
    void theRestDoublesWithEachHangUnlessTheBrokerIsNeeded() {
        assertThat(Stream.generate(() -> restMs(Others.ALL)).limit(6))
                .containsExactly(500L, 4_000L, 8_000L, 16_000L, 32_000L, 32_000L);
        assertThat(restMs(Others.SOME)).isEqualTo(500);

        nowMs += 600_000;
        assertThat(restMs(Others.ALL)).isEqualTo(500);
    }

    private long restMs(Others others) {
        long hungMs = nowMs;
        withdrawal.step(true, Standing.ACTIVE, others, nowMs);
        while (withdrawal.wantsFence()) {
            nowMs += 500;
            withdrawal.step(false, Standing.FENCED, others, nowMs);
        }
        return nowMs - hungMs;
    }
}

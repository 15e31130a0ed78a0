package io.ottla.broker.data.append;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AppendTurnsTest {
    private final AppendTurns turns = new AppendTurns();

    private boolean admits(int writerId, long readOffset, int claimMs, long nowMs) {
        return turns.admits(new ConditionalAppend(0, readOffset, writerId, claimMs), 5, nowMs);
    }

    @Test
    void onlyAWriterThatHasReadToTheEndMayAppend() {
        assertThat(admits(1, 4, 0, 0)).isFalse();
        assertThat(admits(1, 6, 0, 0)).isFalse();
        assertThat(admits(2, 5, 0, 0)).isTrue();
    }

    @Test
    void claimsAreServedInTheirOrder() {
        admits(1, 4, 100, 0);
        admits(2, 4, 100, 0);

        assertThat(admits(2, 5, 100, 90)).isFalse();
        assertThat(admits(1, 5, 100, 90)).isTrue();
        assertThat(admits(1, 5, 0, 180)).isFalse();
        assertThat(admits(2, 5, 100, 180)).isTrue();
        assertThat(admits(1, 5, 0, 180)).isTrue();
    }

    @Test
    void theTurnOfAWriterThatStaysAwayEnds() {
        admits(1, 4, Integer.MAX_VALUE, 0);

        assertThat(admits(2, 5, 0, AppendTurns.CLAIM_MAX_MS)).isFalse();
        assertThat(admits(2, 5, 0, AppendTurns.CLAIM_MAX_MS + 1)).isTrue();
    }
}

package io.ottla.broker.control.reach;

import static io.ottla.broker.control.reach.Silences.ROUNDS_UNTIL_UNREACHED;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Broker 2 is active with epoch 7. */
class SilencesTest {
    private static final Map<Integer, Long> ACTIVE = Map.of(2, 7L);

    private final Silences silences = new Silences();

    @BeforeEach
    void hear() {
        silences.endRound(ACTIVE, id -> true);
    }

    private void silent(int rounds, Map<Integer, Long> active) {
        for (int round = 0; round < rounds; round++) {
            silences.endRound(active, id -> false);
        }
    }

    @Test
    void aSilentBrokerIsProbedBeforeItCountsAsUnreachable() {
        silent(1, ACTIVE);
        assertThat(silences.needsProbe(2)).isFalse();

        silent(ROUNDS_UNTIL_UNREACHED - 2, ACTIVE);
        assertThat(silences.needsProbe(2)).isTrue();
        assertThat(silences.unreached()).isEmpty();

        silent(1, ACTIVE);
        assertThat(silences.unreached()).isEqualTo(ACTIVE);
    }

    @Test
    void oneAnswerEndsTheSilence() {
        silent(2 * ROUNDS_UNTIL_UNREACHED, ACTIVE);
        assertThat(silences.unreached()).isEqualTo(ACTIVE);

        hear();

        assertThat(silences.unreached()).isEmpty();
    }

    @Test
    void aBrokerBeginsAnewAfterARestartOrAFence() {
        silent(ROUNDS_UNTIL_UNREACHED, ACTIVE);
        silent(ROUNDS_UNTIL_UNREACHED, Map.of(2, 8L));
        assertThat(silences.unreached()).isEmpty();

        silent(1, Map.of());
        silent(ROUNDS_UNTIL_UNREACHED, Map.of(2, 8L));
        assertThat(silences.unreached()).isEmpty();
    }
}

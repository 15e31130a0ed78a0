package io.ottla.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.LoopPlan.Amount;
import io.ottla.broker.net.LoopPlan.Move;
import org.junit.jupiter.api.Test;

class LoopPlanTest {
    private final LoopPlan plan = new LoopPlan(1, 63);

    @Test
    void fullLoadReachesAllLoopsInSixChecks() {
        for (int check = 0; check < 6; check++) {
            plan.next(loop -> 1);
        }
        assertThat(plan.serving()).isEqualTo(63);
        assertThat(plan.next(loop -> 1)).isEmpty();
    }

    @Test
    void oneBusyConnectionStartsOnlyOneFurtherLoop() {
        for (int check = 0; check < 100; check++) {
            assertThat(plan.next(loop -> loop == 0 ? 1 : 0)).containsExactly(new Move(0, 1, Amount.HALF));
        }
    }

    @Test
    void loopsAreJoinedOnlyAfterALastingCalm() {
        plan.next(loop -> 1);
        for (int check = 1; check < 3 * LoopPlan.LIGHT_CHECKS; check++) {
            double load = check % LoopPlan.LIGHT_CHECKS == 0 ? 0.2 : 0.1;
            assertThat(plan.next(loop -> load)).isEmpty();
        }
        assertThat(plan.next(loop -> 0.1)).containsExactly(new Move(1, 0, Amount.ALL));
        assertThat(plan.next(loop -> 0)).isEmpty();
        assertThat(plan.serving()).isOne();
    }
}

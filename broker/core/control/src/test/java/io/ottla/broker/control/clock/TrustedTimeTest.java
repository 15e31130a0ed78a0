package io.ottla.broker.control.clock;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Which time a broker stamps with and deletes by, after what its own clock and the others have shown. */
class TrustedTimeTest {
    /** The offset of a right clock from the steady one. */
    private static final long RIGHT = Duration.ofDays(20_000).toMillis();

    private static final long AHEAD = RIGHT + Duration.ofDays(365).toMillis();
    private static final long BEHIND = RIGHT - Duration.ofDays(365).toMillis();
    private static final Testimony SILENT = new Testimony(List.of(), 1, 0);
    private static final Testimony DOWN = new Testimony(List.of(), 0, 2);

    private final ClockJudge judge = new ClockJudge(ClockMemory.NONE, 0);
    private TrustedTime trusted = TrustedTime.UNKNOWN;
    private long steadyMs = 1_000;

    private static Testimony told(Long... offsetsMs) {
        return new Testimony(List.of(offsetsMs), 0, 0);
    }

    private void compare(long ownOffsetMs, Testimony others) {
        trusted = judge.judge(ownOffsetMs, others, steadyMs);
    }

    private void assertTimes(long ownOffsetMs, long stampOffsetMs, long expiryOffsetMs) {
        long ownMs = steadyMs + ownOffsetMs;
        assertThat(trusted.nowMs(ownMs, steadyMs) - steadyMs).as("stamps").isEqualTo(stampOffsetMs);
        assertThat(trusted.expiryMs(ownMs, steadyMs) - steadyMs).as("expiry").isEqualTo(expiryOffsetMs);
    }

    private void assertNothingExpires(long ownOffsetMs) {
        assertTimes(ownOffsetMs, ownOffsetMs, -steadyMs);
    }

    @Test
    void aClockThatIsNearlyRightIsUsedAsItIs() {
        compare(RIGHT + 20_000, told(RIGHT, RIGHT));

        assertTimes(RIGHT + 20_000, RIGHT + 20_000, RIGHT + 20_000);
    }

    @Test
    void aJumpHasNoEffectBeforeTheNextComparison() {
        compare(RIGHT, told(RIGHT, RIGHT));
        steadyMs += 5_000;

        assertTimes(AHEAD, RIGHT, RIGHT);
        assertTimes(BEHIND, RIGHT, BEHIND);
    }

    @Test
    void aClockThatIsWrongFromTheStartIsOutvoted() {
        assertNothingExpires(AHEAD);
        compare(AHEAD, told(RIGHT, RIGHT));

        assertTimes(AHEAD, RIGHT, RIGHT);
    }

    @Test
    void oneWrongWitnessChangesNothing() {
        compare(RIGHT, told(BEHIND, RIGHT));
        assertTimes(RIGHT, RIGHT, RIGHT);

        compare(RIGHT, told(AHEAD, RIGHT));
        assertTimes(RIGHT, RIGHT, RIGHT);
    }

    @Test
    void aJumpOfAllClocksIsAcceptedAtOnce() {
        compare(RIGHT, told(RIGHT, RIGHT));
        compare(AHEAD, told(AHEAD, AHEAD));

        assertTimes(AHEAD, AHEAD, AHEAD);
    }

    @Test
    void twoBrokersThatNeverAgreedDeleteByTheEarlierClock() {
        compare(AHEAD, Testimony.NOBODY);
        compare(AHEAD, told(RIGHT));

        assertTimes(AHEAD, AHEAD, RIGHT);
    }

    @Test
    void twoBrokersKeepTheTimeThatTheyAgreedOn() {
        compare(RIGHT, told(RIGHT));
        compare(RIGHT, told(BEHIND));
        assertTimes(RIGHT, RIGHT, RIGHT);

        compare(BEHIND, told(RIGHT));
        assertTimes(BEHIND, RIGHT, BEHIND);
    }

    @Test
    void halfOfTheClocksAreNoMajority() {
        compare(RIGHT, told(RIGHT, BEHIND, BEHIND));

        assertTimes(RIGHT, RIGHT, BEHIND);
    }

    @Test
    void aBrokerThatIsCutOffNeverAcceptsItsClock() {
        compare(AHEAD, SILENT);
        steadyMs += 2 * ClockJudge.WAIT_MS;
        compare(AHEAD, SILENT);

        assertNothingExpires(AHEAD);
    }

    @Test
    void theOnlyRunningBrokerWaitsBeforeItAcceptsItsClock() {
        compare(RIGHT, DOWN);
        assertNothingExpires(RIGHT);

        steadyMs += ClockJudge.WAIT_MS;
        compare(RIGHT, DOWN);
        assertTimes(RIGHT, RIGHT, RIGHT);
    }

    @Test
    void theWaitOfAnOutvotedBrokerBeginsWhenItIsAlone() {
        compare(AHEAD, DOWN);
        compare(AHEAD, told(RIGHT, RIGHT));
        steadyMs += ClockJudge.WAIT_MS;
        compare(AHEAD, DOWN);

        assertTimes(AHEAD, RIGHT, RIGHT);
    }

    @Test
    void theOnlyRunningBrokerStampsNothingInThePastAfterItsMachineHasSlept() {
        compare(RIGHT, told(RIGHT, RIGHT));
        compare(RIGHT, DOWN);

        compare(AHEAD, DOWN);

        assertTimes(AHEAD, AHEAD, RIGHT);
    }

    @Test
    void aSingleNodeAcceptsAJumpAfterTheWait() {
        compare(RIGHT, Testimony.NOBODY);
        assertTimes(RIGHT, RIGHT, RIGHT);

        steadyMs += ClockJudge.WAIT_MS;
        compare(AHEAD, Testimony.NOBODY);
        steadyMs += ClockJudge.WAIT_MS - 1;
        compare(AHEAD, Testimony.NOBODY);
        assertTimes(AHEAD, AHEAD, RIGHT);

        steadyMs++;
        compare(AHEAD, Testimony.NOBODY);
        assertTimes(AHEAD, AHEAD, AHEAD);
    }

    @Test
    void aSingleNodeWhoseClockIsSetBackStampsNothingInThePast() {
        compare(RIGHT, Testimony.NOBODY);
        compare(BEHIND, Testimony.NOBODY);

        assertTimes(BEHIND, RIGHT, BEHIND);
    }

    @Test
    void aSlowDriftIsNoJump() {
        for (long aheadMs = 0; aheadMs <= 200_000; aheadMs += 1_000) {
            steadyMs += ClockJudge.WAIT_MS / 4;
            compare(RIGHT + aheadMs, Testimony.NOBODY);

            assertTimes(RIGHT + aheadMs, RIGHT + aheadMs, RIGHT + aheadMs);
        }
    }

    @Test
    void aControllerWithoutABrokerAcceptsAJumpAfterTheWait() {
        AtomicLong offsetMs = new AtomicLong(RIGHT);
        LoneClock clock = new LoneClock(() -> steadyMs + offsetMs.get(), () -> steadyMs);

        steadyMs += 2 * ClockJudge.WAIT_MS;
        offsetMs.set(AHEAD);
        assertThat(clock.expiryMs()).isEqualTo(steadyMs + RIGHT);

        steadyMs += ClockJudge.WAIT_MS;
        assertThat(clock.expiryMs()).isEqualTo(steadyMs + AHEAD);
    }

    @Test
    void smallStepsAddUpToAJump() {
        for (long aheadMs = 0; aheadMs <= 200_000; aheadMs += 20_000) {
            steadyMs += ClockJudge.WAIT_MS / 4;
            compare(RIGHT + aheadMs, Testimony.NOBODY);
        }

        assertTimes(RIGHT + 200_000, RIGHT + 200_000, RIGHT);
    }
}

package io.ottla.broker.control.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.control.membership.Successors.Cover;
import io.ottla.broker.control.membership.Withdrawal.Course;
import io.ottla.broker.control.membership.Withdrawal.Hang;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when a broker with a hanging disk leaves the service, and when it returns. */
class WithdrawalTest {
    private final Withdrawal withdrawal = new Withdrawal();
    private long nowMs;

    private Course after(long ms, Hang hang, Cover cover) {
        nowMs += ms;
        withdrawal.step(hang, cover, true, nowMs);
        return withdrawal.course();
    }

    @ParameterizedTest
    @CsvSource({
        "PARTIAL, NONE, STAY",
        "TOTAL, NONE, STAY",
        "PARTIAL, SOME, STEP_ASIDE",
        "TOTAL, SOME, FENCE",
        "PARTIAL, ALL, FENCE"
    })
    void aBrokerGivesUpWorkOnlyWhereThatHelps(Hang hang, Cover cover, Course course) {
        assertThat(after(Withdrawal.NOTICE_MS - 1, hang, cover)).isEqualTo(Course.STAY);
        assertThat(after(1, hang, cover)).isEqualTo(course);
        assertThat(after(500, Hang.NONE, cover)).isEqualTo(Course.STAY);
    }

    @Test
    void aBrokerStaysWhileNoControllerAnswers() {
        withdrawal.step(Hang.TOTAL, Cover.ALL, false, 60_000);

        assertThat(withdrawal.course()).isEqualTo(Course.STAY);
    }

    @Test
    void aBrokerReturnsWhenTheOthersHangToo() {
        assertThat(after(5_000, Hang.PARTIAL, Cover.ALL)).isEqualTo(Course.FENCE);
        assertThat(after(500, Hang.PARTIAL, Cover.NONE)).isEqualTo(Course.STAY);
    }

    @Test
    void theRestDoublesWithEachHangUnlessTheBrokerIsNeeded() {
        assertThat(Stream.generate(() -> restMs(Cover.ALL)).limit(6))
                .containsExactly(500L, 4_000L, 8_000L, 16_000L, 32_000L, 32_000L);
        assertThat(restMs(Cover.SOME)).isEqualTo(500);
        nowMs += 600_000;
        assertThat(restMs(Cover.ALL)).isEqualTo(500);
    }

    private long restMs(Cover cover) {
        Course course = after(5_000, Hang.TOTAL, cover);
        long hungMs = nowMs;
        while (course == Course.FENCE) {
            course = after(500, Hang.NONE, cover);
        }
        return nowMs - hungMs;
    }
}

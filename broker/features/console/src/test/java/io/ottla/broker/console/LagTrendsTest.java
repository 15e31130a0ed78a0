package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.peer.client.GroupMembers;
import io.ottla.broker.status.lag.Position;
import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the trend of a lag tells a group that falls behind from one that is between two commits. */
class LagTrendsTest {
    private static final int PARTITIONS = 3;
    private static final long FIRST_MS = 101_300;
    private static final long WATCH_MS = 180_000;

    /**
     * A group whose members commit one after the other.
     *
     * @param produced the end offset of each partition at a time in milliseconds
     * @param consumed the offset that the group has reached at a time
     */
    private record Load(int members, long commitMs, LongUnaryOperator produced, LongUnaryOperator consumed) {
        Snapshot.Group at(long nowMs) {
            List<Position> positions = new ArrayList<>();
            for (int index = 0; index < PARTITIONS; index++) {
                long committed = consumed.applyAsLong(nowMs - (nowMs + index * commitMs / 7) % commitMs);
                var lag = OptionalLong.of(produced.applyAsLong(nowMs) - committed);
                positions.add(new Position(new TopicPartition("t", index), committed, lag, OptionalLong.empty()));
            }
            var all = Collections.nCopies(members, new GroupMembers.Member("m", "c", "/h", List.of()));
            return new Snapshot.Group("g", "classic", "", 1, all, positions, 0, "", List.of());
        }

        /** The trend after each reading. */
        List<Double> trends(long censusMs) {
            LagTrends trends = new LagTrends();
            List<Double> all = new ArrayList<>();
            for (long nowMs = FIRST_MS; nowMs < FIRST_MS + WATCH_MS; nowMs += censusMs) {
                trends.add(nowMs, List.of(at(nowMs)));
                all.add(trends.perSecond(at(nowMs)));
            }
            return all;
        }
    }

    private static void assertNoTrend(List<Double> trends) {
        assertThat(trends).allMatch(trend -> trend == 0 || trend.isNaN());
        assertThat(trends.subList(trends.size() / 2, trends.size())).containsOnly(0.0);
    }

    @ParameterizedTest
    @CsvSource({
        "3, 5000, 1003, 0",
        "3, 5000, 4100, 0",
        "3, 5000, 10050, 0",
        "3, 30000, 1003, 0",
        "3, 30000, 10050, 0",
        "3, 5000, 1003, 50000",
        "0, 5000, 1003, 0"
    })
    void aGroupThatKeepsPaceIsSteady(int members, long commitMs, long censusMs, long backlog) {
        assertNoTrend(new Load(members, commitMs, ms -> ms, ms -> ms - backlog).trends(censusMs));
    }

    @Test
    void theFirstCommitOfAGroupIsNoGrowth() {
        Snapshot.Group group = new Load(3, 5_000, ms -> ms, ms -> ms).at(FIRST_MS);
        var joined = new Snapshot.Group("g", "classic", "", 1, group.members(), List.of(), 0, "", List.of());
        LagTrends trends = new LagTrends();

        trends.add(FIRST_MS - 10_000, List.of(joined));
        trends.add(FIRST_MS, List.of(group));

        assertThat(trends.perSecond(group)).isZero();
    }

    @Test
    void aBurstAfterSilenceIsNoGrowth() {
        LongUnaryOperator burst = ms -> Math.max(0, ms - FIRST_MS - 50_000);

        assertNoTrend(new Load(3, 5_000, burst, burst).trends(1_003));
    }

    @ParameterizedTest
    @CsvSource({"1003, 50, 30", "10050, 50, 6", "1003, 80, 60"})
    void aSlowGroupGrows(long censusMs, int pacePercent, int readingsMax) {
        var trends = new Load(3, 5_000, ms -> ms, ms -> ms * pacePercent / 100).trends(censusMs);

        double truePerS = PARTITIONS * 10.0 * (100 - pacePercent);
        assertThat(trends.subList(readingsMax, trends.size()))
                .allMatch(trend -> trend > truePerS / 2 && trend < truePerS * 2);
    }

    /** Each partition gets ten records a second, so the lag grows by less than the records of one commit. */
    @ParameterizedTest
    @CsvSource({
        "5000, 1003, 80",
        "5000, 1003, 90",
        "1000, 1003, 80",
        "30000, 1003, 80",
        "30000, 4100, 80",
        "5000, 10050, 80"
    })
    void aSlowlyGrowingLagIsNeverSteady(long commitMs, long censusMs, int pacePercent) {
        var trends = new Load(1, commitMs, ms -> ms / 100, ms -> ms * pacePercent / 10_000).trends(censusMs);

        double truePerS = PARTITIONS * (100 - pacePercent) / 10.0;
        assertThat(trends).allMatch(trend -> trend > 0 || trend.isNaN());
        assertThat(trends.subList(trends.size() * 2 / 3, trends.size()))
                .allMatch(trend -> trend > truePerS / 2 && trend < truePerS * 3);
    }

    /** Java's consumer commits only when it polls, which it does after 500 records. */
    @Test
    void aGroupThatCommitsLargeBatchesTooSeldomIsNeverSteady() {
        var trends = new Load(1, 62_500, ms -> ms / 100, ms -> ms / 125).trends(1_003);

        assertThat(trends).doesNotContain(0.0);
    }

    @Test
    void aSlowlyShrinkingLagIsNeverSteady() {
        var trends = new Load(1, 30_000, ms -> 5_000 + ms / 100, ms -> ms * 12 / 1_000).trends(1_003);

        assertThat(trends).doesNotContain(0.0);
        assertThat(trends.getLast()).isBetween(-9.0, -3.0);
    }

    @Test
    void aCommitInTheMiddleOfABurstIsNoGrowth() {
        LongUnaryOperator bursts = ms -> 1_000 * (ms / 21_000);
        LongUnaryOperator inThreeSeconds = ms -> bursts.applyAsLong(ms) - Math.max(0, 1_000 - ms % 21_000 / 3);

        var trends = new Load(3, 5_000, bursts, inThreeSeconds).trends(1_003);

        assertThat(trends.subList(30, trends.size())).noneMatch(trend -> trend > 0 && trend < 100);
    }

    @ParameterizedTest
    @CsvSource({"3, 36", "0, 11"})
    void aGroupThatCommitsNothingGrowsAndIsNeverSteady(int members, int readingsMax) {
        var trends = new Load(members, 5_000, ms -> ms, ms -> 0).trends(1_000);

        assertThat(trends).doesNotContain(0.0);
        assertThat(trends.subList(readingsMax, trends.size())).containsOnly(3_000.0);
    }

    @Test
    void aGroupThatCatchesUpShrinksAndThenIsSteady() {
        var trends = new Load(3, 5_000, ms -> ms, ms -> Math.min(ms, 3 * (ms - FIRST_MS + 5_000))).trends(1_003);

        assertThat(trends.subList(15, 30)).allMatch(trend -> trend < 0);
        assertThat(trends.subList(65, trends.size())).containsOnly(0.0);
    }
}

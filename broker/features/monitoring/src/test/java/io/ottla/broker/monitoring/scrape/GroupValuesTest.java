package io.ottla.broker.monitoring.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.metrics.Sample;
import io.ottla.broker.status.lag.GroupLags.Lag;
import io.ottla.controller.team.Team;
import io.ottla.controller.team.Teams;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/**
 * Tests the metrics of group lags. In this test, the largest lag and the oldest lag have time series of their own. All
 * other lags share the series {@code (other)}.
 */
class GroupValuesTest {
    private Teams teams = Teams.NONE;
    private final GroupValues values = new GroupValues(1, () -> teams);
    private final List<Lag> lags = new ArrayList<>();

    private void lag(String group, long records, long ageMs) {
        lags.add(new Lag(group, "t", records, OptionalLong.of(ageMs)));
    }

    @Test
    void theLargestAndTheOldestLagAreShown() {
        lag("far", 1_000, 5);
        lag("stuck", 1, 3_600_000);
        lag("small", 2, 30);
        lag("tiny", 1, 20);

        List<Sample> samples = values.samples(lags);

        assertThat(TopicValuesTest.bySeries(samples, "group_lag_records"))
                .isEqualTo(Map.of("far t", 1_000L, "stuck t", 1L, "(other) (other)", 3L));
        assertThat(TopicValuesTest.bySeries(samples, "group_lag_ms"))
                .isEqualTo(Map.of("far t", 5L, "stuck t", 3_600_000L, "(other) (other)", 30L));
    }

    @Test
    void aLagHasTheOwnerOfItsGroupOrElseOfItsTopic() {
        teams = Teams.of(List.of(Team.owning("t", "writers"), Team.owning("pay.", "payments")));
        lag("pay.billing", 1_000, 5);
        lag("stuck", 1, 3_600_000);
        lag("small", 2, 30);

        assertThat(values.samples(lags).stream()
                        .map(sample -> sample.name().labels())
                        .distinct())
                .containsExactlyInAnyOrder(
                        Map.of("group", "pay.billing", "topic", "t", "owner", "payments"),
                        Map.of("group", "stuck", "topic", "t", "owner", "writers"),
                        Map.of("group", "(other)", "topic", "(other)"));
    }

    @Test
    void anAgeThatIsNotKnownYetIsLeftOut() {
        lags.add(new Lag("new", "t", 3, OptionalLong.empty()));

        assertThat(values.samples(lags))
                .singleElement()
                .satisfies(sample -> assertThat(sample.name().name()).isEqualTo("group_lag_records"));
    }

    @Test
    void theSharedSeriesHasNoAgeWhileNoneIsKnown() {
        lag("far", 1_000, 5);
        lags.add(new Lag("new", "t", 3, OptionalLong.empty()));

        assertThat(TopicValuesTest.bySeries(values.samples(lags), "group_lag_ms"))
                .containsOnlyKeys("far t");
    }
}

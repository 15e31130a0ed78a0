package io.ottla.broker.console.history;

import static io.ottla.broker.console.history.Reports.image;
import static io.ottla.broker.console.history.Reports.led;
import static io.ottla.broker.console.history.Reports.report;
import static io.ottla.broker.console.history.Reports.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.status.activity.Activity;
import io.ottla.broker.status.activity.Activity.Usage;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.image.TopicsImage;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that a value of the history is complete, or else unknown. */
class GapsTest {
    private static final double GAP = Double.NaN;
    private static final TopicImage ORDERS = topic("orders", 1, 1, 2);
    private static final TopicImage BILLS = topic("bills", 2, 1);

    private final History history = new History(History.Limits.USUAL, 1);
    private TopicsImage image = image(List.of(ORDERS, BILLS));
    private long tick;

    private static Activity first(Activity.Group... groups) {
        return report(3, Map.of(ORDERS.id(), led(100, 5), BILLS.id(), led(30, 1)), List.of(groups));
    }

    private static Activity second(Usage ofOrders) {
        return report(3, Map.of(ORDERS.id(), ofOrders), List.of());
    }

    /** Adds the reports of broker 1 and, if given, broker 2. */
    private void add(Activity... reports) {
        Sample sample = new Sample(image, List.of(1, 2));
        for (int index = 0; index < reports.length; index++) {
            sample.add(index + 1, reports[index]);
        }
        history.add(++tick, sample);
    }

    private List<Double> last(int count, Range range, Collection<Series> parts) {
        return Series.sum(parts, range, tick).subList(range.points - count, range.points);
    }

    private List<Double> last(int count, Series series) {
        return last(count, Range.HOUR, List.of(series));
    }

    private UsageSeries of(TopicImage topic) {
        return history.ofTopics(List.of(topic.id())).getFirst();
    }

    @Test
    void aSilentBrokerLeavesAGapInItsTopicsAndInTheCluster() {
        add(first(), second(led(200, 7)));
        add(first());

        assertThat(last(3, of(ORDERS).recordsPerS)).containsExactly(GAP, 12.0, GAP);
        assertThat(last(2, of(ORDERS).sizeBytes)).containsExactly(300.0, GAP);
        assertThat(last(2, of(BILLS).bytesPerS)).containsExactly(10.0, 10.0);
        assertThat(last(2, history.ofCluster().recordsPerS)).containsExactly(13.0, GAP);
        assertThat(last(2, history.ofCluster().sizeBytes)).containsExactly(330.0, GAP);
    }

    @Test
    void aRestartedBrokerHasASizeButNoRates() {
        add(first(), new Activity(false, 3, Map.of(ORDERS.id(), led(200, 0)), Usage.NONE, List.of(), true));

        assertThat(last(1, of(ORDERS).recordsPerS)).containsExactly(GAP);
        assertThat(last(1, of(ORDERS).sizeBytes)).containsExactly(300.0);
    }

    @Test
    void aPartitionWithNoLeaderOrTwoLeadersHasNoSize() {
        add(first(), second(new Usage(0, 0, 7, 70)));
        add(first(), second(new Usage(2, 300, 7, 70)));

        assertThat(last(2, of(ORDERS).sizeBytes)).containsExactly(GAP, GAP);
        assertThat(last(2, history.ofCluster().sizeBytes)).containsExactly(GAP, GAP);
        assertThat(last(2, of(ORDERS).recordsPerS)).containsExactly(12.0, 12.0);
    }

    @Test
    void aTopicThatAReportHasNoRoomForIsUnknownButCountsForTheCluster() {
        add(first(), new Activity(true, 3, Map.of(), led(200, 7), List.of(), true));

        assertThat(last(1, of(ORDERS).recordsPerS)).containsExactly(GAP);
        assertThat(last(1, of(BILLS).recordsPerS)).containsExactly(1.0);
        assertThat(last(1, history.ofCluster().recordsPerS)).containsExactly(13.0);
    }

    @Test
    void aTopicThatIsCreatedAgainBeginsANewHistory() {
        add(first(), second(led(200, 7)));
        TopicImage again = topic("orders", 3, 2);
        image = image(List.of(again, BILLS));
        add(first(), report(2, Map.of(again.id(), led(4, 2)), List.of()));

        assertThat(last(2, of(again).sizeBytes)).containsExactly(GAP, 4.0);
        assertThat(history.ofTopics(List.of(ORDERS.id()))).isEmpty();
        assertThat(history.contents().deleted()).isEqualTo(Map.of("orders", 2L));
    }

    @Test
    void aLagIsUnknownWithoutItsCoordinatorOrOneOfItsLeaders() {
        add(first(new Activity.Group("billing", true, Map.of("orders", 5L))));
        add(first(new Activity.Group("billing", true, Map.of("orders", 5L, "bills", 2L))));
        add(first(new Activity.Group("billing", true, Map.of("orders", Activity.UNKNOWN_LAG, "bills", 2L))));
        add(first());
        add(first(new Activity.Group("billing", true, Map.of("bills", 0L))));

        assertThat(last(6, Range.HOUR, history.lags().of("billing").values()))
                .containsExactly(GAP, 5.0, 7.0, GAP, GAP, 0.0);
    }

    @Test
    void skippedTicksDoNotShowTheValuesOfAnHourBefore() {
        while (tick < Range.HOUR.ticks()) {
            add(first());
        }
        tick += 2;
        add(first());

        assertThat(last(4, of(BILLS).recordsPerS)).containsExactly(1.0, GAP, GAP, 1.0);
    }

    @Test
    void aPointOfTheDayIsTheAverageOfItsKnownTicks() {
        add(first(), second(led(200, 5)));
        add(first());
        add(first(), second(led(200, 15)));
        tick = 20;
        add(first(), second(led(200, 0)));

        assertThat(last(4, Range.DAY, List.of(of(ORDERS).recordsPerS))).containsExactly(GAP, 15.0, GAP, 5.0);
    }
}

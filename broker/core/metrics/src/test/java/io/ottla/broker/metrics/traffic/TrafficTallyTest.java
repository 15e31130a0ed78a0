package io.ottla.broker.metrics.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** A tally stays small under a flood of names, loses no traffic, and still finds the heavy sources. */
class TrafficTallyTest {
    private static final int MILLION = 1_000_000;

    private final TrafficTally tally = new TrafficTally();

    private void request(String user, String clientId, int receivedBytes, int sentBytes) {
        TrafficTally.addRequest(tally.countOf(new ClientName(clientId, user)), receivedBytes, sentBytes);
    }

    @Test
    void aClientThatLeadsInAnyMeasureIsFoundAmongAMillion() {
        for (int index = 0; index < MILLION; index++) {
            request("flood", "id-" + index, 100, 100);
            // The heavy clients come when the tally is full. Each has about 1 % of one measure.
            if (index >= MILLION / 2 && index % 50 == 0) {
                request("ann", "chatty", 1, 1);
            }
            if (index >= MILLION / 2 && index % 50_000 == 0) {
                request("ann", "writer", 100_000, 1);
                request("bob", "reader", 1, 100_000);
                TrafficTally.addThrottling(tally.countOf(new ClientName("slowed", "bob")), 5);
            }
        }
        TrafficReport report = tally.take();

        assertThat(report.clients()).hasSizeLessThanOrEqualTo(TrafficTally.CAPACITY);
        assertThat(report.largest(4).clients())
                .isEqualTo(Map.of(
                        new ClientName("chatty", "ann"), new TrafficAmount(10_000, 10_000, 10_000, 0),
                        new ClientName("writer", "ann"), new TrafficAmount(MILLION, 10, 10, 0),
                        new ClientName("reader", "bob"), new TrafficAmount(10, MILLION, 10, 0),
                        new ClientName("slowed", "bob"), new TrafficAmount(0, 0, 0, 50)));
        assertThat(report.users()).containsEntry("flood", new TrafficAmount(1e8, 1e8, MILLION, 0));
    }

    @Test
    void theTrafficOfForgottenUsersStaysInTheTotal() {
        for (int index = 0; index < 20_000; index++) {
            request("user-" + index, "app", 3, 2);
        }
        TrafficReport report = tally.take();
        TrafficTally ofReader = new TrafficTally();
        ofReader.add(report);
        ofReader.add(report);

        assertThat(report.users()).hasSizeLessThanOrEqualTo(2 * TrafficTally.CAPACITY);
        assertThat(report.largest(5).users()).hasSizeLessThanOrEqualTo(10);
        assertThat(report.largest(5).total()).isEqualTo(new TrafficAmount(60_000, 40_000, 20_000, 0));
        assertThat(ofReader.take().total()).isEqualTo(new TrafficAmount(120_000, 80_000, 40_000, 0));
        assertThat(tally.take()).isEqualTo(TrafficReport.EMPTY);
    }

    @Test
    void aUsersPartHasNothingOfOtherUsers() {
        request("ann", "large", 9, 9);
        request("ann", "small", 1, 1);
        request("bob", "large", 5, 5);
        request("eve", "small", 1, 1);

        assertThat(tally.take().largest(2).ofUser("ann"))
                .isEqualTo(new TrafficReport(
                        Map.of(new ClientName("large", "ann"), new TrafficAmount(9, 9, 1, 0)),
                        Map.of("ann", new TrafficAmount(1, 1, 1, 0)),
                        TrafficAmount.NONE));
    }

    @Test
    void usersWithALongCommonPrefixStayApart() {
        String prefix = "OU=x,".repeat(100);

        assertThat(new ClientName("app", prefix + "CN=ann")).isNotEqualTo(new ClientName("app", prefix + "CN=bob"));
    }
}

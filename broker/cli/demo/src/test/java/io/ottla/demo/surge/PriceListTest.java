package io.ottla.demo.surge;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.demo.plot.Check;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The checks of the surge demo notice each way in which processing can miss "exactly once". */
class PriceListTest {
    private static final long MINUTE_MS = 120_000;
    private static final String COUNTS = "each position was counted once";
    private static final String PRICES = "each area and minute has the right price";
    private static final String UPDATES = "no update of a price was repeated or skipped";

    private final PriceList list = new PriceList();

    @BeforeEach
    void twoOccupiedDriversReportFromTheAirport() {
        list.addSent(new Fleet.Report("ann", MINUTE_MS, new Position(0, 0, true)));
        list.addSent(new Fleet.Report("bob", MINUTE_MS + 59_999, new Position(4_999, 4_999, true)));
    }

    @Test
    void oneUpdateForEachPositionPasses() {
        publish("airport", 1, 2);

        assertThat(brokenChecks()).isEmpty();
        assertThat(list.hasCaughtUp()).isTrue();
        assertThat(list.surge("airport", MINUTE_MS)).contains("3.0");
    }

    @Test
    void aLostPositionFails() {
        publish("airport", 1);

        assertThat(brokenChecks()).containsExactly(COUNTS, PRICES);
        assertThat(list.hasCaughtUp()).isFalse();
    }

    @Test
    void aPositionThatIsCountedTwiceFails() {
        publish("airport", 1, 2, 3);

        assertThat(brokenChecks()).containsExactly(COUNTS, PRICES);
    }

    @Test
    void aRepeatedUpdateFailsEvenIfTheLastPriceIsRight() {
        publish("airport", 1, 1, 2);

        assertThat(brokenChecks()).containsExactly(UPDATES);
    }

    @Test
    void aPriceForAnotherAreaFails() {
        publish("stadium", 1, 2);

        assertThat(brokenChecks()).containsExactly(PRICES);
    }

    private void publish(String area, int... counts) {
        for (int count : counts) {
            list.addPublished(
                    area,
                    Price.parse(Price.of(MINUTE_MS, new Demand(count, count)).text()));
        }
    }

    private List<String> brokenChecks() {
        return list.judge().stream()
                .filter(check -> !check.holds())
                .map(Check::what)
                .toList();
    }
}

package io.ottla.broker.monitoring.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Sample;
import java.util.List;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

/**
 * Tests reading slow metrics. After a long reading there is a pause, in which the latest values are shown. No pause
 * follows the very first reading, so the test begins with two readings.
 */
class BackgroundReadingTest {
    private static final long READING_MS = 1_000;
    private static final long HOUR_MS = 3_600_000;

    private long nowMs = 100 * HOUR_MS;
    private int readings;
    private final BackgroundReading reading = new BackgroundReading(this::read, Runnable::run, () -> nowMs);

    private List<Sample> read(long startMs) {
        readings++;
        nowMs += READING_MS;
        return List.of(new Sample.Level(MetricName.of("readings"), readings));
    }

    @Test
    void aClockThatIsSetBackDoesNotKeepOldValues() {
        reading.samples();
        reading.samples();
        assertThat(reading.samples()).containsExactly(new Sample.Level(MetricName.of("readings"), 2));

        nowMs -= HOUR_MS;

        assertThat(reading.samples()).containsExactly(new Sample.Level(MetricName.of("readings"), 3));
    }

    /** Prometheus scrapes once a minute by default. */
    @Test
    void aSlowReadingShowsTheValuesOfTheScrapeAMinuteBefore() {
        Executor finishesOnlyTheFirst = task -> {
            if (readings == 0) {
                task.run();
            }
        };
        BackgroundReading slow = new BackgroundReading(this::read, finishesOnlyTheFirst, () -> nowMs);
        slow.samples();
        nowMs += 60_000;

        assertThat(slow.samples()).containsExactly(new Sample.Level(MetricName.of("readings"), 1));
    }
}

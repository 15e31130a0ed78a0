package io.ottla.broker.monitoring.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.status.watch.FindingCounts;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The first survey loads its classes, and so takes longer than a scrape usually waits. */
class FirstScrapeTest {
    private static final Duration FIRST_SURVEY = Duration.ofMillis(900);

    @Test
    void aScrapeWithoutEarlierFindingsWaitsForTheSurvey() {
        var found = Optional.of(new FindingCounts(true, Map.of(Map.of("kind", "group-behind"), 1L)));
        try (ScrapedValues values = new ScrapedValues(10, System::currentTimeMillis)) {
            values.addFindings(() -> new CompletableFuture<Optional<FindingCounts>>()
                    .completeOnTimeout(found, FIRST_SURVEY.toMillis(), TimeUnit.MILLISECONDS)
                    .join());

            assertThat(values.samples()).map(sample -> sample.name().name()).contains("finding");
        }
    }
}

package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The time until a disk is full comes from its free space in the last hours. */
class SpaceHistoryTest {
    private static final Path FOLDER = Path.of("a");

    private final SpaceHistory history = new SpaceHistory();

    private Optional<Long> minutesLeftAfter(long minute, long usableBytes) {
        history.note(TimeUnit.MINUTES.toMillis(minute), Map.of(FOLDER, usableBytes));
        return Optional.ofNullable(history.fullInMs().get(FOLDER)).map(TimeUnit.MILLISECONDS::toMinutes);
    }

    @Test
    void aForecastNeedsHalfAnHourAndEndsWhenSpaceIsFreed() {
        assertThat(minutesLeftAfter(0, 500)).isEmpty();
        assertThat(minutesLeftAfter(25, 410)).isEmpty();
        assertThat(minutesLeftAfter(30, 400)).contains(120L);
        assertThat(minutesLeftAfter(35, 500)).isEmpty();
    }

    @Test
    void oldNotesAndThoseFromTheFutureAreForgotten() {
        minutesLeftAfter(0, 900);
        assertThat(minutesLeftAfter(400, 500)).isEmpty();
        assertThat(minutesLeftAfter(100, 400)).isEmpty();
        assertThat(minutesLeftAfter(130, 200)).contains(30L);
    }
}

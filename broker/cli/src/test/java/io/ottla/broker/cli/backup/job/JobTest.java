package io.ottla.broker.cli.backup.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.peer.client.ClientClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class JobTest implements ClientClock {
    private final List<String> lines = new ArrayList<>();
    private final Job job = new Job(this, new Random(1), Limits.USUAL, Runnable::run, lines::add);
    private long timeMs;

    @Override
    public long nowMs() {
        return timeMs;
    }

    @Override
    public long steadyMs() {
        return timeMs;
    }

    @Override
    public void sleep(long ms) {
        timeMs += ms;
    }

    private void workForFourSeconds() {
        while (timeMs < 4_000) {
            sleep(100);
            job.measure(() -> new Gauge.Reading(timeMs, 4_000, "at " + timeMs));
        }
    }

    @Test
    void aPipeGetsALineEveryTwoSeconds() {
        workForFourSeconds();

        assertThat(lines).containsExactly("  at 2000", "  at 4000");
    }

    @Test
    void aGaugeTakesThePlaceOfTheLines() {
        List<Gauge.Reading> readings = new ArrayList<>();
        job.use(readings::add);
        workForFourSeconds();

        assertThat(lines).isEmpty();
        assertThat(readings).hasSize(20).endsWith(new Gauge.Reading(4_000, 4_000, "at 4000"));
    }
}

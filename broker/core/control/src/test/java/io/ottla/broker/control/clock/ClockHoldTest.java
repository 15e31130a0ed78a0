package io.ottla.broker.control.clock;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.SpaceReserve;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A broker without witnesses holds deletions back after a jump of its clock, and always for a limited time. */
class ClockHoldTest {
    private static final long MINUTE_MS = 60_000;
    private static final long HOUR_MS = 60 * MINUTE_MS;
    private static final long DAY_MS = 24 * HOUR_MS;
    private static final Path DIR = Path.of("/data").toAbsolutePath();

    private final Disk disk = new SimulatedDisk(1);
    private SpaceReserve reserve = SpaceReserve.DEFAULT;
    private Testimony others = Testimony.NOBODY;
    private ClockMemory memory;
    private ClockJudge judge;
    private TrustedTime trusted;
    private long ownMs = 20_000 * DAY_MS;
    private long steadyMs;

    @BeforeEach
    void runOnce() throws IOException {
        disk.createFolders(DIR);
        startAfter(0);
        assertThat(holds()).isFalse();
    }

    private void startAfter(long offMs) {
        ownMs += offMs;
        steadyMs = 0;
        memory = new ClockFiles(disk, List.of(DIR), reserve, Runnable::run);
        judge = new ClockJudge(memory, DAY_MS);
        run(0);
    }

    private void run(long ms) {
        ownMs += ms;
        steadyMs += ms;
        trusted = judge.judge(ownMs - steadyMs, others, steadyMs);
        memory.store(judge.reading(ownMs - steadyMs, steadyMs));
    }

    private boolean holds() {
        return trusted.expiryMs(ownMs, steadyMs) < ownMs;
    }

    private Duration lengthOfHold() {
        long beganMs = steadyMs;
        while (holds()) {
            run(MINUTE_MS);
        }
        return Duration.ofMillis(steadyMs - beganMs);
    }

    @ParameterizedTest
    @CsvSource({"PT59M, PT0S", "PT2H, PT30M", "P3D, PT3H", "P30D, P1D", "P3650D, P1D"})
    void theHoldGrowsWithTheStop(Duration off, Duration hold) {
        startAfter(off.toMillis());

        assertThat(lengthOfHold()).isEqualTo(hold);
    }

    @Test
    void aJumpWhileTheBrokerRunsIsHeldAsLong() {
        ownMs += 30 * DAY_MS;
        run(0);

        assertThat(lengthOfHold()).hasHours(24);
    }

    @Test
    void aFullDiskShortensTheHold() {
        reserve = new SpaceReserve(OptionalLong.of(Long.MAX_VALUE / 2));
        startAfter(30 * DAY_MS);

        assertThat(lengthOfHold()).hasMinutes(30);
    }

    @Test
    void shortRunsAddUp() {
        startAfter(30 * DAY_MS);
        for (int day = 0; day < 11; day++) {
            run(2 * HOUR_MS);
            startAfter(22 * HOUR_MS);
        }

        assertThat(lengthOfHold()).hasHours(2);
    }

    @Test
    void aLargerJumpBeginsTheHoldAnew() {
        startAfter(30 * DAY_MS);
        run(23 * HOUR_MS);
        startAfter(365 * DAY_MS);

        assertThat(lengthOfHold()).hasHours(24);
    }

    @Test
    void aCorrectionEndsTheHold() {
        startAfter(365 * DAY_MS + 10 * MINUTE_MS);
        ownMs -= 365 * DAY_MS;
        run(1_000);

        assertThat(holds()).isFalse();
    }

    @Test
    void otherBrokersEndTheHold() {
        others = new Testimony(List.of(), 0, 2);
        startAfter(30 * DAY_MS);
        run(HOUR_MS);
        assertThat(holds()).isTrue();

        others = new Testimony(List.of(ownMs - steadyMs), 0, 1);
        run(1_000);
        assertThat(holds()).isFalse();
    }

    @Test
    void aClockThatStartsFarBehindStampsNothingAsOld() {
        long stoppedMs = ownMs;
        startAfter(-365 * DAY_MS);

        assertThat(trusted.nowMs(ownMs, steadyMs)).isEqualTo(stoppedMs);
    }
}

package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.management.ManagementFactory;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Tests how {@link ProcessStart} finds when this process began. */
class ProcessStartTest {
    /** A line of {@code /proc/self/stat}. The number 10000 is the start, in hundredths of a second since the boot. */
    private static final String STARTED_AFTER_100_SECONDS =
            "42 (a (strange) name) S 1 42 42 0 -1 4194560 100 0 3 0 150 25 7 8 20 0 33 0 10000 99999 555";

    @Test
    void theAgeIsTheUptimeSinceTheStart() {
        assertThat(ProcessStart.ageMs("100.43 180.20\n", STARTED_AFTER_100_SECONDS))
                .isEqualTo(430);
    }

    @Test
    void aStartAfterTheUptimeIsRefused() {
        assertThatThrownBy(() -> ProcessStart.ageMs("12.00 9.00\n", STARTED_AFTER_100_SECONDS))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void thisProcessBeganInThePast() {
        assertThat(ProcessStart.ofThisOne()).isBefore(Instant.now());
    }

    /**
     * The launcher {@code bin/ottla} may first build the program. The broker then starts in the same process, and the
     * time counts from the start of the JVM.
     */
    @Test
    void theLaunchersWorkIsNotCounted() {
        System.setProperty(ProcessStart.AFTER_OTHER_WORK, "true");
        try {
            assertThat(ProcessStart.ofThisOne())
                    .isEqualTo(Instant.ofEpochMilli(
                            ManagementFactory.getRuntimeMXBean().getStartTime()));
        } finally {
            System.clearProperty(ProcessStart.AFTER_OTHER_WORK);
        }
    }
}

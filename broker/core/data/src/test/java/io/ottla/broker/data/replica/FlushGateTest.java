package io.ottla.broker.data.replica;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * Tests that appends wait for an fsync where {@code flush.messages} asks for it. {@code passed} returns the offset
 * below which records may be acknowledged. Its arguments are its previous result, the end of the log, the end of the
 * flushed records, and {@code flush.messages}.
 */
class FlushGateTest {
    @Test
    void appendsWaitOnlyIfFlushMessagesIsSet() {
        assertThat(FlushGate.passed(0, 1_000, 0, Long.MAX_VALUE)).isEqualTo(1_000);
    }

    @Test
    void withFlushMessages1EveryAppendWaitsForAnFsync() {
        assertThat(FlushGate.passed(0, 7, 0, 1)).isZero();
        assertThat(FlushGate.passed(0, 7, 7, 1)).isEqualTo(7);
    }

    @Test
    void appendsDuringAnFsyncWaitForTheNextOne() {
        assertThat(FlushGate.passed(0, 12, 7, 1)).isEqualTo(7);
        assertThat(FlushGate.passed(7, 12, 12, 1)).isEqualTo(12);
    }

    @Test
    void belowTheThresholdNoAppendWaits() {
        assertThat(FlushGate.passed(0, 99, 0, 100)).isEqualTo(99);
        assertThat(FlushGate.passed(99, 150, 0, 100))
                .as("acknowledged records stay acknowledged")
                .isEqualTo(99);
        assertThat(FlushGate.passed(99, 150, 100, 100))
                .as("50 unflushed records, fewer than 100")
                .isEqualTo(150);
    }
}

package io.ottla.broker.data.share.flight;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.Backoff;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A record that waits for its retry does not hold up the records behind it. */
class WaitingRecordTest extends OnSharePartition {
    private static final int WINDOW = 100;
    private static final int PAUSE_MS = 2_000;
    private static final Demand ONE = new Demand(1, 1, true);

    @BeforeEach
    void pauseRetries() {
        var backoff = new Backoff(PAUSE_MS, PAUSE_MS);
        partition.limits(
                new ShareLimits(LOCK_MS, 5, WINDOW, true, true, backoff, false, Lookahead.within(1 << 20, WINDOW)));
        for (int batch = 0; batch < 10 * WINDOW; batch++) {
            log.append(1);
        }
    }

    @Test
    void finishedRecordsMakeRoomAlsoForTheNextLeader() {
        fetch("a", ONE);
        acknowledge("a", range(0, 0, RELEASE));

        for (int offset = 1; offset < 10 * WINDOW; offset++) {
            assertThat(fetch("a", ONE)).isEqualTo(offset + "-" + offset + "#1");
            acknowledge("a", range(offset, offset, ACCEPT));
            if (offset == 5 * WINDOW) {
                changeLeader();
            }
        }

        assertThat(store.read().batches()).hasSize(2);
        pass(PAUSE_MS);
        assertThat(fetch("a")).isEqualTo("0-0#2");
    }

    @Test
    void theStateHasNoMoreRangesThanTheWindowHasRecords() {
        for (int offset = 0; !fetch("a", ONE).isEmpty(); offset++) {
            acknowledge("a", range(offset, offset, offset % 3 == 0 ? RELEASE : ACCEPT));
        }

        assertThat(store.read().batches()).hasSizeBetween(WINDOW - 1, WINDOW);
    }
}

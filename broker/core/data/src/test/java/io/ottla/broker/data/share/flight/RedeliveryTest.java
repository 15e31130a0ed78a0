package io.ottla.broker.data.share.flight;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.deadletter.DeadLetters;
import io.ottla.storage.Backoff;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RedeliveryTest extends OnSharePartition {
    @Test
    void onlyRenewedLocksOutlastTheirDuration() {
        log.append(3);
        fetch("a");
        pass(LOCK_MS - 1);
        acknowledge("a", range(1, 1, RENEW));
        assertThat(fetch("b")).isEmpty();
        pass(1);
        assertThat(fetch("b")).isEqualTo("0-0#2 2-2#2");
    }

    @Test
    void failingRecordsComeInEverSmallerPartsAndAtLastAlone() {
        partition.limits(new ShareLimits(LOCK_MS, 7, 100, true, false, AT_ONCE, false, Lookahead.NONE));
        log.append(3, 5);
        List<String> deliveries = new ArrayList<>();
        for (int attempt = 0; attempt < 12; attempt++) {
            deliveries.add(fetch("a"));
            partition.releaseAll("a", nowMs);
        }
        assertThat(String.join(", ", deliveries))
                .isEqualTo("0-7#1, 0-7#2, 0-7#3, 0-7#4, 0-3#5, 0-1#6, 0-0#7, 1-1#7, 2-3#6, 2-2#7, 3-3#7, 4-7#5");
    }

    @Test
    void twoAttemptsAreNeverNarrowed() {
        partition.limits(new ShareLimits(LOCK_MS, 2, 100, true, true, AT_ONCE, false, Lookahead.NONE));
        log.append(8);
        fetch("a");
        pass(LOCK_MS);
        assertThat(fetch("a")).isEqualTo("0-7#2");
        pass(LOCK_MS);
        assertThat(letters).containsExactly(new DeadLetters.Range(0, 7, 2, DeadLetters.Cause.DELIVERY_COUNT_EXCEEDED));
    }

    @Test
    void theBackoffDoublesUpToItsLimit() {
        partition.limits(new ShareLimits(LOCK_MS, 5, 100, true, true, new Backoff(100, 500), false, Lookahead.NONE));
        log.append(1);
        fetch("a");
        for (int delayMs : List.of(100, 200, 400, 500)) {
            acknowledge("a", range(0, 0, RELEASE));
            pass(delayMs - 1L);
            assertThat(fetch("a")).isEmpty();
            pass(1);
            assertThat(fetch("a")).startsWith("0-0#");
        }
    }

    @Test
    void aNewLeaderGoesByTheAttemptsThatHaveEnded() {
        log.append(6);
        fetch("a");
        acknowledge("a", range(1, 3, ACCEPT, RELEASE, REJECT));
        letters.clear();
        changeLeader();
        assertThat(fetch("b")).isEqualTo("0-0#1 2-2#2 4-5#1");
        assertThat(letters).containsExactly(new DeadLetters.Range(3, 3, 1, DeadLetters.Cause.REJECTED));
    }
}

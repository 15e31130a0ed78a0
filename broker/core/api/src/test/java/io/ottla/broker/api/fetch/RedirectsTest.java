package io.ottla.broker.api.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.TopicPartition;
import org.junit.jupiter.api.Test;

class RedirectsTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final int NOTES_MAX = 4;

    private final Redirects redirects = new Redirects(NOTES_MAX);
    private Redirects.Consumer consumer = new Redirects.Consumer();
    private long nowMs = 1_000_000;

    private boolean isRedirectedAt(long offset) {
        return redirects.toFollower(consumer.nextRequest(nowMs), ORDERS, offset);
    }

    @Test
    void aConsumerThatHasReadAtTheFollowerGetsRecordsAndSoonAnotherRedirect() {
        assertThat(isRedirectedAt(0)).isTrue();
        nowMs += 5 * 60_000;
        assertThat(isRedirectedAt(5)).isFalse();
        nowMs += Redirects.BRIEF_HOLD_MS;
        assertThat(isRedirectedAt(6)).isTrue();
    }

    @Test
    void aRequestThatReadsTwiceGetsTheSameChoice() {
        Redirects.Request request = consumer.nextRequest(nowMs);

        assertThat(redirects.toFollower(request, ORDERS, 0)).isTrue();
        assertThat(redirects.toFollower(request, ORDERS, 0)).isTrue();
    }

    @Test
    void aConsumerThatNeverFollowsGetsFewRedirects() {
        int redirected = 0;
        long offset = 0;
        for (long endMs = nowMs + 3_600_000; nowMs < endMs; nowMs += 10) {
            if (isRedirectedAt(offset)) {
                redirected++;
            } else {
                offset++;
            }
        }

        // The holds last 5, 10, 20 and so on up to 1,280 s, and then half an hour.
        assertThat(redirected).isEqualTo(10);
    }

    /** Grafana Mimir has four fetches in flight, each for another range of offsets. */
    @Test
    void aConsumerThatNeverFollowsGetsFewRedirectsWhateverItsOffsets() {
        int redirected = 0;
        long requests = 0;
        for (long endMs = nowMs + 3_600_000; nowMs < endMs; nowMs += 10) {
            if (isRedirectedAt(requests++ % 4 * 1_000)) {
                redirected++;
            }
        }

        assertThat(redirected).isEqualTo(10);
    }

    @Test
    void theHoldLastsTenTimesAsLongAsTheFailedAttempt() {
        assertThat(isRedirectedAt(0)).isTrue();
        nowMs += 10_000;
        assertThat(isRedirectedAt(0)).isFalse();

        nowMs += 99_999;
        assertThat(isRedirectedAt(5)).isFalse();
        nowMs += 1;
        assertThat(isRedirectedAt(6)).isTrue();
    }

    @Test
    void eachConnectionIsRedirected() {
        for (int count = 0; count < NOTES_MAX; count++) {
            consumer = new Redirects.Consumer();
            assertThat(isRedirectedAt(0)).isTrue();
        }
    }

    @Test
    void withoutRoomForANoteTheLeaderServesUntilAnOldNoteCanGo() {
        for (int count = 0; count < NOTES_MAX; count++) {
            redirects.toFollower(new Redirects.Consumer().nextRequest(nowMs), ORDERS, 0);
        }

        assertThat(isRedirectedAt(0)).isFalse();
        nowMs += Redirects.PROTECTED_MS;
        assertThat(isRedirectedAt(1)).isTrue();
    }
}

package io.ottla.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests when an I/O loop stays awake for a producer that waits for followers. */
final class BusyPollTest {
    private static final long PRODUCER = 7;
    private static final long OTHER = 8;
    private static final long SOON_NS = BusyPoll.GAP_MAX_NS - 1;

    private final BusyPoll poll = new BusyPoll();
    private long nowNs = Long.MAX_VALUE - SOON_NS;

    @Test
    void aPollLastsWhileRequestsFollowEachOtherClosely() {
        assertThat(poll.begins(PRODUCER, nowNs)).isTrue();
        for (int request = 0; request < 10; request++) {
            nowNs += SOON_NS;
            assertThat(poll.goesOn(nowNs)).isTrue();
            assertThat(poll.begins(PRODUCER, nowNs)).as("a second poll").isFalse();
        }
        assertThat(poll.goesOn(nowNs + BusyPoll.GAP_MAX_NS)).isFalse();
    }

    @Test
    void requestsOfOtherConnectionsDoNotProlongAPoll() {
        poll.begins(PRODUCER, nowNs);

        assertThat(poll.begins(OTHER, nowNs + SOON_NS)).isFalse();
        assertThat(poll.goesOn(nowNs + BusyPoll.GAP_MAX_NS)).isFalse();
    }

    @Test
    void aSlowProducerRarelyGetsAPoll() {
        pollsAmongSlowRequests(2 * BusyPoll.SKIPPED_MAX);

        assertThat(pollsAmongSlowRequests(10 * (BusyPoll.SKIPPED_MAX + 1))).isEqualTo(10);
    }

    @Test
    void aProducerThatHasBecomeFastIsPolledForAgain() {
        pollsAmongSlowRequests(2 * BusyPoll.SKIPPED_MAX);
        for (int request = 0; request < BusyPoll.SKIPPED_MAX + 2; request++) {
            poll.begins(PRODUCER, nowNs++);
        }
        assertThat(poll.goesOn(nowNs)).isTrue();

        nowNs += BusyPoll.GAP_MAX_NS;
        assertThat(poll.goesOn(nowNs)).isFalse();
        assertThat(pollsAmongSlowRequests(2)).as("polls after a single pause").isOne();
    }

    private int pollsAmongSlowRequests(int requests) {
        int polls = 0;
        for (int request = 0; request < requests; request++) {
            boolean begins = poll.begins(PRODUCER, nowNs);
            nowNs += BusyPoll.GAP_MAX_NS;
            if (begins) {
                polls++;
                assertThat(poll.goesOn(nowNs)).isFalse();
            }
        }
        return polls;
    }
}

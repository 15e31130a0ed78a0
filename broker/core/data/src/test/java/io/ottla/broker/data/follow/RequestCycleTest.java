package io.ottla.broker.data.follow;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RequestCycleTest {
    private final RequestCycle request = new RequestCycle();

    @Test
    void aHurriedRequestIsInFlightUntilItEnds() {
        request.sent(0);
        request.hurried();
        assertThat(request.isInFlight()).isTrue();
        request.ended();
        assertThat(request.state()).isEqualTo(RequestCycle.State.READY);
    }
}

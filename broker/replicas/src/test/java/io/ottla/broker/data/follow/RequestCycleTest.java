package io.ottla.broker.data.follow;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RequestCycleTest {
    private final RequestCycle request = new RequestCycle();

    private void roundTrip() {
        request.sent(0);
        request.ended();
    }

    @Test
    void aHurriedRequestIsInFlightUntilItEnds() {
        request.sent(0);
        request.hurried();
        assertThat(request.isInFlight()).isTrue();
        request.ended();
        assertThat(request.state()).isEqualTo(RequestCycle.State.READY);
    }

    @Test
    void onlyAnAnswerWithRecordsIsFreed() {
        roundTrip();
        request.gotRecords();
        assertThat(request.freesRecords()).isTrue();
        roundTrip();
        assertThat(request.freesRecords()).isFalse();
    }

    @Test
    void anAnswerIsKeptWhateverItsOtherPartitionsBringButTheNextIsFreed() {
        roundTrip();
        request.keepRecords();
        request.gotRecords();
        assertThat(request.freesRecords()).isFalse();
        roundTrip();
        request.gotRecords();
        assertThat(request.freesRecords()).isTrue();
    }
}

package io.ottla.bench.limit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Tests which round trips over a connection are counted. */
class RoundTripsTest {
    @Test
    void eachRoundTripIsCounted() throws IOException {
        assertThat(RoundTrips.take(20).getTotalCount()).isEqualTo(20);
    }
}

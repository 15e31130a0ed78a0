package io.ottla.broker.observe.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Large requests take only their share of the memory for parsing. */
@Timeout(120)
class RegistryLimitsTest {

    @Test
    void aLargeBodyWaitsForNoRoomAndSmallOnesNeedNone() {
        Semaphore shared = new Semaphore(100_000);
        try (BodyRoom huge = new BodyRoom(shared, 100_000);
                BodyRoom next = new BodyRoom(shared, 100_000)) {
            huge.growTo(1_000_000);

            assertThat(next.decode(new byte[1_000])).hasSize(1_000);
            assertThatThrownBy(() -> next.decode(new byte[50_000])).hasMessageContaining("Too many large");
        }
        assertThat(shared.availablePermits()).isEqualTo(100_000);
    }
}

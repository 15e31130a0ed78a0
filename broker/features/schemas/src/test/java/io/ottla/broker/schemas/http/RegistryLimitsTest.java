package io.ottla.broker.schemas.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.budget.Sender;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Large requests take only their share of the memory for parsing. */
@Timeout(120)
class RegistryLimitsTest {
    private final BodyRoom.Shared shared = new BodyRoom.Shared(100_000);

    private BodyRoom roomOf(String user) {
        return new BodyRoom(shared, Sender.ofUser(user));
    }

    @Test
    void aLargeBodyWaitsForNoRoomAndSmallOnesNeedNone() {
        try (BodyRoom huge = roomOf("a");
                BodyRoom next = roomOf("a")) {
            huge.growTo(1_000_000);

            assertThat(next.decode(new byte[1_000])).hasSize(1_000);
            assertThatThrownBy(() -> next.decode(new byte[50_000])).hasMessageContaining("Too many large");
        }
        roomOf("a").growTo(1_000_000);
        roomOf("b").growTo(1_000_000);
    }

    @Test
    void oneSenderLeavesHalfOfTheRoom() {
        roomOf("a").growTo(1_000_000);

        roomOf("b").growTo(1_000_000);

        assertThatThrownBy(() -> roomOf("c").growTo(50_000)).hasMessageContaining("100000 bytes for each user");
    }
}

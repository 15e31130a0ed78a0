package io.ottla.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.share.Claim;
import io.ottla.broker.net.share.SharedLimit;
import io.ottla.storage.budget.Sender;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A request that waits for nearly the whole heap holds up other requests only briefly. */
class HeapChargeTest {
    private final SharedLimit limit = new SharedLimit(100, 0);
    private final List<String> events = new ArrayList<>();

    private HeapCharge await(String user, long bytes) {
        HeapCharge charge = HeapCharge.toAwait(limit, new MemoryWaits(), () -> events.add(user + " is late"));
        charge.await(Sender.ofUser(user), bytes, () -> events.add(user));
        return charge;
    }

    @Test
    void requestsThatFitPassAHugeRequestThatWaitsForALongPoll() {
        Claim longPoll = limit.take(Sender.ofUser("poller"), 10).orElseThrow();
        HeapCharge huge = await("huge", 95);
        HeapCharge large = await("large", 40);
        assertThat(events).isEmpty();

        huge.check();
        assertThat(events).containsExactly("large");

        large.end();
        await("later", 40);
        longPoll.close();
        assertThat(events).containsExactly("large", "huge");
    }
}

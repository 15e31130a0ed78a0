package io.ottla.broker.net.dispatch.quota;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.net.dispatch.Calls;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * Tests throttling of clients that use too much request time. The broker measures their use over ten samples of one
 * second each. It throttles a client for the length of one sample at most.
 */
class RequestTimeTest {
    private final SimulatedBroker broker = SimulatedBroker.start(3);
    private final Requests requests = new Requests(broker);
    private final ClientQuotas quotas = requests.quotas;

    private int throttledMs() {
        List<Integer> told = new ArrayList<>();
        quotas.throttled(Calls.context(1), told::add);
        broker.settle();
        assertThat(told).hasSize(1);
        return told.getFirst();
    }

    private void spend(long durationMs) {
        quotas.spent(Calls.context(1), TimeUnit.MILLISECONDS.toNanos(durationMs));
        broker.settle();
    }

    @Test
    void clientsHaveNoLimitByDefault() {
        assertThat(quotas.isSet()).isFalse();
        requests.setQuota("request_percentage", 1);
        assertThat(quotas.isSet()).isTrue();
        requests.removeQuota("request_percentage");
        assertThat(quotas.isSet()).isFalse();
    }

    @Test
    void onePercentAllowsAHundredMillisecondsInTenSeconds() {
        requests.setQuota("request_percentage", 1);

        spend(100);
        assertThat(throttledMs()).isZero();
        spend(5);
        assertThat(throttledMs()).isEqualTo(500);
    }

    @Test
    void aClientIsThrottledForOneSampleAtMost() {
        requests.setQuota("request_percentage", 1);

        spend(5_000);

        assertThat(throttledMs()).isEqualTo(1_000);
        broker.advance(11_000);
        assertThat(throttledMs()).isZero();
    }
}

package io.ottla.broker.cli.connect;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.ClientSecurity;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.survey.Survey;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A survey on a slow machine waits longer for its answers. By this clock, each step takes 10 s. */
@Tag("full")
@Timeout(120)
class SlowMachineTest implements ClientClock {
    /** Too short for the first answers of a new broker. */
    private static final int ANSWER_TIMEOUT_MS = 1;

    private final AtomicLong steadyMs = new AtomicLong();

    @Override
    public long nowMs() {
        return REAL.nowMs();
    }

    @Override
    public long steadyMs() {
        return steadyMs.addAndGet(10_000);
    }

    @Override
    public void sleep(long ms) {
        steadyMs.addAndGet(ms);
    }

    @Test
    void aBrokerIsNotTakenForSilent() throws Exception {
        try (Ottla broker = Ottla.start()) {
            Endpoint at = broker.endpoints().getFirst();
            List<PeerAddress> servers = List.of(new PeerAddress(at.host(), at.port()));

            ClusterState state =
                    new Surveyor(ClientSecurity.NONE, servers, ANSWER_TIMEOUT_MS, this).survey(Survey.Purpose.STATUS);

            assertThat(state.runningIds()).hasSize(1);
            assertThat(state.gaps()).isEmpty();
        }
    }
}

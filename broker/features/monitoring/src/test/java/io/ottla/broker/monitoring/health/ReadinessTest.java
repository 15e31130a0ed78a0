package io.ottla.broker.monitoring.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Tests the reason that a node gives while it is not ready, from its start to its stop. */
class ReadinessTest {
    private static final int SESSION_MS = 9_000;

    private final AtomicReference<String> step = new AtomicReference<>("opening the logs");
    private final Readiness readiness = new Readiness(step::get);

    @Test
    void aStartingNodeSaysWhatItDoes() {
        assertThat(readiness.lacking()).hasValue("the node is opening the logs");

        step.set("joining the cluster");
        assertThat(readiness.lacking()).hasValue("the node is joining the cluster");
    }

    @Test
    void aBrokerIsReadyWhileItIsUnfencedAndHearsFromTheController() {
        AtomicBoolean isFenced = new AtomicBoolean();
        AtomicLong silentMs = new AtomicLong(SESSION_MS);
        readiness.serves(isFenced::get, silentMs::get, SESSION_MS);
        assertThat(readiness.lacking()).isEmpty();

        silentMs.set(SESSION_MS + 1);
        assertThat(readiness.lacking()).hasValue("no active controller has responded for 9001 ms");

        silentMs.set(0);
        isFenced.set(true);
        assertThat(readiness.lacking()).hasValue("the controller has fenced this broker");

        isFenced.set(false);
        assertThat(readiness.lacking()).isEmpty();
    }

    @Test
    void aControllerIsReadyWhileItKnowsTheActiveOne() {
        AtomicBoolean knowsLeader = new AtomicBoolean();
        readiness.votes(knowsLeader::get);
        assertThat(readiness.lacking()).hasValue("the controllers have no leader");

        knowsLeader.set(true);
        assertThat(readiness.lacking()).isEmpty();
    }

    @Test
    void aStoppingNodeIsNotReady() {
        readiness.serves(() -> false, () -> 0, SESSION_MS);
        readiness.stops();

        assertThat(readiness.lacking()).hasValue("the node is stopping");
    }
}

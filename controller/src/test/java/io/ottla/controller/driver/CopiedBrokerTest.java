package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.ControllerSettings;
import io.ottla.controller.decide.FeaturePolicy;
import io.ottla.controller.decide.RegisterBroker;
import io.ottla.controller.image.ListenerEndpoint;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** A copy of a running broker asks for its id, before a new controller has heard the original. */
final class CopiedBrokerTest {
    private static final int ID = 2;

    private final Harness harness = new Harness(1).open();
    private final RegisterBroker original = process(1, "here");

    CopiedBrokerTest() throws IOException {
        join(original);
        harness.killAndOpen().turn();
    }

    private static RegisterBroker process(int incarnation, String host) {
        return new RegisterBroker(
                ID,
                Harness.CLUSTER_ID,
                new Uuid(7, incarnation),
                List.of(new ListenerEndpoint("PLAINTEXT", host, 9092, (short) 0)),
                FeaturePolicy.CURRENT.ofBroker(),
                Optional.empty(),
                List.of(new Uuid(8, 8)),
                OptionalLong.empty());
    }

    private void join(RegisterBroker process) throws IOException {
        harness.call(harness.heartbeat(ID, harness.call(process), false));
    }

    private void assertRefused(RegisterBroker process) throws IOException {
        var answer = harness.submit(process);
        harness.turn();
        assertThat(answer.error).isNotNull();
        assertThat(answer.error.code()).isEqualTo(ErrorCode.DUPLICATE_BROKER_REGISTRATION);
    }

    @Test
    void aCopyAtAnotherAddressWaitsForTheEndOfTheSession() throws IOException {
        assertRefused(process(2, "elsewhere"));

        harness.nowMs += Harness.SESSION_TIMEOUT_MS + 1;
        join(process(2, "elsewhere"));
    }

    @Test
    void theOriginalTakesItsIdBackFromACopyAtItsAddress() throws IOException {
        RegisterBroker copy = process(2, "here");
        join(copy);

        join(original);

        assertRefused(copy);
    }

    @Test
    void anOriginalThatWasSilentForAWholeSessionHasLostItsId() throws IOException {
        long epoch = harness.call(process(2, "here"));
        harness.nowMs += Harness.SESSION_TIMEOUT_MS + 1;
        harness.call(harness.heartbeat(ID, epoch, false));

        assertRefused(original);
    }

    @Test
    void aControllerThatHasFollowedAnotherPresumesNoEnd() {
        var sessions = new BrokerSessions(-1, new ControllerSettings.Sessions(9_000, true), id -> false);
        sessions.activate(harness.image(), 0);
        assertThat(sessions.mayHaveEndedUnseen(ID)).isTrue();

        sessions.inherit(new FormerLeader.Silence(3, 100), 0);

        assertThat(sessions.mayHaveEndedUnseen(ID)).isFalse();
    }
}

package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.ControllerSettings;
import io.ottla.controller.decide.DecidingCluster;
import io.ottla.controller.decide.SessionChange;
import io.ottla.controller.image.ClusterImage;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests from when on a new controller knows the failed data folders of a broker. */
final class InheritedSessionTest {
    private static final int BROKER = 1;

    private final ClusterImage image =
            DecidingCluster.latest().withBrokers(BROKER).image();
    private final long takenOverAt = image.applied().offset();
    private final BrokerSessions sessions =
            new BrokerSessions(-1, new ControllerSettings.Sessions(9_000, true), id -> false);

    InheritedSessionTest() {
        sessions.activate(image, 0);
    }

    @Test
    void failuresAreKnownAfterACurrentHeartbeat() {
        assertThat(sessions.knowsFailures(BROKER)).isFalse();

        hear(takenOverAt);

        assertThat(sessions.knowsFailures(BROKER)).isTrue();
    }

    @Test
    void aHeartbeatThatMayBeOlderThanAFailureDoesNotCount() {
        hear(takenOverAt - 1);

        assertThat(sessions.knowsFailures(BROKER)).isFalse();
    }

    private void hear(long metadataOffset) {
        long epoch = image.nodes().broker(BROKER).epoch();
        sessions.apply(new SessionChange.Heard(BROKER, epoch, metadataOffset, false, List.of()), takenOverAt, 0);
    }
}

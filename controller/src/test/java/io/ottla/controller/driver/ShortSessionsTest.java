package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.ControllerSettings;
import io.ottla.controller.decide.DecidingCluster;
import io.ottla.controller.decide.FeaturePolicy;
import io.ottla.controller.decide.RegisterBroker;
import io.ottla.controller.decide.SessionChange;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.FeatureRange;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests when a silent broker is fenced. Brokers 1 to 3 ask for a short session, and broker 4 does not. */
final class ShortSessionsTest {
    private final DecidingCluster cluster = DecidingCluster.latest().withBrokers(4);
    private final Map<Integer, Long> fencedAtMs = new TreeMap<>();
    private BrokerSessions sessions;
    private long nowMs;

    ShortSessionsTest() {
        for (int id = 1; id <= 3; id++) {
            cluster.accept(healing(cluster.registration(id, new Uuid(id, id))));
            cluster.unfence(id);
        }
        activate(true);
    }

    private static RegisterBroker healing(RegisterBroker plain) {
        SortedMap<String, FeatureRange> features = new TreeMap<>(FeaturePolicy.CURRENT.ofBroker());
        features.put(BrokerRegistration.SHORT_SESSION_FEATURE, new FeatureRange((short) 0, (short) 1));
        return new RegisterBroker(
                plain.brokerId(),
                plain.clusterId(),
                plain.incarnationId(),
                plain.listeners(),
                features,
                plain.rack(),
                plain.logDirs(),
                plain.previousBrokerEpoch());
    }

    private void activate(boolean mayBeShort) {
        sessions = new BrokerSessions(-1, new ControllerSettings.Sessions(9_000, mayBeShort), id -> false);
        sessions.activate(cluster.image(), nowMs);
    }

    /** Lets time pass, in which these brokers send a heartbeat every 500 ms. */
    private void runUntil(long endMs, int... sending) {
        for (; nowMs <= endMs; nowMs++) {
            for (int id : sending) {
                if (nowMs % 500 == 0) {
                    sessions.apply(new SessionChange.Heard(id, 0, 0, false, List.of()), 0, nowMs);
                }
            }
            while (sessions.nextExpiryMs() <= nowMs) {
                int id = sessions.stale(nowMs).stream()
                        .findFirst()
                        .map(BrokerSessions.Stale::brokerId)
                        .orElseGet(
                                () -> sessions.takeRelief(nowMs).orElseThrow().brokerId());
                sessions.expire(id, nowMs);
                fencedAtMs.put(id, nowMs);
            }
        }
    }

    @Test
    void onlyABrokerThatAsksForItIsFencedAfterThreeSeconds() {
        runUntil(0, 1, 2, 3, 4);
        runUntil(3_500, 1, 2, 3);
        runUntil(10_000, 2, 3);

        assertThat(fencedAtMs).isEqualTo(Map.of(1, 6_501L, 4, 9_001L));
    }

    @Test
    void aTimeoutInTheControllersSettingsHolds() {
        activate(false);
        sessions.inherit(new FormerLeader.Silence(2, 2_000), 0);
        runUntil(0, 1);
        runUntil(10_000, 3, 4);

        assertThat(fencedAtMs).isEqualTo(Map.of(1, 9_001L, 2, 9_001L));
    }

    @Test
    void timeInWhichAllAreSilentDoesNotCount() {
        runUntil(0, 1, 2, 3, 4);
        runUntil(4_999);
        runUntil(10_000, 2, 3, 4);

        assertThat(fencedAtMs).isEqualTo(Map.of(1, 8_001L));
    }

    @Test
    void aSecondBrokerHasAFullSessionWhileTheFirstIsAway() {
        runUntil(0, 1, 2, 3, 4);
        runUntil(10_000, 3, 4);
        assertThat(fencedAtMs).isEqualTo(Map.of(1, 3_001L, 2, 9_001L));

        runUntil(14_000, 1, 2, 4);
        assertThat(fencedAtMs).containsEntry(3, 13_001L);
    }

    @Test
    void inheritedSessionsHaveTheirFullLength() {
        runUntil(10_000, 2, 3, 4);

        assertThat(fencedAtMs).isEqualTo(Map.of(1, 9_001L));
    }

    @Test
    void theSilenceOfTheFormerActiveControllerCountsAgainstItsBroker() {
        sessions.inherit(new FormerLeader.Silence(1, 2_200), 0);
        runUntil(1_000, 2, 3, 4);

        assertThat(fencedAtMs).isEqualTo(Map.of(1, 801L));
    }

    @Test
    void thatBrokerHasTimeForAHeartbeatAfterALongElection() {
        sessions.inherit(new FormerLeader.Silence(1, 60_000), 0);
        runUntil(499, 2, 3, 4);
        runUntil(5_000, 1, 2, 3, 4);

        assertThat(fencedAtMs).isEmpty();
    }

    @Test
    void theLastActiveBrokerIsNotFencedAtItsOwnWish() {
        for (int id = 4; id >= 1; id--) {
            assertThat(cluster.accept(cluster.heartbeat(id, true, false)).fenced())
                    .isEqualTo(id > 1);
        }
    }

    @Test
    void aNewProcessWithTheSameFolderEndsASessionThatWasNeverHeard() throws IOException {
        Harness harness = new Harness(1).open();
        Uuid folder = new Uuid(8, 8);
        long first = harness.call(healing(harness.registration(2, folder)));
        harness.call(harness.heartbeat(2, first, false));
        harness.killAndOpen();

        var stranger = harness.submit(healing(harness.registration(2, new Uuid(9, 9))));
        long second = harness.call(healing(harness.registration(2, folder)));
        harness.call(harness.heartbeat(2, second, false));
        harness.killAndOpen();
        harness.call(harness.heartbeat(2, second, false));
        var clone = harness.submit(healing(harness.registration(2, folder)));
        harness.turn();

        assertThat(stranger.error.code()).isEqualTo(ErrorCode.DUPLICATE_BROKER_REGISTRATION);
        assertThat(clone.error.code()).isEqualTo(ErrorCode.DUPLICATE_BROKER_REGISTRATION);
    }
}

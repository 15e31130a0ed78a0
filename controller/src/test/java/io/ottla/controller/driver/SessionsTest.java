package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.Pauses;
import io.ottla.controller.decide.BrokerHeartbeat;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.decide.Doubt;
import io.ottla.controller.decide.DoubtBroker;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the expiry of broker sessions. */
final class SessionsTest {
    private static final Uuid OTHER_DIRECTORY = new Uuid(8, 8);

    private final Harness harness = new Harness(1);

    private long startOther() throws IOException {
        long epoch = harness.call(harness.registration(2, OTHER_DIRECTORY));
        harness.call(harness.heartbeat(2, epoch, false));
        return epoch;
    }

    @Test
    void aBrokerWithoutHeartbeatsIsFenced() throws IOException {
        harness.open();
        startOther();

        harness.nowMs += Harness.SESSION_TIMEOUT_MS;
        harness.turn();
        assertThat(harness.image().nodes().broker(2).fenced()).isFalse();

        harness.nowMs += 1;
        harness.turn();
        assertThat(harness.image().nodes().broker(2).fenced()).isTrue();
        assertThat(harness.image()).isEqualTo(harness.replayed());
    }

    @Test
    void aBrokerWithoutHeartbeatsIsFencedInTimeWhenTheClockIsSetBack() throws IOException {
        harness.open();
        startOther();
        harness.nowMs -= 3_600_000;
        harness.turn();

        harness.nowMs += Harness.SESSION_TIMEOUT_MS + 1;
        harness.turn();

        assertThat(harness.image().nodes().broker(2).fenced()).isTrue();
    }

    @Test
    void settingTheClockDoesNotChangeTheLengthOfASession() throws IOException {
        for (long byMs : new long[] {3_600_000, -3_600_000}) {
            harness.open();
            startOther();
            harness.nowMs += byMs;
            harness.loop().clockWasSet(byMs);

            harness.nowMs += Harness.SESSION_TIMEOUT_MS;
            harness.turn();
            assertThat(harness.image().nodes().broker(2).fenced()).isFalse();

            harness.nowMs += 1;
            harness.turn();
            assertThat(harness.image().nodes().broker(2).fenced()).isTrue();
        }
    }

    @Test
    void theControllersOwnBrokerIsNeverFencedForSilence() throws IOException {
        harness.open();
        harness.startBroker();
        startOther();

        harness.nowMs += Harness.SESSION_TIMEOUT_MS * 10;
        harness.turn();

        assertThat(harness.image().nodes().broker(Harness.NODE).fenced()).isFalse();
        assertThat(harness.image().nodes().broker(2).fenced()).isTrue();
    }

    @Test
    void heartbeatsKeepABrokerUnfenced() throws IOException {
        harness.open();
        long epoch = startOther();
        for (int beat = 0; beat < 10; beat++) {
            harness.nowMs += Harness.SESSION_TIMEOUT_MS - 1;
            harness.call(harness.heartbeat(2, epoch, false));
        }

        assertThat(harness.image().nodes().broker(2).fenced()).isFalse();
    }

    @Test
    void aBrokerWhoseHeartbeatIsInTheInboxIsNotFenced() throws IOException {
        harness.open();
        long epoch = startOther();
        harness.nowMs += Harness.SESSION_TIMEOUT_MS * 2;

        assertThat(harness.call(harness.heartbeat(2, epoch, false)).fenced()).isFalse();
        assertThat(harness.image().nodes().broker(2).fenced()).isFalse();
    }

    @Test
    void theIdOfABrokerStaysTakenForOneSessionTimeoutAfterTheControllersRestart() throws IOException {
        harness.open();
        startOther();
        harness.killAndOpen();

        assertThat(harness.submit(harness.registration(2, OTHER_DIRECTORY))).satisfies(answer -> {
            harness.turn();
            assertThat(answer.error.code()).isEqualTo(ErrorCode.DUPLICATE_BROKER_REGISTRATION);
        });
        harness.nowMs += Harness.SESSION_TIMEOUT_MS + 1;
        harness.turn();
        assertThat(harness.image().nodes().broker(2).fenced()).isTrue();
        assertThat(harness.call(harness.registration(2, OTHER_DIRECTORY))).isPositive();
    }

    @Test
    void theControllersOwnBrokerRegistersAtOnceAfterARestart() throws IOException {
        harness.open();
        harness.startBroker();
        harness.killAndOpen();

        assertThat(harness.startBroker()).isPositive();
        assertThat(harness.image().nodes().broker(Harness.NODE).fenced()).isFalse();
    }

    @Test
    void aBrokerShutsDownInTwoHeartbeats() throws IOException {
        harness.open();
        long epoch = harness.startBroker();
        harness.call(Harness.topic("t", 1));

        BrokerHeartbeat.Reply first = harness.call(harness.heartbeat(Harness.NODE, epoch, true));
        assertThat(first.inControlledShutdown()).isTrue();
        BrokerHeartbeat.Reply second = harness.call(harness.heartbeat(Harness.NODE, epoch, true));
        assertThat(second.shouldShutDown()).isTrue();
        assertThat(harness.image().nodes().broker(Harness.NODE).fenced()).isTrue();
    }

    @Test
    void aPauseOfTheControllerDoesNotCountAgainstASession() throws IOException {
        harness.open();
        startOther();
        LoopClock clock = new LoopClock(
                () -> harness.nowMs, () -> TimeUnit.MILLISECONDS.toNanos(harness.nowMs), harness.loop()::clockWasSet);

        harness.nowMs += Harness.SESSION_TIMEOUT_MS * 10;
        harness.loop().turn(clock.readAfterSleep(Pauses.SLEEP_MAX_MS));
        assertThat(harness.image().nodes().broker(2).fenced()).isFalse();

        for (long sleptMs = 0; sleptMs < Harness.SESSION_TIMEOUT_MS; sleptMs += Pauses.SLEEP_MAX_MS) {
            harness.nowMs += Pauses.SLEEP_MAX_MS;
            harness.loop().turn(clock.readAfterSleep(Pauses.SLEEP_MAX_MS));
        }
        assertThat(harness.image().nodes().broker(2).fenced()).isTrue();
    }

    @Test
    void aDoubtedBrokerStaysUnfencedButItsNextProcessRegistersAtOnce() throws IOException {
        harness.open();
        long epoch = startOther();

        harness.call(new DoubtBroker(2, epoch, Doubt.PORT_REOPENED));

        assertThat(harness.image().nodes().broker(2).fenced()).isFalse();
        assertThat(harness.call(harness.registration(2, OTHER_DIRECTORY))).isGreaterThan(epoch);
    }

    @Test
    void theLastHeartbeatOfAnEndedProcessDoesNotDelayItsFence() throws IOException {
        harness.open();
        long epoch = startOther();

        harness.submit(new DoubtBroker(2, epoch, Doubt.PORT_CLOSED));
        harness.call(harness.heartbeat(2, epoch, false));

        assertThat(harness.image().nodes().broker(2).fenced()).isTrue();
    }

    @Test
    void aRunningBrokerBehindAClosedPortKeepsItsPartitions() throws IOException {
        harness.open();
        long epoch = startOther();
        harness.call(Harness.topic("t", 1));
        harness.call(new DoubtBroker(2, epoch, Doubt.PORT_CLOSED));

        harness.nowMs += 500;
        harness.call(harness.heartbeat(2, epoch, false));
        harness.nowMs += Harness.SESSION_TIMEOUT_MS;
        harness.turn();

        assertThat(harness.image().topics().partition("t", 0).leader()).isEqualTo(2);
    }

    @Test
    void aFenceDoesNotWaitForASessionThatEndsSoonAfter() throws IOException {
        harness.open();
        startOther();
        harness.nowMs += 100;
        harness.call(harness.heartbeat(3, harness.call(harness.registration(3, new Uuid(9, 9))), false));

        harness.nowMs += Harness.SESSION_TIMEOUT_MS - 99;
        harness.turn();

        assertThat(harness.image().nodes().broker(2).fenced()).isTrue();
        assertThat(harness.image().nodes().broker(3).fenced()).isFalse();
    }

    @Test
    void allLostLeadersAreReplacedBeforeLostFollowersLeave() throws IOException {
        harness.open();
        List<DoubtBroker> closed = new ArrayList<>();
        for (int id = 1; id <= 3; id++) {
            long epoch = harness.call(harness.registration(id, new Uuid(9, id)));
            harness.call(harness.heartbeat(id, epoch, false));
            closed.add(new DoubtBroker(id, epoch, Doubt.PORT_CLOSED));
        }
        List<CreateTopics.Assignment> assignments = IntStream.range(0, 2_000)
                .mapToObj(id -> new CreateTopics.Assignment(id, id < 1_999 ? List.of(1, 2) : List.of(3, 1)))
                .toList();
        harness.call(new CreateTopics(
                List.of(new CreateTopics.NewTopic("t", -1, (short) -1, assignments, Map.of())), false));

        harness.submit(closed.get(1));
        harness.call(closed.get(2));

        assertThat(harness.image().topics().partition("t", 1_999).leader()).isOne();
        assertThat(harness.image().topics().counts().inSyncOn(2)).isPositive();
    }

    @Test
    void aHeartbeatEndsTheDoubt() throws IOException {
        harness.open();
        long epoch = startOther();
        harness.call(new DoubtBroker(2, epoch, Doubt.PORT_REOPENED));

        harness.call(harness.heartbeat(2, epoch, false));

        var answer = harness.submit(harness.registration(2, OTHER_DIRECTORY));
        harness.turn();
        assertThat(answer.error.code()).isEqualTo(ErrorCode.DUPLICATE_BROKER_REGISTRATION);
    }
}

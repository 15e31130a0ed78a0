package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.Pauses;
import io.ottla.controller.decide.BrokerHeartbeat;
import io.ottla.controller.decide.Doubt;
import io.ottla.controller.decide.DoubtBroker;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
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

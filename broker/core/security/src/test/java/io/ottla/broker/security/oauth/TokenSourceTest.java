package io.ottla.broker.security.oauth;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.LogLines;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** Tests in virtual time how a node keeps a valid token for its logins at other nodes. */
class TokenSourceTest {
    private static final long HOUR = 3_600_000;

    /** At most one timer runs at a time. */
    private final Queue<Runnable> timers = new ArrayDeque<>();

    private long timerMs;
    private long nowMs = 50 * HOUR;
    private long lifeMs = HOUR;
    private int requests;
    private String problem = "";

    private final TokenSource source =
            new TokenSource(this::ask, TokenTimesTest.DEFAULTS, () -> nowMs, (delayMs, task) -> {
                timers.add(task);
                timerMs = nowMs + delayMs;
            });

    private OwnToken ask() throws NoTokenException {
        requests++;
        if (!problem.isEmpty()) {
            throw new NoTokenException(problem);
        }
        return new OwnToken("token-" + requests, nowMs + lifeMs);
    }

    private void sleep(long durationMs) {
        long endMs = nowMs + durationMs;
        while (!timers.isEmpty() && timerMs <= endMs) {
            nowMs = timerMs;
            timers.remove().run();
        }
        nowMs = endMs;
    }

    @Test
    void nothingIsRequestedBeforeTheFirstLogin() {
        sleep(HOUR);

        assertThat(requests).isZero();
        assertThat(source.current()).isEmpty();
        assertThat(source.await()).contains("token-1");
    }

    @Test
    void thereIsAlwaysAValidToken() {
        source.await();
        for (int minute = 0; minute < 24 * 60; minute++) {
            sleep(60_000);
            assertThat(source.current()).isPresent();
        }

        assertThat(source.current()).contains("token-" + requests);
        assertThat(requests).as("requests in a day").isBetween(28, 31);
    }

    @Test
    void aTokenStaysInUseWhileTheIssuerFails() {
        try (LogLines lines = new LogLines(TokenSource.class.getName())) {
            source.await();
            problem = "the issuer has a problem";
            sleep(HOUR - 1);
            assertThat(source.current()).contains("token-1");
            assertThat(requests).as("repeated requests").isGreaterThan(10);
            sleep(1);
            assertThat(source.current()).isEmpty();
            assertThat(lines.warnings()).singleElement().asString().endsWith(problem);

            problem = "";
            sleep(10_000);

            assertThat(source.current()).isPresent();
            assertThat(lines.lines()).hasSize(2).last().asString().endsWith("again");
        }
    }

    @Test
    void loginsDuringThePauseAfterAFailureCauseNoRequest() {
        problem = "the issuer has a problem";
        assertThat(source.await()).isEmpty();
        assertThat(source.await()).isEmpty();
        assertThat(requests).isEqualTo(1);

        problem = "";
        sleep(100);

        assertThat(source.current()).contains("token-2");
    }

    @Test
    void aStoppedSourceAsksAgainOnlyForALogin() {
        source.await();
        source.stop();
        sleep(24 * HOUR);
        assertThat(requests).isEqualTo(1);

        assertThat(source.await()).contains("token-2");
        sleep(2 * HOUR);

        assertThat(requests).isGreaterThan(3);
    }

    @Test
    void anExpiredTokenIsNotTaken() {
        lifeMs = 0;
        try (LogLines lines = new LogLines(TokenSource.class.getName())) {
            assertThat(source.await()).isEmpty();
            assertThat(lines.warnings()).singleElement().asString().contains("has expired already");
        }
        lifeMs = HOUR;
        sleep(100);

        assertThat(source.current()).contains("token-2");
    }

    @Test
    void aClockThatIsSetBackEndsThePause() {
        problem = "the token has expired already";
        assertThat(source.await()).isEmpty();
        problem = "";
        nowMs -= 24 * HOUR;

        assertThat(source.await()).contains("token-2");
    }

    /** A suspended machine runs no timers, so a token can expire before it is replaced. */
    @Test
    void anExpiredTokenIsReplacedAtTheNextLogin() {
        source.await();
        nowMs += 2 * HOUR;

        assertThat(source.current()).isEmpty();
        assertThat(source.await()).contains("token-2");
    }
}

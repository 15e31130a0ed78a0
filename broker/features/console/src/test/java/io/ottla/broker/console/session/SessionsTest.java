package io.ottla.broker.console.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.api.web.secure.Proof;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.console.session.Sessions.Session;
import io.ottla.broker.security.jaas.Credentials;
import io.ottla.controller.image.SecurityImage;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when sessions end, and which cookie names them. */
class SessionsTest {
    private long nowMs = Sessions.AGE_MS_MAX;
    private final Sessions sessions = new Sessions(() -> SecurityImage.EMPTY, () -> nowMs);

    private String begin(String user) throws Refusal {
        nowMs++;
        Session session =
                sessions.prepare(user, new SessionLogin.Password(new Proof.Password(new Credentials(user, "secret"))));
        sessions.begin(session);
        assertThat(session.toString()).doesNotContain("secret", session.token());
        return session.token();
    }

    @Test
    void theUserWithTheLargestTokensLosesSessionsWhenMemoryIsShort() throws Refusal {
        Sessions few = new Sessions(() -> SecurityImage.EMPTY, () -> nowMs++, 100_000);
        Session modest = few.prepare("ann", new SessionLogin.Password(new Proof.Token("small")));
        few.begin(modest);
        Session latest = modest;
        for (int login = 0; login < 10; login++) {
            latest = few.prepare("bob", new SessionLogin.Password(new Proof.Token("t".repeat(20_000))));
            few.begin(latest);
        }

        assertThat(few.size()).isEqualTo(3);
        assertThat(few.use(modest.token())).isPresent();
        assertThat(few.use(latest.token())).isPresent();
    }

    @Test
    void anIdleSessionEndsAndIsDroppedWithoutARequest() throws Refusal {
        String used = begin("ann");
        String idle = begin("ann");
        begin("bob");
        nowMs += Sessions.IDLE_MS / 2;
        assertThat(sessions.use(used)).isPresent();
        nowMs += Sessions.IDLE_MS / 2;

        assertThat(sessions.use(idle)).isEmpty();
        sessions.dropEnded();
        assertThat(sessions.size()).isEqualTo(1);
        assertThat(sessions.use(used)).isPresent();
    }

    @Test
    void aSessionInUseEndsByAge() throws Refusal {
        String token = begin("ann");
        for (long endMs = nowMs + Sessions.AGE_MS_MAX; nowMs < endMs; nowMs += 60_000) {
            assertThat(sessions.use(token)).isPresent();
        }

        assertThat(sessions.use(token)).isEmpty();
    }

    @Test
    void aClockThatIsSetBackProlongsNoSession() throws Refusal {
        String token = begin("ann");
        nowMs -= Sessions.IDLE_MS;

        assertThat(sessions.use(token)).isEmpty();
    }

    @Test
    void aUserPushesOutOnlyOwnSessionsThatAreNotInUse() throws Refusal {
        String other = begin("bob");
        String idle = begin("ann");
        String used = begin("ann");
        for (int login = 0; login < 3 * Sessions.OF_USER_MAX; login++) {
            begin("ann");
            assertThat(sessions.use(used)).isPresent();
        }

        assertThat(sessions.size()).isEqualTo(Sessions.OF_USER_MAX + 1);
        assertThat(sessions.use(idle)).isEmpty();
        assertThat(sessions.use(other)).isPresent();
    }

    @Test
    void aFullConsoleRefusesOnlyUsersWithoutASession() throws Refusal {
        for (int user = 0; user < Sessions.TOTAL_MAX; user++) {
            begin("user-" + user);
        }

        assertThatThrownBy(() -> begin("late")).hasMessageContaining("limit of 2000 sessions");
        assertThat(sessions.use(begin("user-7"))).isPresent();
        assertThat(sessions.size()).isEqualTo(Sessions.TOTAL_MAX);
    }

    @ParameterizedTest
    @CsvSource({
        "http://localhost:9406, ottla-session-9406=t; HttpOnly; SameSite=Strict",
        "http://[::1], ottla-session-80=t; HttpOnly; SameSite=Strict",
        "https://example.org, ottla-session-443=t; HttpOnly; SameSite=Strict; Secure",
        ", ottla-session-1=t; HttpOnly; SameSite=Strict; Secure"
    })
    void theCookieFollowsTheAddressInTheBrowser(String origin, String header) {
        assertThat(SessionCookie.of(origin, new SessionCookie(1, true)).with("t"))
                .isEqualTo(header);
    }

    @Test
    void tokensAreFoundAmongOtherCookies() {
        assertThat(SessionCookie.tokensIn(List.of("a=b; ottla-session-1=x;;", "c;ottla-session-2=y")))
                .containsExactly("x", "y");
    }
}

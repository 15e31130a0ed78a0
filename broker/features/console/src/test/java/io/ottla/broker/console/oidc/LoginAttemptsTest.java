package io.ottla.broker.console.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.console.oidc.LoginAttempts.Attempt;
import io.ottla.broker.console.request.Refusal;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which callbacks belong to a login in progress, and that strangers' logins take no memory. */
class LoginAttemptsTest {
    private static final URI PAGE = URI.create("https://example.org/kafka/");
    private static final String FOREIGN = "has not begun this login";

    private long nowMs = 1_000_000_000;
    private final LoginAttempts attempts = new LoginAttempts(() -> nowMs);
    private final String browser = attempts.browserKey(List.of());

    private Attempt claim(String state) throws Refusal {
        return attempts.claim(state, List.of("of-another-console", browser), PAGE);
    }

    @Test
    void twoTabsOfABrowserGetTheirOwnNonceAndVerifierBack() throws Refusal {
        Attempt first = attempts.begin(browser, PAGE);
        Attempt second = attempts.begin(attempts.browserKey(List.of(browser)), PAGE);

        assertThat(List.of(claim(first.state()), claim(second.state()))).containsExactly(first, second);
        assertThat(List.of(
                        first.nonce(),
                        second.nonce(),
                        first.verifier().value(),
                        second.verifier().value()))
                .doesNotHaveDuplicates();
    }

    @Test
    void aStateIsBoundToItsBrowserItsPageAndItsNode() {
        String state = attempts.begin(browser, PAGE).state();

        assertThatThrownBy(() -> attempts.claim(state, List.of(attempts.browserKey(List.of())), PAGE))
                .hasMessageContaining(FOREIGN);
        assertThatThrownBy(() -> attempts.claim(state, List.of(browser), PAGE.resolve("/other/")))
                .hasMessageContaining(FOREIGN);
        assertThatThrownBy(() -> new LoginAttempts(() -> nowMs).claim(state, List.of(browser), PAGE))
                .hasMessageContaining(FOREIGN);
    }

    @Test
    void aStateExpiresAndItsTimeCannotBeChanged() {
        long begunAtMs = nowMs;
        String state = attempts.begin(browser, PAGE).state();
        nowMs += LoginAttempts.LIFE_MS;

        assertThatThrownBy(() -> claim(state)).hasMessageContaining("more than 10 minutes");
        assertThatThrownBy(() -> claim(state.replace(begunAtMs + ".", nowMs + ".")))
                .hasMessageContaining(FOREIGN);
    }

    @Test
    void failedLoginsOfStrangersTakeNoMemoryAndDisplaceNobody() throws Refusal {
        String used = claim(attempts.begin(browser, PAGE).state()).state();
        Attempt waiting = attempts.begin(browser, PAGE);

        for (int login = 0; login <= LoginAttempts.USED_MAX; login++) {
            attempts.release(claim(attempts.begin(browser, PAGE).state()));
        }

        assertThat(attempts.usedCount()).isEqualTo(1);
        assertThat(claim(waiting.state())).isEqualTo(waiting);
        assertThatThrownBy(() -> claim(used)).hasMessageContaining("was used before");
    }

    @Test
    void successfulLoginsAreBoundedAndRefuseNobody() throws Refusal {
        for (int login = 0; login < LoginAttempts.USED_MAX + 10; login++) {
            nowMs++;
            claim(attempts.begin(browser, PAGE).state());
        }
        assertThat(attempts.usedCount()).isEqualTo(LoginAttempts.USED_MAX);

        nowMs += LoginAttempts.LIFE_MS;
        claim(attempts.begin(browser, PAGE).state());

        assertThat(attempts.usedCount()).isEqualTo(1);
    }
}

package io.ottla.broker.console.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.console.request.Refusal;
import io.ottla.controller.configdef.Secret;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests in virtual time when a session's token is renewed, and when the session ends. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class GrantTest {
    private static final long LIFE_MS = 400_000;
    private static final Secret REFRESH = new Secret("refresh");

    private long nowMs;
    private int requests;

    /** Null while the provider renews tokens. */
    private ProviderException failure;

    private Tokens issue(Secret refresh) {
        return new Tokens(new Secret("token-" + requests), "ann", nowMs + LIFE_MS, refresh, Secret.NONE);
    }

    private Tokens renew(Tokens before) throws ProviderException {
        requests++;
        if (failure != null) {
            throw failure;
        }
        return issue(before.refresh());
    }

    private Grant grant(Secret refresh, Executor background) {
        return new Grant(issue(refresh), this::renew, background, () -> nowMs);
    }

    @Test
    void requestsInTheLastQuarterShareOneRenewalAndDoNotWaitForIt() throws Refusal {
        List<Runnable> background = new ArrayList<>();
        Grant grant = grant(REFRESH, background::add);
        nowMs = LIFE_MS / 4 * 3 - 1;
        assertThat(grant.token()).isEqualTo("token-0");
        assertThat(background).isEmpty();

        nowMs++;

        assertThat(List.of(grant.token(), grant.token())).containsOnly("token-0");
        assertThat(background).singleElement().satisfies(Runnable::run);
        assertThat(grant.token()).isEqualTo("token-1");
    }

    @Test
    void aRequestAfterTheExpiryWaitsForANewToken() throws Refusal {
        Grant grant = grant(REFRESH, task -> new Thread(task).start());
        nowMs = 2 * LIFE_MS;

        assertThat(grant.token()).isEqualTo("token-1");
    }

    @Test
    void aSessionOutlastsAnOutageButGetsNoExpiredToken() throws Refusal {
        Grant grant = grant(REFRESH, Runnable::run);
        failure = ProviderException.unavailable("the provider is down");
        nowMs = LIFE_MS - 1;
        assertThat(grant.token()).isEqualTo("token-0");

        nowMs++;
        assertThatThrownBy(grant::token).hasMessageContaining("the provider is down");
        assertThat(requests).as("requests during the pause").isEqualTo(1);

        failure = null;
        nowMs += Grant.PAUSE_MS;
        assertThat(grant.token()).isEqualTo("token-2");
    }

    @Test
    void aRefusedRenewalEndsTheSessionBeforeItsTokenExpires() {
        Grant grant = grant(REFRESH, Runnable::run);
        failure = ProviderException.refused("invalid_grant");
        nowMs = LIFE_MS / 4 * 3;

        assertThatThrownBy(grant::token).hasMessageContaining("the session has ended");
        assertThat(grant.hasEnded()).isTrue();
    }

    @Test
    void withoutARefreshTokenTheSessionEndsWithItsToken() throws Refusal {
        Grant grant = grant(Secret.NONE, Runnable::run);
        nowMs = LIFE_MS - 1;
        assertThat(grant.token()).isEqualTo("token-0");

        nowMs++;

        assertThatThrownBy(grant::token).hasMessageContaining("the session has ended");
        assertThat(requests).isZero();
    }
}

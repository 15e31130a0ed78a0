package io.ottla.broker.console.oidc;

import io.ottla.broker.console.oidc.LoginAttempts.Attempt;
import io.ottla.broker.console.request.Query;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.security.oauth.JwtRules;
import io.ottla.broker.text.LogText;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The steps of a login and a logout at the OpenID provider. Any thread that may wait can use this class. */
public final class SingleSignOn {
    /** The life of the cookie that binds a login to its browser. */
    public static final long LOGIN_LIFE_MS = LoginAttempts.LIFE_MS;

    private static final Logger LOG = LoggerFactory.getLogger(SingleSignOn.class);
    private static final int LIMIT_MS = 10_000;

    /** Strangers can make logins fail, and must not flood the log. */
    private static final long WARNING_INTERVAL_MS = 10_000;

    private static final Executor BACKGROUND =
            task -> Thread.ofVirtual().name("ottla-console-oidc").start(task);

    private final URI issuer;
    private final Provider provider;
    private final LoginAttempts attempts;
    private final LongSupplier clockMs;
    private final AtomicLong warnedAtMs = new AtomicLong();

    /**
     * A login that has begun.
     *
     * @param providerPage the page that the browser opens next
     * @param browserKey the value of the cookie that the browser shows with the callback
     */
    public record Begun(URI providerPage, String browserKey) {}

    /**
     * @param rules the listener's rules for tokens; empty if a plug-in checks them
     * @param clockMs the time of day
     */
    public SingleSignOn(OidcSettings settings, Optional<JwtRules> rules, LongSupplier clockMs) {
        this(settings, rules, clockMs, LIMIT_MS);
    }

    /** @param limitMs the time limit for each request to the provider */
    SingleSignOn(OidcSettings settings, Optional<JwtRules> rules, LongSupplier clockMs, int limitMs) {
        this.issuer = settings.issuer();
        this.provider = new Provider(settings, rules, new ProviderHttp(settings.tls(), limitMs), clockMs);
        this.attempts = new LoginAttempts(clockMs);
        this.clockMs = clockMs;
    }

    /** Asks the provider once, so that the log names a wrong setting before the first user finds it. */
    public void tryProvider() {
        if (!issuer.toString().matches("https:.*|http://(localhost|127[.0-9]+|\\[::1])([:/].*)?")) {
            LOG.warn("The console sends its client secret and gets tokens in the clear, since {} has no TLS", issuer);
        }
        try {
            provider.discover();
        } catch (ProviderException e) {
            LOG.warn("Single sign-on at the console does not work yet, and each login tries again: {}", e.getMessage());
        }
    }

    /**
     * @param page the address of the console's page, as the browser sees it
     * @param browserKeys the values of the browser's cookies from earlier logins
     */
    public Begun begin(URI page, List<String> browserKeys) throws Refusal {
        String browserKey = attempts.browserKey(browserKeys);
        try {
            return new Begun(provider.loginPage(attempts.begin(browserKey, page)), browserKey);
        } catch (ProviderException e) {
            throw refusalOf(e);
        }
    }

    /**
     * Checks a callback, and exchanges its code for tokens.
     *
     * @param callback the query with which the provider has sent the browser back to the page
     * @param renewals gets the old and the new token at each renewal, before any request gets the new token
     */
    public Grant finish(URI page, Query callback, List<String> browserKeys, BiConsumer<String, String> renewals)
            throws Refusal {
        Attempt attempt = attempts.claim(callback.text("state"), browserKeys, page);
        boolean isRedeemed = false;
        try {
            Tokens tokens = provider.redeem(attempt, codeIn(callback));
            isRedeemed = true;
            return new Grant(tokens, before -> renew(before, renewals), BACKGROUND, clockMs);
        } catch (ProviderException e) {
            throw refusalOf(e);
        } finally {
            if (!isRedeemed) {
                attempts.release(attempt);
            }
        }
    }

    /**
     * The provider's page at which the user logs out; empty if there is none to use. Does not wait for the provider.
     *
     * @param page the console's page, to which the provider then sends the browser
     */
    public Optional<URI> logoutPage(Grant grant, Optional<URI> page) throws Refusal {
        try {
            return provider.logoutPage(grant.tokens(), page.orElse(null), clockMs.getAsLong());
        } catch (ProviderException e) {
            throw refusalOf(e);
        }
    }

    int usedCallbacks() {
        return attempts.usedCount();
    }

    private String codeIn(Query callback) throws Refusal, ProviderException {
        // RFC 9207
        if (callback.has("iss") && !callback.text("iss").equals(provider.name())) {
            throw Refusal.wrong("the response comes from another OpenID provider than " + provider.name());
        }
        if (callback.has("error")) {
            String reason = (callback.text("error") + " " + callback.text("error_description")).strip();
            throw new Refusal(Refusal.FORBIDDEN, "the OpenID provider refuses the login: " + LogText.quoted(reason));
        }
        if (callback.text("code").isBlank()) {
            throw Refusal.wrong("the response of the OpenID provider has no code");
        }
        return callback.text("code");
    }

    private Tokens renew(Tokens before, BiConsumer<String, String> renewals) throws ProviderException {
        try {
            Tokens next = provider.renew(before);
            renewals.accept(before.bearer().value(), next.bearer().value());
            return next;
        } catch (ProviderException e) {
            if (e.isLasting()) {
                LOG.info("The console ends a session of {}: {}", LogText.quoted(before.subject()), e.getMessage());
            } else {
                warn(e);
            }
            throw e;
        }
    }

    private Refusal refusalOf(ProviderException failure) {
        warn(failure);
        return new Refusal(failure.isLasting() ? Refusal.FORBIDDEN : Refusal.UNAVAILABLE, failure.getMessage());
    }

    private void warn(ProviderException failure) {
        long nowMs = clockMs.getAsLong();
        long lastMs = warnedAtMs.get();
        if (Math.abs(nowMs - lastMs) >= WARNING_INTERVAL_MS && warnedAtMs.compareAndSet(lastMs, nowMs)) {
            LOG.warn("Single sign-on at the console has failed: {}", failure.getMessage());
        }
    }
}

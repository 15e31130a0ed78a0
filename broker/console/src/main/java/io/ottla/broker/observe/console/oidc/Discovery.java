package io.ottla.broker.observe.console.oidc;

import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import io.ottla.broker.security.oauth.SharedAttempt;
import io.ottla.broker.text.LogText;
import java.net.URI;
import java.util.function.LongSupplier;

/**
 * Fetches and keeps the provider's discovery document. However many browsers ask, the provider gets one request at a
 * time, and a pause after a failure. Any thread that may wait can use this class.
 */
final class Discovery {
    static final long KEPT_MS = 60 * 60_000L;
    static final long PAUSE_MS = 2_000;

    private final URI issuer;
    private final ProviderHttp http;
    private final LongSupplier clockMs;
    private final SharedAttempt attempt = new SharedAttempt();

    /** Null before the first attempt has ended. */
    private volatile Outcome last;

    /**
     * @param document that of the last attempt that has succeeded; null if none has
     * @param failure null after a success
     */
    private record Outcome(OIDCProviderMetadata document, ProviderException failure, long atMs) {}

    Discovery(URI issuer, ProviderHttp http, LongSupplier clockMs) {
        this.issuer = issuer;
        this.http = http;
        this.clockMs = clockMs;
    }

    /** Returns the document, and fetches it first if that is due. An old document serves while the provider fails. */
    OIDCProviderMetadata current() throws ProviderException {
        if (isDue()) {
            attempt.run(this::fetchIfDue);
        }
        return known();
    }

    /** Does not wait for the provider. Called for a session, whose login has fetched the document. */
    OIDCProviderMetadata known() throws ProviderException {
        Outcome outcome = last;
        if (outcome.document() == null) {
            throw outcome.failure();
        }
        return outcome.document();
    }

    private boolean isDue() {
        Outcome outcome = last;
        // The last attempt seems to be in the future if the clock was set back.
        return outcome == null
                || Math.abs(clockMs.getAsLong() - outcome.atMs()) >= (outcome.failure() == null ? KEPT_MS : PAUSE_MS);
    }

    private void fetchIfDue() {
        if (!isDue()) {
            return;
        }
        try {
            last = new Outcome(fetch(), null, clockMs.getAsLong());
        } catch (ProviderException e) {
            last = new Outcome(last == null ? null : last.document(), e, clockMs.getAsLong());
        }
    }

    private OIDCProviderMetadata fetch() throws ProviderException {
        URI address = URI.create(issuer.toString().replaceFirst("/$", "") + "/.well-known/openid-configuration");
        OIDCProviderMetadata document;
        try {
            document = OIDCProviderMetadata.parse(http.get(address));
        } catch (ParseException | RuntimeException e) {
            throw ProviderException.unavailable(ProviderHttp.nameOf(address) + " responds with no discovery document ("
                    + LogText.quoted(e.getMessage()) + "); check " + OidcSettings.ISSUER);
        }
        if (!document.getIssuer().getValue().equals(issuer.toString())) {
            throw ProviderException.unavailable(ProviderHttp.nameOf(issuer) + " calls itself "
                    + LogText.quoted(document.getIssuer()) + "; " + OidcSettings.ISSUER
                    + " must be exactly that name. If that key is not set, correct sasl.oauthbearer.expected.issuer");
        }
        check("authorization_endpoint", document.getAuthorizationEndpointURI());
        check("token_endpoint", document.getTokenEndpointURI());
        check("jwks_uri", document.getJWKSetURI());
        if (document.getEndSessionEndpointURI() != null) {
            check("end_session_endpoint", document.getEndSessionEndpointURI());
        }
        return document;
    }

    /** The page opens two of these addresses, and the node two others. So none may be a script or a file. */
    private void check(String field, URI address) throws ProviderException {
        boolean isAllowed = address != null
                && address.getRawAuthority() != null
                && ("https".equals(address.getScheme()) || issuer.getScheme().equals(address.getScheme()));
        if (!isAllowed) {
            throw ProviderException.unavailable("the " + field + " of " + ProviderHttp.nameOf(issuer) + " is "
                    + LogText.quoted(address) + ", but must begin with " + issuer.getScheme() + "://");
        }
    }
}

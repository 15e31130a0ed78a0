package io.ottla.broker.console.oidc;

import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import io.ottla.broker.security.oauth.SharedAttempt;
import io.ottla.broker.text.LogText;
import java.net.URI;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Fetches and keeps the provider's discovery document. However many browsers ask, the provider gets one request at a
 * time, and a pause after a failure. The document's token endpoint and keys are at addresses for this node, and its
 * pages at addresses for browsers. Any thread that may wait can use this class.
 */
final class Discovery {
    static final long KEPT_MS = 60 * 60_000L;
    static final long PAUSE_MS = 2_000;

    private final URI inner;
    private final Optional<String> expectedIssuer;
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

    /**
     * @param inner the provider's address for this node
     * @param expectedIssuer the issuer of the listener's tokens, which may be the provider's address for browsers
     */
    Discovery(URI inner, Optional<String> expectedIssuer, ProviderHttp http, LongSupplier clockMs) {
        this.inner = inner;
        this.expectedIssuer = expectedIssuer;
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
        URI address = URI.create(folder(inner.toString()) + ".well-known/openid-configuration");
        OIDCProviderMetadata document;
        try {
            document = OIDCProviderMetadata.parse(http.get(address));
        } catch (ParseException | RuntimeException e) {
            throw ProviderException.unavailable(ProviderHttp.nameOf(address) + " responds with no discovery document ("
                    + LogText.quoted(e.getMessage()) + "); check " + OidcSettings.ISSUER);
        }
        String name = document.getIssuer().getValue();
        if (!name.equals(inner.toString()) && !expectedIssuer.equals(Optional.of(name))) {
            throw ProviderException.unavailable(ProviderHttp.nameOf(inner) + " calls itself " + LogText.quoted(name)
                    + "; correct sasl.oauthbearer.expected.issuer. If the brokers' tokens have another issuer, "
                    + OidcSettings.ISSUER + " must be exactly that name");
        }
        document.setTokenEndpointURI(forThisNode(document.getTokenEndpointURI(), name));
        document.setJWKSetURI(forThisNode(document.getJWKSetURI(), name));
        check("authorization_endpoint", document.getAuthorizationEndpointURI(), name);
        check("token_endpoint", document.getTokenEndpointURI(), inner.toString());
        check("jwks_uri", document.getJWKSetURI(), inner.toString());
        if (document.getEndSessionEndpointURI() != null) {
            check("end_session_endpoint", document.getEndSessionEndpointURI(), name);
        }
        return document;
    }

    /** Moves an address below the provider's name to the address at which this node has found the provider. */
    private URI forThisNode(URI address, String name) {
        String outer = folder(name);
        return address != null && address.toString().startsWith(outer)
                ? URI.create(folder(inner.toString()) + address.toString().substring(outer.length()))
                : address;
    }

    private static String folder(String address) {
        return address.endsWith("/") ? address : address + "/";
    }

    /**
     * The page opens two of these addresses, and the node two others. So none may be a script or a file.
     *
     * @param configured an address from the settings. Only if it has no TLS, the endpoint needs none
     */
    private void check(String field, URI address, String configured) throws ProviderException {
        String scheme = configured.startsWith("http:") ? "http" : "https";
        boolean isAllowed = address != null
                && address.getRawAuthority() != null
                && ("https".equals(address.getScheme()) || scheme.equals(address.getScheme()));
        if (!isAllowed) {
            throw ProviderException.unavailable("the " + field + " of " + ProviderHttp.nameOf(inner) + " is "
                    + LogText.quoted(address) + ", but must begin with " + scheme + "://");
        }
    }
}

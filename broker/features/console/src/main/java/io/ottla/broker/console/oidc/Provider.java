package io.ottla.broker.console.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.JWTParser;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.AuthorizationGrant;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.RefreshTokenGrant;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.auth.ClientAuthentication;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.token.RefreshToken;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.LogoutRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import io.ottla.broker.console.oidc.LoginAttempts.Attempt;
import io.ottla.broker.console.oidc.OidcSettings.TokenKind;
import io.ottla.broker.security.oauth.JwtRules;
import io.ottla.broker.text.LogText;
import io.ottla.controller.configdef.Secret;
import java.net.URI;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/** Speaks OpenID Connect with the provider. Any thread that may wait can use this class. */
final class Provider {
    /** The algorithms that a listener accepts, too. */
    private static final Set<JWSAlgorithm> ALGORITHMS = Set.of(
            JWSAlgorithm.RS256,
            JWSAlgorithm.RS384,
            JWSAlgorithm.RS512,
            JWSAlgorithm.PS256,
            JWSAlgorithm.PS384,
            JWSAlgorithm.PS512,
            JWSAlgorithm.ES256,
            JWSAlgorithm.ES384,
            JWSAlgorithm.ES512);

    private static final String OFFLINE = "offline_access";

    /** Okta's logout, which ends on an error page without an ID token. Its discovery document does not say so. */
    private static final Pattern DEMANDS_ID_TOKEN = Pattern.compile("/oauth2(/[^/]+)?/v1/logout$");

    private final OidcSettings settings;
    private final ClientID client;
    private final ProviderHttp http;
    private final Discovery discovery;
    private final boolean brokersAcceptIdTokens;

    Provider(OidcSettings settings, Optional<JwtRules> rules, ProviderHttp http, LongSupplier clockMs) {
        this.settings = settings;
        this.client = new ClientID(settings.clientId());
        this.http = http;
        this.discovery = new Discovery(settings.issuer(), rules.flatMap(JwtRules::issuer), http, clockMs);
        // The audience of an ID token is the client's id.
        this.brokersAcceptIdTokens = settings.token() == TokenKind.ID
                || rules.map(JwtRules::audiences)
                        .filter(audiences -> audiences.isEmpty() || audiences.contains(settings.clientId()))
                        .isPresent();
    }

    /** Fetches the discovery document, unless it is known. */
    void discover() throws ProviderException {
        discovery.current();
    }

    /** The issuer of the provider's ID tokens. */
    String name() throws ProviderException {
        return discovery.known().getIssuer().getValue();
    }

    /** The provider's page at which the user logs in. */
    URI loginPage(Attempt attempt) throws ProviderException {
        OIDCProviderMetadata document = discovery.current();
        Scope scope = scopeFor(document);
        AuthenticationRequest.Builder request = new AuthenticationRequest.Builder(
                        ResponseType.CODE, scope, client, attempt.page())
                .endpointURI(document.getAuthorizationEndpointURI())
                .state(new State(attempt.state()))
                .nonce(new Nonce(attempt.nonce()))
                .codeChallenge(new CodeVerifier(attempt.verifier().value()), CodeChallengeMethod.S256);
        if (!scope.equals(Scope.parse(settings.scope()))) {
            // Google's form of offline_access. It issues a refresh token only after a consent.
            request.customParameter("access_type", "offline").customParameter("prompt", "consent");
        }
        settings.parameters().forEach((name, values) -> request.customParameter(name, values.toArray(String[]::new)));
        return request.build().toURI();
    }

    /** Leaves {@code offline_access} out if the provider lacks it, since Google and Cognito would refuse the login. */
    private Scope scopeFor(OIDCProviderMetadata document) {
        Scope scope = Scope.parse(settings.scope());
        if (document.getScopes() != null && !document.getScopes().contains(OFFLINE)) {
            scope.remove(new Scope.Value(OFFLINE));
        }
        return scope;
    }

    /** Exchanges the code of a callback for tokens, and validates the ID token. */
    Tokens redeem(Attempt attempt, String code) throws ProviderException {
        OIDCProviderMetadata document = discovery.current();
        CodeVerifier verifier = new CodeVerifier(attempt.verifier().value());
        var grant = new AuthorizationCodeGrant(new AuthorizationCode(code), attempt.page(), verifier);
        OIDCTokens issued = tokensIn(document, ask(document, grant, null));
        if (issued.getIDTokenString() == null) {
            throw ProviderException.refused("the OpenID provider has issued no ID token");
        }
        validate(document, issued.getIDTokenString(), new Nonce(attempt.nonce()));
        return tokensOf(issued, Secret.NONE, new Secret(issued.getIDTokenString()));
    }

    /** Exchanges the refresh token for new tokens of the same user. */
    Tokens renew(Tokens before) throws ProviderException {
        OIDCProviderMetadata document = discovery.known();
        var grant = new RefreshTokenGrant(new RefreshToken(before.refresh().value()));
        // Entra ID chooses the token's audience by the scope.
        HTTPResponse response = ask(document, grant, scopeFor(document));
        if (TokenErrors.mayBeAboutScope(response)) {
            // The provider has granted fewer scopes, or takes none here. Without a scope, it renews what it has
            // granted.
            response = ask(document, grant, null);
        }
        Tokens next = tokensOf(tokensIn(document, response), before.refresh(), before.id());
        if (!next.subject().equals(before.subject())) {
            throw ProviderException.refused("the OpenID provider has renewed a token with another subject");
        }
        return next;
    }

    /**
     * The provider's page at which the user logs out; empty if the provider has none, or if it demands an ID token
     * that the brokers would accept.
     *
     * @param next the page to which the provider then sends the browser; null for none
     */
    Optional<URI> logoutPage(Tokens tokens, URI next, long nowMs) throws ProviderException {
        URI endpoint = discovery.known().getEndSessionEndpointURI();
        if (endpoint == null) {
            return Optional.empty();
        }
        boolean hasHint = isHarmless(tokens.id(), nowMs);
        if (!hasHint && DEMANDS_ID_TOKEN.matcher(endpoint.getPath()).find()) {
            return Optional.empty();
        }
        JWT hint = hasHint ? parse(tokens.id().value(), "ID") : null;
        URI page = new LogoutRequest(endpoint, hint, null, client, next, null, null).toURI();
        // Cognito knows the next page only by this name, and other providers ignore it.
        return Optional.of(
                next == null ? page : URI.create(page + "&logout_uri=" + URLEncoder.encode(next.toString(), UTF_8)));
    }

    /** The logout's address stays in the browser's history, so it must have no token that the brokers accept. */
    private boolean isHarmless(Secret idToken, long nowMs) throws ProviderException {
        Instant expiry = claimsOf(idToken.value(), "ID").getExpirationTime().toInstant();
        return !brokersAcceptIdTokens
                || expiry.plusSeconds(settings.skewSeconds()).toEpochMilli() <= nowMs;
    }

    /** @param scope null for none */
    private HTTPResponse ask(OIDCProviderMetadata document, AuthorizationGrant grant, Scope scope)
            throws ProviderException {
        URI endpoint = document.getTokenEndpointURI();
        TokenRequest.Builder request = settings.clientSecret().isSet()
                ? new TokenRequest.Builder(endpoint, authentication(document), grant)
                : new TokenRequest.Builder(endpoint, client, grant);
        return http.send(request.scope(scope).build().toHTTPRequest());
    }

    private static OIDCTokens tokensIn(OIDCProviderMetadata document, HTTPResponse response) throws ProviderException {
        URI endpoint = document.getTokenEndpointURI();
        if (response.getStatusCode() != HTTPResponse.SC_OK) {
            throw TokenErrors.failureOf(endpoint, response);
        }
        try {
            return OIDCTokenResponse.parse(response).getOIDCTokens();
        } catch (ParseException | RuntimeException e) {
            throw ProviderException.unavailable(ProviderHttp.nameOf(endpoint) + " responds without valid tokens");
        }
    }

    /** HTTP Basic is the default of OpenID Connect. */
    private ClientAuthentication authentication(OIDCProviderMetadata document) {
        var secret =
                new com.nimbusds.oauth2.sdk.auth.Secret(settings.clientSecret().value());
        List<ClientAuthenticationMethod> offered = document.getTokenEndpointAuthMethods();
        return offered == null || offered.contains(ClientAuthenticationMethod.CLIENT_SECRET_BASIC)
                ? new ClientSecretBasic(client, secret)
                : new ClientSecretPost(client, secret);
    }

    private void validate(OIDCProviderMetadata document, String idToken, Nonce nonce) throws ProviderException {
        var keys = new JWSVerificationKeySelector<SecurityContext>(
                ALGORITHMS, new ImmutableJWKSet<>(keysAt(document.getJWKSetURI())));
        IDTokenValidator validator = new IDTokenValidator(document.getIssuer(), client, keys, null);
        validator.setMaxClockSkew(settings.skewSeconds());
        try {
            validator.validate(parse(idToken, "ID"), nonce);
        } catch (BadJOSEException | JOSEException e) {
            throw ProviderException.refused("the ID token is not accepted: " + LogText.quoted(e.getMessage()));
        }
    }

    /** Only a login that the provider has accepted gets here. Such logins are rare, so the keys are not cached. */
    private JWKSet keysAt(URI address) throws ProviderException {
        try {
            return JWKSet.parse(http.get(address));
        } catch (java.text.ParseException e) {
            throw ProviderException.unavailable(ProviderHttp.nameOf(address) + " responds with no key set");
        }
    }

    /**
     * Reads the token for the brokers without validating it, which is the listener's job.
     *
     * @param refresh stays in use unless the provider has issued another refresh token
     */
    private Tokens tokensOf(OIDCTokens issued, Secret refresh, Secret id) throws ProviderException {
        boolean isId = settings.token() == TokenKind.ID;
        String kind = isId ? "ID" : "access";
        String bearer =
                isId ? issued.getIDTokenString() : issued.getAccessToken().getValue();
        JWTClaimsSet claims = claimsOf(bearer, kind);
        return new Tokens(
                new Secret(bearer),
                Objects.requireNonNullElse(claims.getSubject(), ""),
                claims.getExpirationTime().toInstant().toEpochMilli(),
                issued.getRefreshToken() == null
                        ? refresh
                        : new Secret(issued.getRefreshToken().getValue()),
                id);
    }

    private static JWTClaimsSet claimsOf(String token, String kind) throws ProviderException {
        try {
            JWTClaimsSet claims = parse(token, kind).getJWTClaimsSet();
            if (claims == null || claims.getExpirationTime() == null) {
                throw unreadable(kind);
            }
            return claims;
        } catch (java.text.ParseException e) {
            throw unreadable(kind);
        }
    }

    private static JWT parse(String token, String kind) throws ProviderException {
        try {
            return JWTParser.parse(Objects.requireNonNullElse(token, ""));
        } catch (java.text.ParseException e) {
            throw unreadable(kind);
        }
    }

    private static ProviderException unreadable(String kind) {
        return ProviderException.refused("the OpenID provider has issued no " + kind + " token that the brokers can"
                + " read, which is a JSON Web Token with an expiry. Ask for a token for the brokers' audience by "
                + OidcSettings.SCOPE + " or " + OidcSettings.PARAMETERS + ", or change " + OidcSettings.TOKEN);
    }
}

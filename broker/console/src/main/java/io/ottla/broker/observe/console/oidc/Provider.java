package io.ottla.broker.observe.console.oidc;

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
import com.nimbusds.oauth2.sdk.ErrorObject;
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
import io.ottla.broker.observe.console.oidc.LoginAttempts.Attempt;
import io.ottla.broker.observe.console.oidc.OidcSettings.TokenKind;
import io.ottla.broker.text.LogText;
import io.ottla.controller.configdef.Secret;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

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

    /** The errors of RFC 6749 that messages quote. Any other text of the token endpoint may repeat the client secret. */
    private static final List<String> KNOWN_ERRORS = List.of(
            "invalid_request",
            "invalid_client",
            "invalid_grant",
            "invalid_scope",
            "unauthorized_client",
            "unsupported_grant_type");

    private final OidcSettings settings;
    private final ClientID client;
    private final ProviderHttp http;
    private final Discovery discovery;

    Provider(OidcSettings settings, ProviderHttp http, LongSupplier clockMs) {
        this.settings = settings;
        this.client = new ClientID(settings.clientId());
        this.http = http;
        this.discovery = new Discovery(settings.issuer(), http, clockMs);
    }

    /** Fetches the discovery document, unless it is known. */
    void discover() throws ProviderException {
        discovery.current();
    }

    /** The provider's page at which the user logs in. */
    URI loginPage(Attempt attempt) throws ProviderException {
        AuthenticationRequest.Builder request = new AuthenticationRequest.Builder(
                        ResponseType.CODE, Scope.parse(settings.scope()), client, attempt.page())
                .endpointURI(discovery.current().getAuthorizationEndpointURI())
                .state(new State(attempt.state()))
                .nonce(new Nonce(attempt.nonce()))
                .codeChallenge(new CodeVerifier(attempt.verifier().value()), CodeChallengeMethod.S256);
        settings.parameters().forEach((name, values) -> request.customParameter(name, values.toArray(String[]::new)));
        return request.build().toURI();
    }

    /** Exchanges the code of a callback for tokens, and validates the ID token. */
    Tokens redeem(Attempt attempt, String code) throws ProviderException {
        OIDCProviderMetadata document = discovery.current();
        CodeVerifier verifier = new CodeVerifier(attempt.verifier().value());
        OIDCTokens issued =
                ask(document, new AuthorizationCodeGrant(new AuthorizationCode(code), attempt.page(), verifier));
        if (issued.getIDTokenString() == null) {
            throw ProviderException.refused("the OpenID provider has issued no ID token");
        }
        validate(document, issued.getIDTokenString(), new Nonce(attempt.nonce()));
        return tokensOf(issued, Secret.NONE, new Secret(issued.getIDTokenString()));
    }

    /** Exchanges the refresh token for new tokens of the same user. */
    Tokens renew(Tokens before) throws ProviderException {
        RefreshToken refresh = new RefreshToken(before.refresh().value());
        Tokens next = tokensOf(ask(discovery.known(), new RefreshTokenGrant(refresh)), before.refresh(), before.id());
        if (!next.subject().equals(before.subject())) {
            throw ProviderException.refused("the OpenID provider has renewed a token with another subject");
        }
        return next;
    }

    /**
     * The provider's page at which the user logs out; empty if the provider has none.
     *
     * @param next the page to which the provider then sends the browser; null for none
     */
    Optional<URI> logoutPage(Tokens tokens, URI next) throws ProviderException {
        URI endpoint = discovery.known().getEndSessionEndpointURI();
        if (endpoint == null) {
            return Optional.empty();
        }
        // The address stays in the browser's history, so it must not have a token that the brokers accept.
        JWT hint = settings.token() == TokenKind.ID ? null : parse(tokens.id().value(), "ID");
        return Optional.of(new LogoutRequest(endpoint, hint, null, client, next, null, null).toURI());
    }

    private OIDCTokens ask(OIDCProviderMetadata document, AuthorizationGrant grant) throws ProviderException {
        URI endpoint = document.getTokenEndpointURI();
        TokenRequest.Builder request = settings.clientSecret().isSet()
                ? new TokenRequest.Builder(endpoint, authentication(document), grant)
                : new TokenRequest.Builder(endpoint, client, grant);
        HTTPResponse response = http.send(request.build().toHTTPRequest());
        if (response.getStatusCode() != HTTPResponse.SC_OK) {
            throw failureOf(endpoint, response);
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

    private static ProviderException failureOf(URI endpoint, HTTPResponse response) {
        int status = response.getStatusCode();
        String code = ErrorObject.parse(response).getCode();
        boolean isKnown = code != null && KNOWN_ERRORS.contains(code);
        String message =
                ProviderHttp.nameOf(endpoint) + " responds with status " + status + (isKnown ? ", " + code : "");
        if (status == HTTPResponse.SC_UNAUTHORIZED || "invalid_client".equals(code)) {
            return ProviderException.refused(
                    message + "; check " + OidcSettings.CLIENT_ID + " and " + OidcSettings.CLIENT_SECRET);
        }
        return status == HTTPResponse.SC_BAD_REQUEST || isKnown
                ? ProviderException.refused(message)
                : ProviderException.unavailable(message);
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
